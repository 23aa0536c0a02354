import type { ConsoleEntry, RunEnd, RunEvent } from '../../grading/sandbox/runner-types.ts';

export interface ConsoleState {
  readonly rows: readonly ConsoleEntry[];
  /** The number of lines that the runner dropped because the output was too long. */
  readonly dropped: number;
  readonly end?: RunEnd;
}

export const emptyConsoleState: ConsoleState = { rows: [], dropped: 0 };

/** The console's reducer. Repeated lines aren't merged, because lessons refer to output lines by position. */
export function reduceConsole(state: ConsoleState, event: RunEvent): ConsoleState {
  switch (event.kind) {
    case 'started':
    case 'trace':
    case 'result':
      return state;
    case 'cleared':
      return emptyConsoleState;
    case 'ended':
      return { ...state, end: event.end };
    case 'console':
      return { ...state, rows: [...state.rows, ...event.entries], dropped: state.dropped + event.dropped };
  }
}

/** Converts the lines of an `.out` file to console rows, which are shown until the first run. */
export function consoleRowsFromOutFile(lines: readonly string[]): ConsoleEntry[] {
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
