import { execFileSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { ensureWorkFolder } from '../lib/node/work-folder.ts';
import { serverNumbers, type RunEnvironment } from './engine-interface.ts';
import { callEtcd, etcdCommandOf, leaderOf, type EtcdStatus } from './engines/etcd.ts';
import { startProcessSupervisor, describeServerExit } from './process-supervisor.ts';
import { prerequisitePath, setpriv, strace } from './prerequisites.ts';
import { serverFolder, serverName, createServerGroup } from './server-group.ts';
import { createRunEnvironment } from './run-environment.ts';
import { sleep, pollUntil } from './wait.ts';

/** An acknowledged write: the server that it was sent to, and its latency in milliseconds. */
interface Write {
  readonly server: number;
  readonly durationMs: number;
}

/**
 * Many systems let a process trace only its own descendants. So this shell starts the server, waits for a
 * delay to be written to the `slow` FIFO, and then replaces itself with strace. `setpriv` makes the server
 * exit with the shell.
 */
const launcherScript = `
  "$SETPRIV" --pdeathsig KILL "$@" &
  read ms <slow
  exec "$STRACE" -f -qq -o /dev/null -e trace=fdatasync,fsync -e inject=fdatasync,fsync:delay_exit="$ms"000 -p $!`;

/**
 * Demonstrates a gray failure: sends writes to three etcd servers, slows the leader's disk, and then
 * transfers leadership.
 *
 * @returns whether writes to the other servers are fast again at the end
 */
export async function runSlowLeaderLab(
  syncDelayMs: number,
  megabytes: number,
  print: (line: string) => void,
): Promise<boolean> {
  const environment = await createRunEnvironment(ensureWorkFolder('labs'), megabytes);
  let fail: (error: Error) => void = () => {};
  const failure = new Promise<never>((_, reject) => (fail = reject));
  const processes = startProcessSupervisor(environment.folder, (server, exitReason) =>
    fail(new Error(explainExit(server.name, describeServerExit(server, exitReason)))),
  );
  const running = createServerGroup(environment, processes, (server) => {
    const { command, args } = etcdCommandOf(environment, server);
    return {
      command: 'sh',
      args: ['-c', launcherScript, 'sh', command, ...args],
      env: { STRACE: prerequisitePath(strace), SETPRIV: prerequisitePath(setpriv) },
    };
  });
  const attempt = async () => {
    for (const server of serverNumbers) {
      mkdirSync(serverFolder(environment, server), { recursive: true });
      execFileSync('mkfifo', [`${serverFolder(environment, server)}/slow`]);
      running.start(server);
    }
    return runExperiment(environment, syncDelayMs, print);
  };
  try {
    return await Promise.race([attempt(), failure]);
  } finally {
    await running.stop();
    await processes.end();
  }
}

async function runExperiment(
  environment: RunEnvironment,
  syncDelayMs: number,
  print: (line: string) => void,
): Promise<boolean> {
  const slow = await pollUntil('a leader', () => leaderOf(environment));
  const next = serverNumbers.find((server) => server !== slow)!;
  const writes = sendWrites(environment);
  let second = 0;
  /** Prints each server's median latency once a second. */
  const printLatencies = async (shouldContinue: (elapsed: number) => boolean) => {
    const all: Write[] = [];
    for (let elapsed = 0; shouldContinue(elapsed); elapsed += 1) {
      await sleep(1000);
      const acknowledged = writes.take();
      all.push(...acknowledged);
      print(
        row(
          `${(second += 1)} s`,
          serverNumbers.map((server) => formatMs(medianOf(acknowledged, [server]))),
        ),
      );
    }
    return all;
  };

  print(
    'Sending 20 writes per second, to each server in turn. Each line shows the median latency for one second.',
  );
  print(
    row(
      '',
      serverNumbers.map((server) => (server === slow ? `${serverName(server)} leads` : serverName(server))),
    ),
  );
  const before = await printLatencies((elapsed) => elapsed < 5);

  await writeFile(`${serverFolder(environment, slow)}/slow`, `${syncDelayMs}\n`);
  print(`From now on, each sync of ${serverName(slow)} takes ${syncDelayMs} ms.`);
  const entered = onEnter();
  if (entered) print(`Press Enter to transfer leadership to ${serverName(next)}.`);
  const during = await printLatencies((elapsed) => (entered ? !entered() : elapsed < 8));

  const leads = await pollUntil('a leader', () => leaderOf(environment));
  if (leads === slow) {
    const leader = await moveLeadership(environment, slow, next);
    print(`${serverName(leader)} is now the leader. ${serverName(slow)}’s disk is still slow.`);
  } else print(`The cluster has already replaced ${serverName(slow)}: ${serverName(leads)} is the leader.`);
  const after = await printLatencies((elapsed) => elapsed < 8);
  writes.stop();

  const others = serverNumbers.filter((server) => server !== slow);
  const [initialMs, degradedMs, recoveredMs] = [before, during, after.slice(after.length / 4)].map((part) =>
    medianOf(part, others),
  );
  print('');
  print(
    `The median write latency on ${others.map(serverName).join(' and ')} was ${formatMs(initialMs)} at first, ${formatMs(degradedMs)} under the slow leader, and ${formatMs(recoveredMs)} at the end. Writes sent to ${serverName(slow)} still take ${formatMs(medianOf(after, [slow]))}, so remove it from your clients’ endpoint list.`,
  );
  return recoveredMs !== undefined && recoveredMs < syncDelayMs / 2;
}

/**
 * `etcdctl --endpoints=… move-leader ID` sends the same request. Raft abandons a transfer after an election timeout,
 * which a slow leader can exceed, so the request is repeated until another server leads.
 *
 * @returns the new leader
 */
async function moveLeadership(environment: RunEnvironment, from: number, to: number): Promise<number> {
  const { header } = await callEtcd<EtcdStatus>(environment, to, 'maintenance/status', {});
  const request = { targetID: header.member_id };
  return pollUntil(`${serverName(from)} to transfer leadership`, async () => {
    await callEtcd(environment, from, 'maintenance/transfer-leadership', request).catch(() => {});
    const leader = await leaderOf(environment);
    return leader === from ? null : leader;
  });
}

function sendWrites(environment: RunEnvironment) {
  let acknowledged: Write[] = [];
  let sent = 0;
  const value = Buffer.from('payment').toString('base64');
  const timer = setInterval(() => {
    const server = serverNumbers[sent++ % serverNumbers.length]!;
    const startedAt = performance.now();
    callEtcd(environment, server, 'kv/put', { key: value, value }, 30_000).then(
      () => acknowledged.push({ server, durationMs: performance.now() - startedAt }),
      // etcd rejects writes during a leadership transfer.
      () => {},
    );
  }, 50);
  return {
    /** The writes acknowledged since the last call. */
    take(): readonly Write[] {
      const all = acknowledged;
      acknowledged = [];
      return all;
    },
    stop: () => clearInterval(timer),
  };
}

/** Returns a function that says whether Enter has been pressed, or undefined without a terminal. */
function onEnter(): (() => boolean) | undefined {
  if (!process.stdin.isTTY) return undefined;
  let pressed = false;
  process.stdin.once('data', () => {
    pressed = true;
    process.stdin.pause();
  });
  return () => pressed;
}

/** The median latency of the writes to these servers, or undefined if none was acknowledged. */
function medianOf(writes: readonly Write[], targets: readonly number[]): number | undefined {
  const times = writes.filter(({ server }) => targets.includes(server)).map(({ durationMs }) => durationMs);
  return times.toSorted((one, other) => one - other)[Math.floor(times.length / 2)];
}

const formatMs = (time: number | undefined): string =>
  time === undefined ? '–' : `${Math.round(time).toLocaleString('en')} ms`;

const row = (first: string, others: readonly string[]): string =>
  [first.padEnd(8), ...others.map((each) => each.padEnd(12))].join('').trimEnd();

const explainExit = (name: string, message: string): string =>
  /ptrace/i.test(message)
    ? `strace doesn’t have permission to slow down ${name}’s disk. In a container, start it with --cap-add=SYS_PTRACE; elsewhere, /proc/sys/kernel/yama/ptrace_scope must be 0 or 1.`
    : message;
