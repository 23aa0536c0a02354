/**
 * V8 (Chromium, Node), SpiderMonkey (Firefox) and JavaScriptCore (Safari) word the same errors differently.
 * `normalizeErrorMessage` converts them to V8's wording, which all other code expects.
 */

/** Patterns, each with its replacement. */
const wordings: readonly (readonly [said: RegExp, v8: string])[] = [
  // Chromium puts this before a message that Node has as well.
  [/(?<=^|Error: )Failed to execute '\w+' on '\w+': /, ''],
  // Since Node 22, V8 adds the line and the column.
  [/(in JSON at position \d+) \(line \d+ column \d+\)/g, '$1'],
  // An import is called as the method of an object, which V8 and SpiderMonkey print.
  [/\(0 ?, ?[\w$]+\.([\w$]+)\)/g, '$1'],
  [/(?<=^|Error: )_[\w$]+\.(?=[\w$]+ is not a (function|constructor)$)/, ''],
  [/(?<= is not a (function|constructor))\. \(In '[\s\S]*$/, ''],
  [/Can't find variable: (\S+)$/, '$1 is not defined'],
  [/(too much recursion|Maximum call stack size exceeded\.)$/, 'Maximum call stack size exceeded'],
  [
    /can't access property "(.+?)"(?: of|, [\s\S]* is) (undefined|null)$/,
    "Cannot read properties of $2 (reading '$1')",
  ],
  [
    /(undefined|null) is not an object \(evaluating '[\s\S]*\.([\w$]+)\s*'\)$/,
    "Cannot read properties of $1 (reading '$2')",
  ],
  [
    /(invalid array length|Array (length|size) (must be|is not) a .*positive integer.*)$/,
    'Invalid array length',
  ],
  [
    /(allocation size overflow|repeat count must be less than infinity.*|Out of memory)$/,
    'Invalid string length',
  ],
  [/length too large$/, 'Array buffer allocation failed'],
];

/** Longer messages don't come from an engine, and a program can throw megabytes. */
const maxMessageLength = 10_000;

/** Converts an engine's error message to the common wording. Other messages are unchanged. */
export const normalizeErrorMessage = (message: string): string =>
  message.length > maxMessageLength
    ? message
    : wordings.reduce((text, [pattern, v8]) => text.replace(pattern, v8), message);

/** Whether the error comes from mutating a frozen array or object. */
export const isFrozenMutationMessage = (message: string): boolean =>
  /read.?only|extensible|configurable|writable|delete property/i.test(message);

export const isStackOverflow = (message: string): boolean => /call stack|too much recursion/.test(message);

/** The frames of a stack. Only V8 begins it with the error. */
export const stackWithoutMessage = (stack: string): string =>
  /\n\s+at [\s\S]*/.exec(stack)?.[0] ?? (stack === '' ? '' : `\n${stack}`);
