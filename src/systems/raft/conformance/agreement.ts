import type { NodeId } from '../../../sim/index.ts';
import { commands, askAll, but, draw, expectFew, expectNoAnswer } from './steps.ts';
import type { ClusterTestCase } from './trial.ts';

/** Half of an even number of servers is not a majority. */
const halves = (servers: number, words: string): ClusterTestCase => ({
  title: `of ${words} elects no leader and commits nothing while it is partitioned in half`,
  servers,
  drive(trial, random) {
    trial.agree();
    const leader = trial.leader();
    const friends = draw(random, but(trial.servers, leader), servers / 2 - 1);
    const others = but(trial.servers, leader, ...friends);
    trial.do({ kind: 'partition', groups: [[leader, ...friends], others] });
    const asked = trial.ask('add x 1', { to: leader });
    trial.wait(1_000);
    expectNoAnswer(trial, [asked], `only ${servers / 2} of ${servers} servers could reach each other`);
    const second = others.find((server) => trial.look(server)!.role === 'leader');
    trial.expect(
      second === undefined,
      `${second} became leader with only ${servers / 2} of ${servers} votes.`,
    );
    trial.do({ kind: 'heal-all' });
    trial.agree([asked]);
  },
});

export const agreement: readonly ClusterTestCase[] = [
  {
    title: 'sends few messages while idle',
    servers: 3,
    drive(trial) {
      trial.agree();
      trial.wait(100);
      expectFew(trial, 'be idle for a second', 60, () => trial.wait(1_000));
    },
  },
  {
    title: 'commits sequential requests without resending entries needlessly',
    servers: 5,
    drive(trial) {
      trial.leader();
      trial.wait(200);
      const before = trial.traffic().entries;
      for (const command of commands(8)) trial.agree([trial.ask(command)]);
      const entries = trial.traffic().entries - before;
      trial.expect(
        entries <= 2 * 8 * 4,
        `Replicating 8 entries to 4 followers took ${entries} entry transmissions, although nothing was lost. The limit is 64.`,
      );
    },
  },
  {
    title: 'stays available without one follower, but not without both',
    servers: 3,
    drive(trial, random) {
      trial.agree();
      const [gone] = draw(random, but(trial.servers, trial.leader()), 1) as [NodeId];
      trial.cutOff(gone);
      trial.agree();
      trial.wait(300);
      trial.agree();
      trial.cutOff(...but(trial.servers, trial.leader()));
      const asked = trial.ask('add x 1');
      trial.wait(1_000);
      expectNoAnswer(trial, [asked], 'no server could reach another one');
    },
  },
  {
    title: 'stays available without its leader, but not without two servers',
    servers: 3,
    drive(trial) {
      trial.agree();
      const first = trial.leader();
      trial.cutOff(first);
      trial.agree();
      const second = trial.leader();
      trial.cutOff(first, second);
      const asked = trial.servers.map((to, at) => trial.ask('add x 1', { client: `c${at + 2}`, to }));
      trial.wait(1_000);
      expectNoAnswer(trial, asked, 'no server could reach another one');
    },
  },
  {
    title: 'catches up a follower that was disconnected',
    servers: 3,
    drive(trial, random) {
      trial.agree();
      const [away] = draw(random, but(trial.servers, trial.leader()), 1) as [NodeId];
      trial.cutOff(away);
      for (let n = 0; n < 4; n++) trial.agree();
      trial.rejoin(away);
      trial.agree();
      trial.agree();
    },
  },
  {
    title: 'converges on one log after a minority couldn’t commit its entries',
    servers: 5,
    drive(trial, random) {
      trial.agree();
      const leader = trial.leader();
      trial.cutOff(...draw(random, but(trial.servers, leader), 3));
      const asked = trial.ask('add x 1', { to: leader });
      trial.wait(1_000);
      expectNoAnswer(trial, [asked], 'only two of five servers could reach each other');
      trial.cutOff();
      trial.agree([asked]);
      trial.agree();
    },
  },
  {
    title: 'commits concurrent requests with few messages',
    servers: 3,
    drive(trial) {
      const leader = trial.leader();
      trial.wait(200);
      const count = 10;
      expectFew(trial, `agree on ${count} requests`, (count + 1 + 3) * 3, () =>
        trial.agree(askAll(trial, commands(count), leader)),
      );
    },
  },
  halves(4, 'four'),
  halves(6, 'six'),
];
