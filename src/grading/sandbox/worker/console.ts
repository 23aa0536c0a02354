import { isTrace, readTrace } from '../../../sim/trace/validate-trace.ts';
import type { Trace } from '../../../sim/trace/trace.ts';
import { tracePlaceholder } from '../../compiler/trace-placeholder.ts';
import { errorMessageOf, formatConsoleArguments, inspectValue } from '../../compiler/inspect-value.ts';
import { restoreStackPaths } from '../../compiler/evaluate-script.ts';
import { PrintedAs } from '../../compiler/snapshot-value.ts';
import type { ConsoleEntry } from '../runner-types.ts';
import { alignColumns } from '../../../lib/text/align-columns.ts';

export interface ConsoleSink {
  write(entries: ConsoleEntry[], dropped: number): void;
  /** @throws when the trace contains something that cannot be sent */
  draw(trace: Trace): void;
  clear(): void;
}

type Level = ConsoleEntry['level'];

/** A call to one of the console's methods, not yet formatted. */
export interface ConsoleCall extends Pick<ConsoleEntry, 'level' | 'depth' | 'group'> {
  readonly values: readonly unknown[];
  readonly format: (values: readonly unknown[]) => string;
}

const FLUSH_MS = 50;
const MAX_ENTRIES = 2_000;

/**
 * Replaces `console` with one that sends its lines in batches: the first immediately, later ones at most
 * every 50 ms, and at most 2,000 per run. The rest are only counted, so a loop that prints 100,000 lines
 * doesn't slow the page down.
 *
 * A printed trace becomes a placeholder line, and the last trace of a batch is sent to the page as a diagram.
 * If the program broke a rule of the simulator, that's logged as an error, because callers of `runScenario`
 * often forget to check.
 */
export function installConsole(sink: ConsoleSink): { flush(): void } {
  const now = performance.now.bind(performance);
  const nativeSetTimeout = setTimeout;
  let buffer: ConsoleEntry[] = [];
  let pendingTrace: Trace | undefined;
  let dropped = 0;
  let written = 0;
  let lastFlush = -Infinity;
  let scheduled = false;
  let isClear = false;

  function flush() {
    if (pendingTrace) draw(pendingTrace);
    if (buffer.length === 0 && dropped === 0) return;
    sink.write(buffer, dropped);
    isClear = false;
    buffer = [];
    dropped = 0;
    lastFlush = now();
  }

  function add({ values, format, ...entry }: ConsoleCall) {
    if (written >= MAX_ENTRIES) dropped++;
    else buffer.push({ id: ++written, ...entry, text: format(values), ...callSite() });
  }

  const addError = (text: string, depth = 0) =>
    add({ level: 'error', depth, values: [], format: () => text });

  function draw(trace: Trace) {
    pendingTrace = undefined;
    try {
      sink.draw(trace);
    } catch (error) {
      addError(`This run cannot be drawn: ${errorMessageOf(error)}`);
    }
  }

  function print(call: ConsoleCall) {
    let { level } = call;
    const violations: string[] = [];
    const values = call.values.map((value) => {
      if (!looksLikeTrace(value)) return value;
      try {
        const trace = readTrace(value);
        const last = (value as Trace).events.at(-1);
        if (last?.kind === 'error') violations.push(last.message);
        pendingTrace = trace;
        return tracePlaceholder(trace);
      } catch (error) {
        level = 'error';
        return errorMessageOf(error);
      }
    });
    add({ ...call, level, values });
    for (const sentence of violations) addError(sentence, call.depth);
    if (now() - lastFlush >= FLUSH_MS) flush();
    else if (!scheduled) {
      scheduled = true;
      nativeSetTimeout(() => {
        scheduled = false;
        flush();
      }, FLUSH_MS);
    }
  }

  replaceConsole(print, () => {
    buffer = [];
    pendingTrace = undefined;
    written = 0;
    // A loop that only clears would otherwise send one message per iteration.
    if (!isClear) sink.clear();
    isClear = true;
  });
  return { flush };
}

/** Makes every method of `console` call one of these two functions. */
export function replaceConsole(print: (call: ConsoleCall) => void, clear: () => void): void {
  const now = performance.now.bind(performance);
  const counts = new Map<string, number>();
  const timers = new Map<string, number>();
  let depth = 0;
  const push = (level: Level, values: readonly unknown[], more?: Partial<ConsoleCall>) =>
    print({ level, depth, values, format: formatConsoleArguments, ...more });
  const method =
    (level: Level) =>
    (...values: unknown[]) =>
      push(level, values);
  const label = (name: unknown) => (name === undefined ? 'default' : String(name));
  const group = (...values: unknown[]) => {
    if (values.length > 0) push('log', values, { group: true });
    depth++;
  };
  const elapsed = (name: unknown, values: readonly unknown[]) => {
    const started = timers.get(label(name));
    if (started === undefined) push('warn', [`Timer '${label(name)}' does not exist`]);
    else push('log', [`${label(name)}: ${(now() - started).toFixed(2)} ms`, ...values]);
  };

  Object.assign(console, {
    log: method('log'),
    info: method('info'),
    warn: method('warn'),
    error: method('error'),
    debug: method('debug'),
    dir: (value: unknown) => push('log', [value]),
    trace: (...values: unknown[]) => push('log', ['Trace:', ...values]),
    table: (value: unknown) =>
      push('log', [value], { format: ([rows]) => formatConsoleArguments([table(rows)]) }),
    assert: (holds?: unknown, ...values: unknown[]) => {
      if (!holds) push('error', values.length > 0 ? ['Assertion failed:', ...values] : ['Assertion failed']);
    },
    count: (name?: unknown) => {
      counts.set(label(name), (counts.get(label(name)) ?? 0) + 1);
      push('log', [`${label(name)}: ${counts.get(label(name))}`]);
    },
    countReset: (name?: unknown) => counts.delete(label(name)),
    time: (name?: unknown) => timers.set(label(name), now()),
    timeLog: (name?: unknown, ...values: unknown[]) => elapsed(name, values),
    timeEnd: (name?: unknown, ...values: unknown[]) => {
      elapsed(name, values);
      timers.delete(label(name));
    },
    group,
    groupCollapsed: group,
    groupEnd: () => {
      depth = Math.max(0, depth - 1);
    },
    clear,
  });
}

/** A proxy may throw as soon as it is read. */
function looksLikeTrace(value: unknown): boolean {
  try {
    return isTrace(value);
  } catch {
    return false;
  }
}

function table(value: unknown): unknown {
  if (value === null || typeof value !== 'object' || value instanceof PrintedAs) return value;
  const rows: [string, unknown][] =
    value instanceof Map ? [...value].map(([key, row]) => [inspectValue(key), row]) : Object.entries(value);
  // The rows of an abridged array would get the wrong indexes.
  if (rows.some(([, row]) => row instanceof PrintedAs)) return value;
  const isRecord = (row: unknown): row is Record<string, unknown> => row !== null && typeof row === 'object';
  const columns = [...new Set(rows.flatMap(([, row]) => (isRecord(row) ? Object.keys(row) : ['value'])))];
  const cell = (row: unknown, column: string) => {
    if (isRecord(row)) return column in row ? inspectValue(row[column]) : '';
    return column === 'value' ? inspectValue(row) : '';
  };
  const cells = [
    ['', ...columns],
    ...rows.map(([key, row]) => [key, ...columns.map((column) => cell(row, column))]),
  ];
  return alignColumns(cells).join('\n');
}

/** The learner's line that made the call, from the stack: files in the page have absolute virtual paths. */
function callSite(): { file?: string; line?: number } {
  const limit = Error.stackTraceLimit;
  Error.stackTraceLimit = 8;
  const stack = restoreStackPaths(new Error().stack ?? '');
  Error.stackTraceLimit = limit;
  const found = /[ (@](\/[\w./-]+\.ts):(\d+):\d+\)?$/m.exec(stack);
  return found ? { file: found[1]!, line: Number(found[2]) } : {};
}
