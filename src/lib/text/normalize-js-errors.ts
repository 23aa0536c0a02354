/**
 * What V8 (Chromium, Node), SpiderMonkey (Firefox) and JavaScriptCore (Safari) say in different words. All other code
 * reads the words of V8, which `inOneWording` gives it.
 */

/** What an engine says, and what V8 says in its place. */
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

/** No engine says more. A program can throw megabytes. */
const longest = 10_000;

/** A message of an engine in the words that all of them could use. */
export const normalizeErrorMessage = (message: string): string =>
  message.length > longest ? message : wordings.reduce((text, [said, v8]) => text.replace(said, v8), message);

/** Whether a program changed a frozen list or object. */
export const isFrozenError = (message: string): boolean =>
  /read.?only|extensible|configurable|writable|delete property/i.test(message);

/** Whether a function, or a parser, has called itself too often. */
export const isStackOverflow = (message: string): boolean => /call stack|too much recursion/.test(message);

/** The frames of a stack. Only V8 begins it with the error. */
export const stackFrames = (stack: string): string =>
  /\n\s+at [\s\S]*/.exec(stack)?.[0] ?? (stack === '' ? '' : `\n${stack}`);
