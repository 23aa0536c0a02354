import type { Random } from '../../../sim/index.ts';
import { askAll, but, commands, draw } from './steps.ts';
import type { ClusterTestCase, ClusterTest } from './trial.ts';
import { rough } from './storms.ts';

/** The number of applied entries in the log at which the servers must take a snapshot. */
export const snapshotAfter = 10;

/** Sometimes more commands than a snapshot needs, and sometimes fewer. */
const someCommands = (random: Random) => commands(snapshotAfter / 2 + random.integer(snapshotAfter));

function expectShortLogs(trial: ClusterTest): void {
  const longest = 3 * snapshotAfter;
  for (const server of trial.servers) {
    const length = trial.look(server)?.log.entries.length ?? 0;
    trial.expect(
      length <= longest,
      `${server}’s log has ${length} entries. With a snapshot every ${snapshotAfter} entries, it should have at most ${longest}.`,
    );
  }
}

/**
 * Messages between servers get lost. Those of clients do not, because their retries would take the longest, and this
 * trial does not test them.
 */
const inRoughNetwork =
  (drive: ClusterTestCase['drive']): ClusterTestCase['drive'] =>
  (trial, random) => {
    for (const from of trial.servers)
      for (const to of but(trial.servers, from))
        trial.do({ kind: 'network', link: { from, to, ways: 'one' }, faults: rough });
    drive(trial, random);
  };

/**
 * Disconnects or crashes a follower and the leader in turn. Meanwhile, the others commit so many entries that they
 * discard those that the absent server needs.
 */
function whileOneIsAway(leave: 'cutOff' | 'crash', comeBack: 'rejoin' | 'restart'): ClusterTestCase['drive'] {
  return (trial, random) => {
    for (let round = 0; round < 4; round++) {
      const leader = trial.leader();
      const away = round % 2 === 1 ? leader : draw(random, but(trial.servers, leader), 1)[0]!;
      trial[leave](away);
      for (let half = 0; half < 2; half++) trial.agree(askAll(trial, someCommands(random)));
      expectShortLogs(trial);
      trial[comeBack](away);
      trial.agree();
    }
    trial.expect(trial.traffic().snapshots > 0, 'The leader never sent InstallSnapshot.');
  };
}

const highestCommitIndex = (trial: ClusterTest): number =>
  Math.max(...trial.servers.map((server) => trial.look(server)!.commitIndex));

function crashAll(trial: ClusterTest): void {
  trial.crash(...trial.servers);
  trial.restart(...trial.servers);
}

/** Part D of MIT's tests (see `trials`), for servers that take snapshots by themselves. A learner's server does not. */
export const snapshots: readonly ClusterTestCase[] = [
  {
    title: 'keeps its logs short',
    servers: 3,
    drive(trial, random) {
      for (let round = 0; round < 5; round++) {
        trial.agree(askAll(trial, someCommands(random)));
        expectShortLogs(trial);
      }
    },
  },
  {
    title: 'catches up a partitioned server with a snapshot',
    servers: 3,
    drive: whileOneIsAway('cutOff', 'rejoin'),
  },
  {
    title: 'catches up a partitioned server with a snapshot, despite message loss',
    servers: 3,
    drive: inRoughNetwork(whileOneIsAway('cutOff', 'rejoin')),
  },
  {
    title: 'catches up a restarted server with a snapshot',
    servers: 3,
    drive: whileOneIsAway('crash', 'restart'),
  },
  {
    title: 'catches up a restarted server with a snapshot, despite message loss',
    servers: 3,
    drive: inRoughNetwork(whileOneIsAway('crash', 'restart')),
  },
  {
    title: 'keeps the state in its snapshots when all servers crash',
    servers: 3,
    drive(trial, random) {
      for (let round = 0; round < 4; round++) {
        trial.agree(askAll(trial, someCommands(random)));
        const before = highestCommitIndex(trial);
        crashAll(trial);
        trial.agree();
        const after = highestCommitIndex(trial);
        trial.expect(
          after > before,
          `${before} entries were committed before all servers crashed, but ${after} are now.`,
        );
      }
    },
  },
  {
    title: 'restores its snapshot after each of two crashes',
    servers: 3,
    drive(trial) {
      trial.agree(askAll(trial, commands(snapshotAfter + 1)));
      for (let round = 0; round < 2; round++) {
        crashAll(trial);
        // One entry after the snapshot, so that the disk contains both.
        trial.agree();
      }
    },
  },
];
