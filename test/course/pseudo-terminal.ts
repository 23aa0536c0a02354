import { spawn } from '@lydell/node-pty';
import xterm from '@xterm/headless';

export type PseudoTerminal = ReturnType<typeof runInTerminal>;

/** Runs a program in a real 80×24 pseudo-terminal, and feeds its output to xterm.js to see what a user would see. */
export function runInTerminal(
  program: string,
  args: readonly string[],
  options: { readonly cwd: string; readonly env?: NodeJS.ProcessEnv },
) {
  const size = { cols: 80, rows: 24 };
  const terminal = new xterm.Terminal({ ...size, allowProposedApi: true });
  const { NO_COLOR: _, FORCE_COLOR: __, ...inherited } = process.env;
  const child = spawn(program, [...args], {
    ...size,
    name: 'xterm-256color',
    cwd: options.cwd,
    env: { ...inherited, ...options.env },
  });
  let output = '';
  let hasExited = false;
  let onChange = () => {};
  child.onData((data) => {
    output += data;
    terminal.write(data, () => onChange());
  });
  const exitCode = new Promise<number>((resolve) =>
    // The empty write waits until xterm.js has parsed all earlier output.
    child.onExit((exit) =>
      terminal.write('', () => {
        hasExited = true;
        onChange();
        resolve(exit.exitCode);
      }),
    ),
  );

  /** The visible text, one line per row. */
  function screen(): string {
    const buffer = terminal.buffer.active;
    const rowText = (row: number) =>
      buffer
        .getLine(buffer.baseY + row)!
        .translateToString(true, 0, terminal.cols)
        .trimEnd();
    return Array.from({ length: terminal.rows }, (_, row) => rowText(row)).join('\n');
  }

  return {
    screen,
    exitCode,
    pid: child.pid,
    /** Everything that the program has written, including control sequences. */
    output: () => output,
    isFullScreen: () => terminal.buffer.active.type === 'alternate',
    type: (keys: string) => child.write(keys),
    kill: () => hasExited || child.kill(),
    resize(columns: number, rows: number) {
      terminal.resize(columns, rows);
      child.resize(columns, rows);
    },
    /** Resolves to the screen once it matches. The time limit is only there to turn a hang into a readable failure. */
    waitFor: (pattern: RegExp) =>
      new Promise<string>((resolve, reject) => {
        const fail = () => reject(new Error(`The screen never matched ${pattern}:\n${screen()}`));
        const timer = setTimeout(fail, 180_000);
        onChange = () => {
          const matches = pattern.test(screen());
          if (!matches && !hasExited) return;
          clearTimeout(timer);
          if (matches) resolve(screen());
          else fail();
        };
        onChange();
      }),
  };
}
