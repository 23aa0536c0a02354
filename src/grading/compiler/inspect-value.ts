import inspect from 'object-inspect';

const MAX_CHARACTERS = 10_000;
const MAX_LINE_LENGTH = 72;
const MAX_FULL_LENGTH = 4_000;
const MAX_BRIEF_LENGTH = 200;

/**
 * Formats `console.log` arguments as Node does: strings unchanged, other values inspected, and `%s %d %i %f
 * %j %o %O` replaced.
 */
export function formatConsoleArguments(values: readonly unknown[]): string {
  let rest = values;
  const parts: string[] = [];
  if (typeof values[0] === 'string') {
    rest = values.slice(1);
    parts.push(
      values[0].replace(/%[sdifjoOc%]/g, (directive) => {
        if (directive === '%%') return '%';
        if (rest.length === 0) return directive;
        const value = rest[0];
        rest = rest.slice(1);
        return formatDirective(directive, value);
      }),
    );
  }
  parts.push(...rest.map((value) => (typeof value === 'string' ? value : inspectValue(value))));
  return truncateText(parts.join(' '), MAX_CHARACTERS);
}

export const truncateText = (text: string, maxLength: number): string =>
  text.length <= maxLength
    ? text
    : `${text.slice(0, maxLength)}… (${(text.length - maxLength).toLocaleString('en')} more characters)`;

function formatDirective(directive: string, value: unknown): string {
  switch (directive) {
    case '%s':
      return typeof value === 'string' ? value : inspectValue(value);
    case '%d':
      return typeof value === 'bigint' ? inspectValue(value) : String(asNumber(value));
    case '%i':
      return String(Math.trunc(asNumber(value)));
    case '%f':
      return String(asNumber(value));
    case '%c':
      return '';
    default:
      return inspectValue(value);
  }
}

const asNumber = (value: unknown) => (typeof value === 'symbol' || isObject(value) ? NaN : Number(value));
const isObject = (value: unknown) => typeof value === 'object' && value !== null;

/** Prints any value, even one that throws when it is read. */
export function inspectValue(value: unknown): string {
  return safely(() => {
    if (value instanceof Error) return showError(value, new Set());
    const line = inspect(value, { depth: 6, maxStringLength: MAX_CHARACTERS });
    return line.length <= MAX_LINE_LENGTH
      ? line
      : inspect(value, { depth: 6, indent: 2, maxStringLength: MAX_CHARACTERS });
  });
}

/** Prints all of a value on one line. Only a value of many pages is cut off, and then the text says so. */
export const inspectInFull = (value: unknown): string =>
  truncateText(
    safely(() => (value instanceof Error ? showError(value, new Set()) : inspect(value, { depth: 20 }))),
    MAX_FULL_LENGTH,
  );

/** Prints a value on one line, short enough for a sentence. */
export function inspectBriefly(value: unknown): string {
  const text = safely(() =>
    value instanceof Error
      ? showError(value, new Set())
      : inspect(value, { depth: 3, maxStringLength: MAX_BRIEF_LENGTH }),
  ).replace(/\s*\n\s*/g, ' ');
  return text.length <= MAX_BRIEF_LENGTH ? text : `${text.slice(0, MAX_BRIEF_LENGTH)}…`;
}

function safely(format: () => string): string {
  // object-inspect finds an object's type by catching errors. Their stack traces would take most of the time.
  const limit = Error.stackTraceLimit;
  Error.stackTraceLimit = 0;
  try {
    return format();
  } catch (error) {
    return `[cannot be printed: ${errorMessageOf(error)}]`;
  } finally {
    Error.stackTraceLimit = limit;
  }
}

export function errorMessageOf(error: unknown): string {
  try {
    return error instanceof Error ? String(error.message) : String(error);
  } catch {
    return 'it throws when it is read';
  }
}

function showError(error: Error, ancestors: Set<unknown>): string {
  const { name, message, cause } = error;
  const head = [name, message]
    .map((part) => (typeof part === 'string' ? part : inspectValue(part)))
    .join(': ');
  ancestors.add(error);
  if (cause === undefined) return head;
  if (ancestors.has(cause)) return `${head}\n  caused by [Circular]`;
  return `${head}\n  caused by ${cause instanceof Error ? showError(cause, ancestors) : inspectValue(cause)}`;
}
