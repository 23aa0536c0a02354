import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';

/** One end of a TCP connection, as the system sees it. */
export interface Connection {
  readonly pid: number;
  /** The process group. */
  readonly group: number;
  readonly program: string;
  readonly port: number;
  /** The other end. Undefined if the program waits here for connections. */
  readonly far: { readonly address: string; readonly port: number } | undefined;
}

/**
 * The connections of these process groups, or of all processes that this user may look into.
 *
 * @throws Error that says what to do if the system does not tell
 */
export function connectionsOf(groups?: readonly number[], system: string = process.platform): Connection[] {
  if (system === 'linux') return fromProc(groups);
  if (system === 'darwin') return fromLsof(groups);
  throw new Error(
    'Lockstep must see where your service connects to, and cannot see it on this system. Run it in a Linux container, or in WSL.',
  );
}

/** The ports at which anybody on this machine waits for connections, also other users. Only Linux tells. */
export const takenPorts = (): number[] => [
  ...new Set(['tcp', 'tcp6'].flatMap(readTable).flatMap(([, { port, far }]) => (far ? [] : [port]))),
];

/** The processes that were started with this folder as their home, whatever they have left since. Only Linux tells. */
export const processesFrom = (home: string): number[] =>
  process.platform !== 'linux'
    ? []
    : readdirSync('/proc').flatMap((pid) => {
        try {
          return readFileSync(`/proc/${pid}/environ`, 'utf8').includes(`HOME=${home}\0`) ? [Number(pid)] : [];
        } catch {
          return [];
        }
      });

function fromProc(groups: readonly number[] | undefined): Connection[] {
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
      // It has ended. But a service into which nobody may look must not run.
      if (groups && (error as NodeJS.ErrnoException).code === 'EACCES')
        throw new Error(
          'Lockstep may not see where your service connects to. Start it as the same user as Lockstep.',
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

function readTable(name: string): (readonly [inode: string, end: Pick<Connection, 'port' | 'far'>])[] {
  return readFileSync(`/proc/net/${name}`, 'utf8')
    .split('\n')
    .slice(1, -1)
    .map((line) => {
      const [, near, far, state, , , , , , inode] = line.trim().split(/\s+/);
      return [inode!, { port: endOf(near!).port, far: state === '0A' ? undefined : endOf(far!) }] as const;
    });
}

function endOf(text: string) {
  const [address, port] = text.split(':');
  return { address: addressOf(address!), port: parseInt(port!, 16) };
}

/** The kernel writes each group of four bytes in the order of the machine. */
function addressOf(hex: string): string {
  const words = hex.match(/.{8}/g)!.map((word) => word.match(/../g)!.toReversed().join(''));
  const [last = ''] = words.slice(-1);
  const isOld = words.length === 1 || /^0{20}ffff$/i.test(words.slice(0, 3).join(''));
  if (isOld)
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

function fromLsof(groups: readonly number[] | undefined): Connection[] {
  const chosen = groups ? ['-a', '-g', groups.join(',')] : [];
  const { stdout, error } = spawnSync('lsof', ['-nP', '-iTCP', ...chosen, '-Fgcn'], { encoding: 'utf8' });
  if (error)
    throw new Error('Lockstep needs the program lsof to see where your service connects to. Install it.', {
      cause: error,
    });
  return readLsof(stdout);
}

/** Reads what `lsof -Fgcn` prints: a line for each field, which begins with the letter of the field. */
export function readLsof(text: string): Connection[] {
  const found: Connection[] = [];
  let pid = 0;
  let group = 0;
  let program = '';
  for (const line of text.split('\n')) {
    const value = line.slice(1);
    if (line.startsWith('p')) pid = Number(value);
    if (line.startsWith('g')) group = Number(value);
    if (line.startsWith('c')) program = value;
    if (!line.startsWith('n')) continue;
    const [near, far] = value.split('->').map((end) => {
      const [, address, port] = /^\[?(.*?)\]?:(\d+|\*)$/.exec(end)!;
      return { address: address!, port: Number(port) };
    });
    found.push({ pid, group, program, port: near!.port, far });
  }
  return found;
}
