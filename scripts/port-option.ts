/** The `--port` option of `npm start` and `npm run serve`. */
import { connect } from 'node:net';
import { parseCliArguments, type CliCommand } from '../src/lib/node/cli-arguments.ts';
import { exitWithUsageError, parseCommandLine } from './command-line.ts';

export const portOption = {
  type: 'string',
  short: 'p',
  placeholder: '3001',
  about: 'the port to listen on. You can also set PORT',
} as const;

/** Returns the command's options. The port defaults to the variable PORT, or else 3000. Exits if anything is invalid. */
export const parseServerOptions = <const Declared extends { readonly port: typeof portOption }>(
  command: CliCommand<Declared>,
) =>
  parseCommandLine(command, () => {
    const { values, positionals } = parseCliArguments(command);
    const example = `${command.usage[0]![0]} -- --port 3001`;
    if (positionals.length > 0)
      throw new Error(`Unexpected argument “${positionals[0]}”. To choose a port: ${example}`);
    const { port: option } = values as { port?: string };
    const text = option ?? (process.env['PORT']?.trim() || '3000');
    const port = Number(text);
    if (/^\d+$/.test(text) && port > 0 && port < 65_536) return { ...values, port };
    const source = option === undefined ? 'The environment variable PORT' : 'The port';
    throw new Error(
      `${source} must be a whole number from 1 to 65535, not “${text}”. For example: --port 3001`,
    );
  });

/** Calls `listen`, or exits with a message if the port can't be used. */
export async function listenOrExit(
  { usage }: CliCommand,
  port: number,
  listen: () => Promise<unknown>,
): Promise<void> {
  const exit = (problem: string) =>
    exitWithUsageError(
      `Port ${port} ${problem}. Choose another: ${usage[0]![0]} -- --port ${port === 3001 ? 3002 : 3001}`,
    );
  // We could listen on 127.0.0.1 beside a server on ::1, but the browser would open that one for localhost.
  for (const host of ['127.0.0.1', '::1']) if (await acceptsConnections(host, port)) exit('is in use');
  await listen().catch(({ code }: NodeJS.ErrnoException) =>
    exit(code === 'EADDRINUSE' ? 'is in use' : `can’t be used (${code})`),
  );
}

function acceptsConnections(host: string, port: number): Promise<boolean> {
  const socket = connect({ host, port, timeout: 300 });
  return new Promise<boolean>((resolve) => {
    socket.on('connect', () => resolve(true));
    for (const event of ['error', 'timeout']) socket.on(event, () => resolve(false));
  }).finally(() => socket.destroy());
}
