import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { workFolder } from '../lib/node/work-folder.ts';
import { servers, type RunEnvironment } from './engine.ts';
import { call, commandOf, leaderOf, type Status } from './engines/etcd.ts';
import { openProcesses } from './processes.ts';
import { pathOf, setpriv, strace } from './prerequisites.ts';
import { folderOf, nameOf, openServers } from './servers.ts';
import { openSite } from './run-environment.ts';
import { pause, until } from './wait.ts';

/** A write that was answered, and the server that it asked. Times are in milliseconds. */
interface Write {
  readonly server: number;
  readonly took: number;
}

/**
 * Many systems let a user trace only what the tracing program has started itself. So this shell starts the server, waits
 * for a time in `slow`, and then becomes strace. `setpriv` ends the server together with the shell.
 */
const slowable = `
  "$SETPRIV" --pdeathsig KILL "$@" &
  read ms <slow
  exec "$STRACE" -f -qq -o /dev/null -e trace=fdatasync,fsync -e inject=fdatasync,fsync:delay_exit="$ms"000 -p $!`;

/**
 * Sends writes to three etcd servers, slows the disk of their leader, and gives the leadership to another server.
 *
 * @returns whether the writes that do not ask the slow server are quick again in the end
 */
export async function slowLeader(
  syncTakes: number,
  megabytes: number,
  tell: (line: string) => void,
): Promise<boolean> {
  const site = await openSite(workFolder('labs'), megabytes);
  let fail: (error: Error) => void = () => {};
  const failure = new Promise<never>((_, reject) => (fail = reject));
  const processes = openProcesses(site.folder, ({ name, folder }, how) =>
    fail(new Error(whyEnded(name, lastLines(folder), how))),
  );
  const running = openServers(site, processes, (server) => {
    const { command, args } = commandOf(site, server);
    return {
      command: 'sh',
      args: ['-c', slowable, 'sh', command, ...args],
      env: { STRACE: pathOf(strace), SETPRIV: pathOf(setpriv) },
    };
  });
  const attempt = async () => {
    for (const server of servers) {
      mkdirSync(folderOf(site, server), { recursive: true });
      execFileSync('mkfifo', [`${folderOf(site, server)}/slow`]);
      running.start(server);
    }
    return watch(site, syncTakes, tell);
  };
  try {
    return await Promise.race([attempt(), failure]);
  } finally {
    await running.stop();
    await processes.end();
  }
}

async function watch(
  site: RunEnvironment,
  syncTakes: number,
  tell: (line: string) => void,
): Promise<boolean> {
  const slow = await until('a leader', () => leaderOf(site));
  const next = servers.find((server) => server !== slow)!;
  const writes = sendWrites(site);
  let second = 0;
  /** Prints the median of each server once a second. */
  const rows = async (goesOn: (nth: number) => boolean) => {
    const all: Write[] = [];
    for (let nth = 0; goesOn(nth); nth += 1) {
      await pause(1000);
      const answered = writes.take();
      all.push(...answered);
      tell(
        row(
          `${(second += 1)} s`,
          servers.map((server) => inMs(medianOf(answered, [server]))),
        ),
      );
    }
    return all;
  };

  tell(
    'Sending 20 writes per second, to each server in turn. Each line shows the median latency for one second.',
  );
  tell(
    row(
      '',
      servers.map((server) => (server === slow ? `${nameOf(server)} leads` : nameOf(server))),
    ),
  );
  const before = await rows((nth) => nth < 5);

  await writeFile(`${folderOf(site, slow)}/slow`, `${syncTakes}\n`);
  tell(`From now on, each sync of ${nameOf(slow)} takes ${syncTakes} ms.`);
  const entered = onEnter();
  if (entered) tell(`Press Enter to transfer leadership to ${nameOf(next)}.`);
  const during = await rows((nth) => (entered ? !entered() : nth < 8));

  const leads = await until('a leader', () => leaderOf(site));
  if (leads === slow) {
    await moveLeadership(site, slow, next);
    tell(`${nameOf(next)} is now the leader. ${nameOf(slow)}’s disk is still slow.`);
  } else tell(`The cluster has already replaced ${nameOf(slow)}: ${nameOf(leads)} is the leader.`);
  const after = await rows((nth) => nth < 8);
  writes.stop();

  const others = servers.filter((server) => server !== slow);
  const [quick, late, again] = [before, during, after.slice(after.length / 4)].map((part) =>
    medianOf(part, others),
  );
  tell('');
  tell(
    `The median write latency on ${others.map(nameOf).join(' and ')} was ${inMs(quick)} at first, ${inMs(late)} under the slow leader, and ${inMs(again)} at the end. Writes sent to ${nameOf(slow)} still take ${inMs(medianOf(after, [slow]))}, so remove it from your clients’ endpoint list.`,
  );
  return again !== undefined && again < syncTakes / 2;
}

/** `etcdctl --endpoints=… move-leader ID` sends the same request. */
async function moveLeadership(site: RunEnvironment, from: number, to: number): Promise<void> {
  const { header } = await call<Status>(site, to, 'maintenance/status', {});
  await call(site, from, 'maintenance/transfer-leadership', { targetID: header.member_id }, 30_000);
}

function sendWrites(site: RunEnvironment) {
  let answered: Write[] = [];
  let sent = 0;
  const value = Buffer.from('payment').toString('base64');
  const timer = setInterval(() => {
    const server = servers[sent++ % servers.length]!;
    const begun = performance.now();
    call(site, server, 'kv/put', { key: value, value }, 30_000).then(
      () => answered.push({ server, took: performance.now() - begun }),
      // While the leadership moves, etcd refuses writes.
      () => {},
    );
  }, 50);
  return {
    /** What was answered since the last call. */
    take(): readonly Write[] {
      const all = answered;
      answered = [];
      return all;
    },
    stop: () => clearInterval(timer),
  };
}

/** Whether the reader has pressed Enter; undefined if nobody can. */
function onEnter(): (() => boolean) | undefined {
  if (!process.stdin.isTTY) return undefined;
  let pressed = false;
  process.stdin.once('data', () => {
    pressed = true;
    process.stdin.pause();
  });
  return () => pressed;
}

/** The median time of the writes that asked one of these servers, or undefined if none was answered. */
function medianOf(writes: readonly Write[], asked: readonly number[]): number | undefined {
  const times = writes.filter(({ server }) => asked.includes(server)).map(({ took }) => took);
  return times.toSorted((one, other) => one - other)[Math.floor(times.length / 2)];
}

const inMs = (time: number | undefined): string =>
  time === undefined ? '–' : `${Math.round(time).toLocaleString('en')} ms`;

const row = (first: string, others: readonly string[]): string =>
  [first.padEnd(8), ...others.map((each) => each.padEnd(12))].join('').trimEnd();

const whyEnded = (name: string, lines: string, how: string): string =>
  /ptrace/i.test(lines)
    ? `strace doesn’t have permission to slow down ${name}’s disk. In a container, start it with --cap-add=SYS_PTRACE; elsewhere, /proc/sys/kernel/yama/ptrace_scope must be 0 or 1.`
    : `Server ${name} exited unexpectedly with ${how}. Its last output:\n${lines}`;

const lastLines = (folder: string): string =>
  existsSync(`${folder}/server.log`)
    ? readFileSync(`${folder}/server.log`, 'utf8').trim().split('\n').slice(-5).join('\n')
    : '';
