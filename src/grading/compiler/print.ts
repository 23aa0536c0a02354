import inspect from 'object-inspect';

const MAX_CHARACTERS = 10_000;
const ONE_LINE = 72;
const BRIEF = 200;

/** Prints like Node: strings as they are, everything else inspected, `%s %d %i %f %j %o %O` replaced. */
export function print(values: readonly unknown[]): string {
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
        return fill(directive, value);
      }),
    );
  }
  parts.push(...rest.map((value) => (typeof value === 'string' ? value : show(value))));
  return cut(parts.join(' '), MAX_CHARACTERS);
}

export const cut = (text: string, most: number): string =>
  text.length <= most
    ? text
    : `${text.slice(0, most)}… (${(text.length - most).toLocaleString('en')} more characters)`;

function fill(directive: string, value: unknown): string {
  switch (directive) {
    case '%s':
      return typeof value === 'string' ? value : show(value);
    case '%d':
      return typeof value === 'bigint' ? show(value) : String(asNumber(value));
    case '%i':
      return String(Math.trunc(asNumber(value)));
    case '%f':
      return String(asNumber(value));
    case '%c':
      return '';
    default:
      return show(value);
  }
}

const asNumber = (value: unknown) => (typeof value === 'symbol' || isObject(value) ? NaN : Number(value));
const isObject = (value: unknown) => typeof value === 'object' && value !== null;

/** Prints any value, even one that throws when it is read. */
export function show(value: unknown): string {
  return safely(() => {
    if (value instanceof Error) return showError(value, new Set());
    const line = inspect(value, { depth: 6, maxStringLength: MAX_CHARACTERS });
    return line.length <= ONE_LINE
      ? line
      : inspect(value, { depth: 6, indent: 2, maxStringLength: MAX_CHARACTERS });
  });
}

/** Prints a value on one line, short enough for a sentence. */
export function showBriefly(value: unknown): string {
  const text = safely(() =>
    value instanceof Error
      ? showError(value, new Set())
      : inspect(value, { depth: 3, maxStringLength: BRIEF }),
  ).replace(/\s*\n\s*/g, ' ');
  return text.length <= BRIEF ? text : `${text.slice(0, BRIEF)}…`;
}

function safely(print: () => string): string {
  try {
    return print();
  } catch (error) {
    return `[cannot be printed: ${messageOf(error)}]`;
  }
}

export function messageOf(error: unknown): string {
  try {
    return error instanceof Error ? String(error.message) : String(error);
  } catch {
    return 'it throws when it is read';
  }
}

function showError(error: Error, above: Set<unknown>): string {
  const { name, message, cause } = error;
  const head = [name, message].map((part) => (typeof part === 'string' ? part : show(part))).join(': ');
  above.add(error);
  if (cause === undefined) return head;
  if (above.has(cause)) return `${head}\n  caused by [Circular]`;
  return `${head}\n  caused by ${cause instanceof Error ? showError(cause, above) : show(cause)}`;
}
