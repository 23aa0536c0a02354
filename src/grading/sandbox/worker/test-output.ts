import { snapshotValue } from '../../compiler/snapshot-value.ts';
import { replaceConsole, type ConsoleCall } from './console.ts';

interface OutputLimits {
  readonly lines: number;
  readonly characters: number;
  /** Of each printed array, map or set. */
  readonly items: number;
}

/** How much of one test's console output is shown, normally and with `--full`. The guide states these. */
const briefLimits: OutputLimits = { lines: 40, characters: 6_000, items: 20 };
const fullLimits: OutputLimits = { lines: 5_000, characters: 500_000, items: 100 };

/** How often, in milliseconds, a running test's output is sent in case the run is killed. */
const checkpointIntervalMs = 1_000;

/**
 * Replaces `console` with one that keeps the end of each test's output. It formats only what will be shown, so that
 * printing the state on every call can't make a solution time out.
 *
 * @param write receives the current test's output so far, which replaces what it received earlier in that test
 * @param reportProgress tells the watchdog that formatting isn't a hang
 * @returns a function to call when the file has loaded, and at the end of each test
 */
export function captureTestOutput(
  isFull: boolean,
  write: (lines: readonly string[]) => void,
  reportProgress: () => void,
): (hasPassed: boolean) => void {
  const now = performance.now.bind(performance);
  const limits = isFull ? fullLimits : briefLimits;
  /** A ring buffer. Each call takes at least one line. */
  const calls: ConsoleCall[] = [];
  let count = 0;
  let checkpointAt = -Infinity;

  replaceConsole(
    (call) => {
      const values = call.values.map((value) => snapshotValue(value, limits.items));
      calls[count++ % limits.lines] = { ...call, values };
      if (now() - checkpointAt < checkpointIntervalMs) return;
      checkpointAt = now();
      write([...lastLines(briefLimits), '… any later output was lost when the run was stopped']);
    },
    () => void (count = 0),
  );

  function lastLines(max: OutputLimits, onCall = () => {}): string[] {
    const lines: string[] = [];
    let characters = 0;
    let earlier = count;
    for (; earlier > 0 && lines.length < max.lines; earlier--) {
      onCall();
      const { values, depth, format } = calls[(earlier - 1) % limits.lines]!;
      const text = format(values);
      const added = text.split('\n').map((line) => '  '.repeat(depth) + line);
      characters += text.length;
      if (lines.length > 0 && (lines.length + added.length > max.lines || characters > max.characters)) break;
      const rest = added.splice(max.lines).length;
      lines.unshift(...added, ...(rest > 0 ? [`… and ${rest} more ${rest === 1 ? 'line' : 'lines'}`] : []));
    }
    if (earlier === 0) return lines;
    const limit = `${max.lines.toLocaleString('en')} lines or ${max.characters.toLocaleString('en')} characters`;
    return [
      `… ${earlier.toLocaleString('en')} earlier ${earlier === 1 ? 'message' : 'messages'} not shown (the limit is ${limit})`,
      ...lines,
    ];
  }

  return (hasPassed) => {
    if (checkpointAt === -Infinity) return;
    write(hasPassed && !isFull ? [] : lastLines(hasPassed ? briefLimits : limits, reportProgress));
    count = 0;
    checkpointAt = -Infinity;
  };
}
