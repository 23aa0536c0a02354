import type { ConsoleEntry, RunEnd, RunEvent } from '../../grading/sandbox/runner.ts';

export interface ConsoleState {
  readonly rows: readonly ConsoleEntry[];
  /** How many lines the runner cut. */
  readonly dropped: number;
  readonly end?: RunEnd;
}

export const emptyConsole: ConsoleState = { rows: [], dropped: 0 };

/** The console's rows after one more event: one for each line, because lessons speak of “the third line”. */
export function consoleAfter(state: ConsoleState, event: RunEvent): ConsoleState {
  switch (event.kind) {
    case 'trace':
    case 'told':
      return state;
    case 'cleared':
      return emptyConsole;
    case 'ended':
      return { ...state, end: event.end };
    case 'console':
      return { ...state, rows: [...state.rows, ...event.entries], dropped: state.dropped + event.dropped };
  }
}

/** The expected output from the `.out` file, as rows. They are shown until the first run prints its own. */
export function expectedRows(lines: readonly string[]): ConsoleEntry[] {
  return lines
    .filter((line) => !line.startsWith('! '))
    .map((line, index) => {
      const [, indent, level, text] = /^( *)(?:(info|warn|error|debug): )?(.*)$/s.exec(line)!;
      return {
        // Negative, so that React does not reuse an expected row for a line of a run.
        id: -1 - index,
        level: (level ?? 'log') as ConsoleEntry['level'],
        depth: 0,
        text: indent! + text!,
      };
    });
}
