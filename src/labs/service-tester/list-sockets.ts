/** Lists TCP sockets by process, from /proc on Linux and from lsof on macOS. */
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';

/** A TCP socket, as the operating system reports it. */
export interface TcpSocketInfo {
  readonly pid: number;
  /** The process group ID. */
  readonly group: number;
  readonly program: string;
  readonly port: number;
  /** The peer. Undefined for a listening socket. */
  readonly remote: { readonly address: string; readonly port: number } | undefined;
}

/**
 * Lists the sockets of these process groups, or of all processes that this user can inspect.
 *
 * @throws Error that says what to do if the operating system doesn't provide them
 */
export function listSockets(groups?: readonly number[], system: string = process.platform): TcpSocketInfo[] {
  if (system === 'linux') return fromProc(groups);
  if (system === 'darwin') return fromLsof(groups);
  throw new Error(
    'Lockstep can’t monitor your service’s connections on this system. Run it in a Linux container, or in WSL.',
  );
}

/** The listening ports of all users on this machine. Linux only. */
export const listeningPorts = (): number[] => [
  ...new Set(['tcp', 'tcp6'].flatMap(readTable).flatMap(([, { port, remote }]) => (remote ? [] : [port]))),
];

/**
 * The processes whose `HOME` is this folder, even if they've left their process group. Empty except on Linux.
 */
export const processesWithHome = (home: string): number[] =>
  process.platform !== 'linux'
    ? []
    : readdirSync('/proc').flatMap((pid) => {
        try {
          return readFileSync(`/proc/${pid}/environ`, 'utf8').includes(`HOME=${home}\0`) ? [Number(pid)] : [];
        } catch {
          return [];
        }
      });

function fromProc(groups: readonly number[] | undefined): TcpSocketInfo[] {
  const ends = new Map(['tcp', 'tcp6'].flatMap(readTable));
  return readdirSync('/proc').flatMap((pid) => {
    if (!/^\d+$/.test(pid)) return [];
    try {
      const [, program, rest] = /^\d+ \((.*)\) (.*)/s.exec(readFileSync(`/proc/${pid}/stat`, 'utf8'))!;
      const group = Number(rest!.split(' ')[2]);
      if (groups && !groups.includes(group)) return [];
      return readdirSync(`/proc/${pid}/fd`).flatMap((file) => {
        const [, inode] = /^socket:\[(\d+)\]$/.exec(linkOf(`/proc/${pid}/fd/${file}`)) ?? [];
        const end = ends.get(inode ?? '');
        return end ? [{ pid: Number(pid), group, program: program!, ...end }] : [];
      });
    } catch (error) {
      // Usually the process has exited. But a service whose sockets can't be inspected must not run.
      if (groups && (error as NodeJS.ErrnoException).code === 'EACCES')
        throw new Error(
          'Lockstep has no permission to monitor your service’s connections. Start the service as the same user as Lockstep.',
          { cause: error },
        );
      return [];
    }
  });
}

function linkOf(path: string): string {
  try {
    return readlinkSync(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return '';
    throw error;
  }
}

function readTable(name: string): (readonly [inode: string, end: Pick<TcpSocketInfo, 'port' | 'remote'>])[] {
  return readFileSync(`/proc/net/${name}`, 'utf8')
    .split('\n')
    .slice(1, -1)
    .map((line) => {
      const [, local, remote, state, , , , , , inode] = line.trim().split(/\s+/);
      return [
        inode!,
        { port: parseEndpoint(local!).port, remote: state === '0A' ? undefined : parseEndpoint(remote!) },
      ] as const;
    });
}

function parseEndpoint(text: string) {
  const [address, port] = text.split(':');
  return { address: parseAddress(address!), port: parseInt(port!, 16) };
}

/** Decodes an address in /proc/net/tcp, which has each 32-bit word in host byte order. */
function parseAddress(hex: string): string {
  const words = hex.match(/.{8}/g)!.map((word) => word.match(/../g)!.toReversed().join(''));
  const [last = ''] = words.slice(-1);
  const isIpv4 = words.length === 1 || /^0{20}ffff$/i.test(words.slice(0, 3).join(''));
  if (isIpv4)
    return last
      .match(/../g)!
      .map((byte) => parseInt(byte, 16))
      .join('.');
  return words
    .join('')
    .match(/.{4}/g)!
    .join(':')
    .replace(/^(0000:){7}0001$/, '::1');
}

function fromLsof(groups: readonly number[] | undefined): TcpSocketInfo[] {
  const filter = groups ? ['-a', '-g', groups.join(',')] : [];
  const { stdout, error } = spawnSync('lsof', ['-nP', '-iTCP', ...filter, '-Fgcn'], { encoding: 'utf8' });
  if (error)
    throw new Error('Lockstep needs lsof to monitor your service’s connections. Install it.', {
      cause: error,
    });
  return parseLsof(stdout);
}

/** Parses the output of `lsof -Fgcn`: one field per line, prefixed with the field's letter. */
export function parseLsof(text: string): TcpSocketInfo[] {
  const found: TcpSocketInfo[] = [];
  let pid = 0;
  let group = 0;
  let program = '';
  for (const line of text.split('\n')) {
    const value = line.slice(1);
    if (line.startsWith('p')) pid = Number(value);
    if (line.startsWith('g')) group = Number(value);
    if (line.startsWith('c')) program = value;
    if (!line.startsWith('n')) continue;
    const [local, remote] = value.split('->').map((end) => {
      const [, address, port] = /^\[?(.*?)\]?:(\d+|\*)$/.exec(end)!;
      return { address: address!, port: Number(port) };
    });
    found.push({ pid, group, program, port: local!.port, remote });
  }
  return found;
}
