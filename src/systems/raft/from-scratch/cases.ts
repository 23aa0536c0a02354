/**
 * Cases that drive a broken rule on to visible damage. If a design doesn't get into the intended situation, the case
 * still demands only what every Raft guarantees.
 */
import type { NodeId, Random } from '../../../sim/index.ts';
import type { ClusterTestCase, SubmittedRequest } from '../cluster-tests/cluster-test.ts';
import { commands, pickRandomServers, serversExcept, submitAll } from '../cluster-tests/helpers.ts';
import type { Driver } from './driver.ts';
import { timeoutMs } from './stall.ts';

type Drive = (cluster: Driver, random: Random) => void;
export type HostedCase = Omit<ClusterTestCase, 'drive'> & { readonly drive: Drive };

/** Returns at the moment of the election, before the winner has replicated anything. */
function electAmong(cluster: Driver, ...nodes: readonly NodeId[]): NodeId {
  cluster.connect(...nodes);
  cluster.waitUpTo(2_000, () => nodes.some(cluster.isLeader));
  return cluster.leader();
}

/** Waits until a server applies a new entry, which no other server then knows to be committed. */
function nextCommit(cluster: Driver, ms = 500): void {
  const before = cluster.committed();
  cluster.waitUpTo(ms, () => cluster.committed() > before);
}

/** In small groups, so that a leader with small batches keeps up. */
function commitMany(cluster: Driver, count: number): void {
  for (let remaining = count; remaining > 0; remaining -= 6) {
    cluster.write(cluster.leader(), Math.min(remaining, 6) - 1, 0);
    cluster.awaitResponses([cluster.submit('add x 1')]);
  }
}

/** Leaves these servers to go on alone. Whatever they've lost then shows as a stale read or a different entry. */
function failOverTo(cluster: Driver, ...nodes: readonly NodeId[]): void {
  cluster.read(electAmong(cluster, ...nodes));
  cluster.wait(30);
  cluster.converge();
}

/** Elects `candidate` if it can win, by restarting its voters before their election timers fire. */
function electPreferring(cluster: Driver, candidate: NodeId, ...voters: readonly NodeId[]): void {
  cluster.connect(candidate, ...voters);
  cluster.reboot(candidate, ...voters);
  for (let n = 0; n < 8 && !cluster.waitUpTo(140, () => cluster.isLeader(candidate)); n++)
    cluster.reboot(...voters);
}

const pickMajority = ({ servers }: Driver, random: Random) =>
  pickRandomServers(random, servers, (servers.length + 1) / 2);

/** Delivers copies of about ten messages from a link's whole past, in their order. */
function redeliverSample(cluster: Driver, random: Random, from: NodeId, to: NodeId, last?: number): void {
  last ??= cluster.sent(from, to);
  for (let nth = 1; nth <= last; nth++) if (random.integer(last) < 10) cluster.redeliver(from, to, 1, nth);
}

/** Sends no request, which would make up for a lost message. A new leader may need one, so an election ends the wait. */
function catchUpWhileIdle(cluster: Driver, leader: NodeId, term: number, follower: NodeId): void {
  const index = cluster.applied(leader);
  const isDone = () =>
    cluster.applied(follower) >= index || !cluster.inspect(follower) || cluster.termOf(leader) > term;
  cluster.expect(
    cluster.waitUpTo(3 * timeoutMs, isDone),
    `The leader ${leader} has applied entry ${index}, but ${follower} hasn’t, after ${3 * timeoutMs} ms without faults or new requests.`,
  );
}

/** Crashes a server in its next step that gets to an `nth` save, just before that save. */
const failPower = (cluster: Driver, node: NodeId, nth: number) =>
  cluster.do({ kind: 'crash', node, point: { before: 'persist', nth } });

/**
 * Lets the leader take a snapshot at `index`, before it learns that the follower has these entries and `extra` more. It then
 * commits those too, and all servers are left isolated.
 */
function snapshotEarly(
  cluster: Driver,
  random: Random,
  index: number,
  extra: number,
  deliver?: (leader: NodeId, follower: NodeId) => void,
) {
  const [leader, follower, other] = cluster.settle();
  commitMany(cluster, index - 1 - cluster.committed());
  cluster.converge([]);
  cluster.wait(15);
  cluster.connect();
  const start = cluster.sent(leader, follower);
  const nextMessage = (sent = cluster.sent(leader, follower)) =>
    cluster.waitUpTo(110, () => cluster.sent(leader, follower) > sent);
  cluster.write(leader, 1, 25);
  cluster.redeliver(leader, other, 2);
  cluster.redeliver(leader, follower, 1, start);
  const before = cluster.sent(leader, follower);
  cluster.write(leader, extra, 25);
  // A stop-and-wait leader sends these only with its next heartbeat.
  nextMessage(before);
  // A pipelining leader sends a snapshot only after a rejection, so the last message arrives first.
  const rejection = cluster.sent(follower, leader) + 1;
  cluster.redeliver(leader, follower, 1);
  cluster.redeliver(leader, follower, cluster.sent(leader, follower) - start);
  const last = cluster.sent(follower, leader);
  cluster.redeliver(other, leader, 2);
  if (random.chance(0.5)) cluster.redeliver(follower, leader, 1, rejection);
  else nextMessage();
  deliver?.(leader, follower);
  cluster.redeliver(follower, leader, 2, last);
  return [leader, follower, other] as const;
}

/** Holds back two candidates of one term, lets the first win, and then delivers the second one's requests. */
function rivalCandidates(cluster: Driver, random: Random, restarts = false): void {
  const term = Math.max(...cluster.servers.map(cluster.termOf));
  const candidates = () => cluster.servers.filter((node) => cluster.termOf(node) > term);
  if (!cluster.waitUpTo(1_000, () => candidates().length > 0)) return;
  const first = candidates()[0]!;
  cluster.isolate(first);
  if (!cluster.waitUpTo(600, () => candidates().length > 1)) return;
  const second = serversExcept(candidates(), first)[0]!;
  const voter = serversExcept(cluster.servers, first, second)[0]!;
  cluster.connect();
  if (restarts && random.chance(0.5)) cluster.do({ kind: 'crash', node: voter, point: { after: 'send' } });
  cluster.redeliver(first, voter, 1);
  cluster.redeliver(voter, first, 1);
  if (random.chance(0.5)) cluster.redeliver(first, voter, 1);
  if (restarts) cluster.reboot(voter, first);
  for (const node of [voter, first]) {
    cluster.redeliver(second, node, 1);
    cluster.redeliver(node, second, 1);
  }
  if (!restarts) return;
  // The request arrives again once the voter has learned of the next term from a rejection, and has no vote in it.
  cluster.connect(first, voter);
  cluster.waitUpTo(600, () => cluster.termOf(first) > term + 1);
  cluster.connect();
  const sent = cluster.sent(first, voter);
  cluster.redeliver(voter, first, 20);
  cluster.redeliver(first, voter, cluster.sent(first, voter) - sent);
  cluster.redeliver(second, voter, 1);
  cluster.redeliver(voter, second, 1);
}

/** A candidate reaches a term long after its election, when the winner and its voter have timed out or stepped down. */
const lateCandidate: Drive = (cluster, random) => {
  cluster.connect();
  const start = cluster.termOf('n1');
  const hasPreVote = !cluster.waitUpTo(610, () => cluster.termOf('n1') > start);
  cluster.connect(...cluster.servers);
  const [old, lagging, rival] = cluster.settle();
  // A voter that lags behind rejects the winner's no-op, so its log doesn't rule out the rival.
  cluster.crash(lagging);
  cluster.write(old, random.integer(3), 110);
  cluster.connect();
  cluster.reboot(...cluster.servers);
  if (hasPreVote) {
    cluster.wait(610);
    cluster.redeliver(rival, lagging, 1);
    cluster.wait(20);
  }
  const preVote = cluster.sent(lagging, rival);
  cluster.crash(rival);
  const winner = electAmong(cluster, old, lagging);
  const voter = winner === old ? lagging : old;
  const [term, firstHeartbeat] = [cluster.termOf(winner), cluster.sent(winner, voter)];
  cluster.connect();
  cluster.waitUpTo(random.pick([0, 1_300, 1_300]), () => !cluster.isLeader(winner));
  cluster.restart(rival);
  for (let n = 0; n < 20 && !cluster.waitUpTo(60, () => cluster.termOf(rival) >= term); n++)
    if (hasPreVote) cluster.redeliver(lagging, rival, 1, preVote);
  for (let n = 0; n < 4 && cluster.termOf(rival) === term; n++) {
    if (n === 1) cluster.redeliver(winner, voter, 1, firstHeartbeat);
    for (const node of [voter, winner].filter((each) => cluster.termOf(each) === term)) {
      cluster.redeliver(rival, node, 1);
      cluster.redeliver(node, rival, 1);
    }
    cluster.wait(n * 100);
  }
};

/** Drops one of the next messages between these servers. */
function loseOneMessage(cluster: Driver, random: Random, nodes: readonly NodeId[]): void {
  const links = nodes.flatMap((from) => serversExcept(nodes, from).map((to) => [from, to] as const));
  for (let n = 0; n < 12; n++) {
    const before = links.map(([from, to]) => [cluster.sent(from, to), cluster.applied(from)] as const);
    const find = () => links.findIndex(([from, to], index) => cluster.sent(from, to) > before[index]![0]);
    if (!cluster.waitUpTo(610, () => find() >= 0)) return;
    const [from, to] = links[find()]!;
    // Most messages are repeated anyway. One that reports progress might not be.
    if (random.chance(cluster.applied(from) > before[find()]![1] ? 0.8 : 0.12))
      return cluster.do({ kind: 'lose', from, to, nth: cluster.sent(from, to) });
  }
}

/**
 * Gives the servers different logs and terms. Then each pair has to commit on its own, so that the third server can't
 * end a stall, although a message is lost or a server restarts.
 */
const eachMajority =
  (crashes: boolean, missed = 2): Drive =>
  (cluster, random) => {
    const [, lagging] = cluster.settle();
    if (crashes) cluster.crash(lagging);
    else cluster.isolate(lagging);
    commitMany(cluster, random.pick([0, missed, missed]));
    if (crashes) cluster.restart(lagging);
    if (random.chance(0.6)) {
      const old = cluster.leader();
      const others = serversExcept(cluster.servers, old);
      cluster.connect();
      cluster.write(old, random.pick([0, 2, 2, 14]));
      // These elections are interrupted, so they raise the terms and add no entry.
      for (let n = random.pick([1, 3, 3]); n > 0; n--) {
        const term = Math.max(...others.map(cluster.termOf));
        cluster.connect(...others);
        cluster.waitUpTo(2_000, () => others.every((node) => cluster.termOf(node) > term));
        cluster.connect();
        cluster.wait(20);
      }
      if (crashes && random.chance(0.5)) cluster.reboot(old);
    }
    for (const offline of pickRandomServers(random, cluster.servers, 3)) {
      const pair = serversExcept(cluster.servers, offline);
      cluster.connect(...pair);
      const request = cluster.submit('add x 1', { to: pair.find(cluster.isLeader) ?? pair[0] });
      if (crashes && random.chance(0.3)) {
        const node = pair.includes(lagging) ? lagging : pair[0]!;
        const peer = serversExcept(pair, node)[0]!;
        const replies = cluster.sent(node, peer) + random.pick([1, 2, 3]);
        cluster.waitUpTo(500, () => cluster.sent(node, peer) >= replies);
        cluster.reboot(node);
      } else loseOneMessage(cluster, random, pair);
      cluster.awaitResponses([request]);
      cluster.converge([cluster.submit('get x')]);
    }
  };

/**
 * A leader is replaced while requests wait for it, follows its successor, and is elected again, twice. In each role, it
 * receives messages from its earlier terms.
 */
const returningLeader =
  (crashes: boolean): Drive =>
  (cluster, random) => {
    for (let round = 0; round < 2; round++) {
      cluster.connect(...cluster.servers);
      const [old, ...others] = cluster.settle();
      if (round === 0) {
        // If a leader numbers its reads or heartbeats, its second term then reuses numbers of its first.
        for (let n = 0; n < 6; n++) cluster.awaitResponses([cluster.submit('get x')]);
        cluster.wait(random.pick([0, 1_200, 1_200]));
      }
      cluster.isolate(old);
      const acknowledgment = cluster.sent(others[0], old);
      // This keeps a leader with check-quorum from stepping down.
      const acknowledge = () => cluster.redeliver(others[0], old, 1, acknowledgment);
      for (const node of others) if (round > 0) redeliverSample(cluster, random, old, node);
      const replies = others.map((node) => cluster.sent(node, old));
      cluster.write(old, random.pick([0, 0, 2]), 0);
      for (let n = 0; n < 12 && !cluster.waitUpTo(100, () => others.some(cluster.isLeader)); n++)
        acknowledge();
      const next = cluster.leader();
      const voter = serversExcept(others, next)[0]!;
      const start = cluster.sent(next, old);

      // The voter receives one write. What's sent to the old leader has another, and doesn't commit the first.
      cluster.cut(voter, next);
      cluster.submit('add x 1', { client: 'writer', to: next });
      acknowledge();
      cluster.wait(random.pick([35, 80, 130]));
      cluster.connect();
      const accepted = cluster.sent(voter, next);
      acknowledge();
      cluster.write(next, 1, random.pick([70, 120]));
      const end = cluster.sent(next, old);
      cluster.redeliver(voter, next, 3, accepted);
      acknowledge();
      cluster.wait(16);
      cluster.read(old);
      cluster.wait(16);
      for (const [index, node] of others.entries()) {
        redeliverSample(cluster, random, node, old, replies[index]);
        cluster.redeliver(node, old, 6, replies[index]);
      }

      cluster.redeliver(next, old, end - start + 1, end);
      redeliverSample(cluster, random, voter, old);
      if (crashes) cluster.reboot(random.pick([old, old, voter]));
      electAmong(cluster, old, voter);
      cluster.read(old);
      if (random.chance(0.5)) for (const node of others) redeliverSample(cluster, random, node, old);
      cluster.converge();
    }
  };

/** A follower has a snapshot's entries, doesn't know that they're committed, and has others after them that aren't. */
const divergesAfterSnapshot: Drive = (cluster, random) => {
  cluster.settle();
  commitMany(cluster, 9 - cluster.committed());
  cluster.converge([]);
  const first = cluster.leader();
  const victim = random.pick(cluster.servers);
  const others = serversExcept(cluster.servers, victim);
  if (victim === first) {
    for (const node of others) cluster.cut(node, first);
    cluster.write(first, 1, 70);
  } else {
    cluster.connect(first, victim);
    cluster.write(first, 1, 0);
    nextCommit(cluster);
    cluster.crash(victim);
    cluster.connect(...others);
    cluster.converge([]);
    electPreferring(cluster, victim, ...others);
  }
  cluster.connect(...others);
  cluster.write(victim, random.pick([4, 8]), 25);
  cluster.converge();
  // A new leader has to search for the point at which the logs diverge.
  const supporter = cluster.leader();
  const leader = electAmong(cluster, ...serversExcept(cluster.servers, supporter));
  cluster.write(leader, 1, 0);
  nextCommit(cluster);
  if (random.chance(0.3)) cluster.reboot(victim);
  failOverTo(cluster, victim, supporter);
};

/** Commits entries on the leader and one follower only, disturbs that follower, and takes the leader away. */
const bareMajority =
  (fault: 'none' | 'partial repair' | 'old messages' | 'restart' | 'power failure', missed = 0): Drive =>
  (cluster, random) => {
    const [first, second] = cluster.settle();
    // A deposed leader has entries to replace, and a follower only lacks some.
    const lagging = random.pick([first, first, second]);
    cluster.isolate(lagging);
    if (lagging === first) cluster.write(first, random.pick([1, 3, 8, 8 + 2 * missed]));
    commitMany(cluster, missed + random.pick([0, 1, 1]));
    const pair = [cluster.leader(), lagging];
    const other = serversExcept(cluster.servers, ...pair)[0]!;
    const leader = electAmong(cluster, ...pair);
    const follower = serversExcept(pair, leader)[0]!;
    const oldest = cluster.sent(leader, follower) - 2;
    const survivor =
      !['old messages', 'partial repair'].includes(fault) && random.chance(0.3) ? leader : follower;
    if (fault === 'power failure') {
      if (missed === 0 && random.chance(0.7)) cluster.converge();
      failPower(cluster, survivor, random.pick(missed > 0 ? [1, 2, 2, 3] : [1, 1, 2]));
    } else for (let n = random.integer(3); n > 0; n--) cluster.converge();
    cluster.submit('add x 1', { client: 'writer', to: leader });
    nextCommit(cluster);
    cluster.connect();
    if (fault === 'old messages') {
      for (let nth = Math.min(oldest + 20, cluster.sent(leader, follower)); nth > oldest; nth--)
        cluster.redeliver(leader, follower, 1, nth);
    } else if (fault === 'partial repair') {
      // The two logs diverge after the committed entry, and only the leader's first attempts at a repair arrive.
      cluster.write(leader, random.pick([1, 1, 3]));
      electAmong(cluster, follower, other);
      cluster.connect();
      cluster.write(follower, random.pick([0, 1, 3, 3]));
      electAmong(cluster, leader, other);
      cluster.connect();
      for (let n = random.pick([1, 1, 2]); n > 0; n--) {
        cluster.redeliver(leader, follower, 1);
        cluster.redeliver(follower, leader, 1);
      }
    } else if (fault !== 'none') cluster.reboot(survivor);
    failOverTo(cluster, survivor, other);
    if (fault === 'power failure') cluster.reboot(survivor);
    cluster.connect(...cluster.servers);
    cluster.converge();
  };

/** Figure 8 of the paper. With a no-op, it takes a backlog that's longer than a batch. */
const figure8: Drive = (cluster, random) => {
  const [first, ...others] = cluster.settle();
  cluster.isolate(first);
  cluster.write(first, random.pick([1, 1, 12, 40, 110]));
  const second = electAmong(cluster, ...others);
  const third = serversExcept(others, second)[0]!;
  cluster.connect();
  cluster.write(second);
  electAmong(cluster, first, third);
  if (random.chance(0.3)) cluster.write(first, 1, 0);
  nextCommit(cluster);
  cluster.write(electAmong(cluster, second, third));
  cluster.wait(300);
};

/** An isolated leader receives requests and old acknowledgments, while the others move on. */
const deposedLeader: Drive = (cluster, random) => {
  const [old, ...others] = cluster.settle();
  cluster.awaitResponses([cluster.submit('get x')]);
  cluster.isolate(old);
  cluster.write(old, random.pick([0, 1, 5, 5]));
  const acknowledge = (count: number) =>
    others.forEach((node) => cluster.redeliver(node, old, count, last.get(node)));
  const last = new Map(others.map((node) => [node, cluster.sent(node, old)]));
  // These also keep a leader with check-quorum from stepping down.
  for (let n = 0; n < 8 && !cluster.waitUpTo(100, () => others.some(cluster.isLeader)); n++) acknowledge(1);
  acknowledge(1);
  cluster.awaitResponses([cluster.submit('add x 1')]);
  const follower = serversExcept(others, cluster.leader())[0]!;
  cluster.connect();
  cluster.read(old);
  cluster.read(follower);
  cluster.wait(random.pick([16, 60]));
  acknowledge(3);
  cluster.redeliver(old, follower, random.pick([2, 20]));
  failOverTo(cluster, old, follower);
};

/** The others elect a leader and commit a write between two heartbeats, while an acknowledgment is in flight. */
const delayedAcknowledgment: Drive = (cluster, random) => {
  const [old, voter, rival] = cluster.settle();
  cluster.isolate(rival);
  cluster.wait(610);
  cluster.do({ kind: 'network', faults: { latency: { kind: 'constant', ms: 1 } } });
  cluster.wait(15);
  cluster.cut(voter, old);
  const sent = cluster.sent(voter, old);
  cluster.waitUpTo(110, () => cluster.sent(voter, old) > sent);
  // The later read must not share this one's round of heartbeats.
  if (random.chance(0.5)) cluster.read(old);
  cluster.wait(3);
  const last = cluster.sent(voter, old);
  cluster.connect(voter, rival);
  // With pre-vote, a server refuses to vote while it remembers a leader.
  cluster.reboot(voter);
  cluster.redeliver(rival, voter, 1);
  cluster.awaitResponses([cluster.submit('add x 1')]);
  cluster.read(old);
  cluster.wait(2);
  cluster.redeliver(voter, old, last - sent, last);
  cluster.wait(110);
};

/** If deleted entries reappear at the end of a log, its server votes for a candidate that lacks committed ones. */
const interruptedTruncation: Drive = (cluster, random) => {
  const [old, victim, ...others] = cluster.settle();
  cluster.connect(old, victim);
  cluster.write(old, 7, 140);
  cluster.crash(old, victim);
  const leader = electAmong(cluster, ...others);
  const [supporter, voter] = serversExcept(others, leader) as [NodeId, NodeId];
  cluster.crash(voter);
  cluster.connect(leader, supporter, victim);
  cluster.write(leader, 2, 15);
  cluster.restart(victim);
  failPower(cluster, victim, random.pick([2, 2, 3, 4]));
  cluster.waitUpTo(200, () => !cluster.inspect(victim));
  cluster.reboot(victim);
  cluster.converge();
  electPreferring(cluster, old, victim, voter);
  failOverTo(cluster, old, victim, voter);
};

/** What a follower acknowledged in a leader's earlier term says nothing about its log in this one. */
const reelectedLeader: Drive = (cluster, random) => {
  const [first, stale, ...others] = cluster.settle();
  // The followers drop out one at a time, so their logs can all differ in length.
  for (const dropped of [1, 2]) {
    cluster.connect(first, stale, ...others.slice(dropped));
    cluster.write(first, random.pick([0, 1, 1, 2]));
  }
  cluster.connect(first, stale);
  cluster.write(first, 10, 140);
  const last = cluster.sent(stale, first);
  failOverTo(cluster, ...others);
  cluster.isolate(stale);
  const [second] = cluster.settle();
  const [supporter, voter] = serversExcept(others, second) as [NodeId, NodeId];
  // Only `first` reaches a majority.
  cluster.connect(first, supporter, voter);
  cluster.do({ kind: 'cut', from: supporter, to: voter, directions: 'both' });
  if (!cluster.waitUpTo(3_000, () => cluster.isLeader(first))) return;
  cluster.connect(first, supporter);
  cluster.write(first, 1, 110);
  cluster.redeliver(stale, first, 4, last);
  cluster.wait(60);
  failOverTo(cluster, ...serversExcept(cluster.servers, first, supporter));
};

/** A deposed leader's log has a long part that matches the next leader's, and then a part that doesn't. */
const longBacklog: Drive = (cluster, random) => {
  commitMany(cluster, random.pick([110, 12, 0]));
  const [old, ...others] = cluster.settle();
  for (const node of others) cluster.cut(node, old);
  cluster.write(old, random.pick([0, 9, 20]));
  cluster.connect(...others);
  cluster.write(old, random.pick([2, 30]));
  commitMany(cluster, random.pick([3, 35]));
  // Another leader has to search for the point at which the logs diverge.
  cluster.converge([]);
  cluster.connect(old, ...(random.chance(0.7) ? serversExcept(others, cluster.leader()) : others));
  cluster.converge([]);
  cluster.converge();
  // A heartbeat can also reach a log that's longer than the leader's, before any request replaces its end.
  cluster.connect(...cluster.servers);
  const [deposed, ...rest] = cluster.settle();
  cluster.isolate(deposed);
  cluster.write(deposed, 5);
  electAmong(cluster, ...rest);
  cluster.connect(...cluster.servers);
  cluster.wait(220);
  cluster.converge();
};

/** Reads and writes throughout, with faults that tend to follow an election or a commit immediately. */
const randomFaults =
  (crashes: boolean): Drive =>
  (cluster, random) => {
    const { servers } = cluster;
    const pending = new Map<NodeId, SubmittedRequest>();
    cluster.do({
      kind: 'network',
      faults: { loss: random.pick([0, 0.1]), duplication: 0.05, reordering: 0.3 },
    });
    for (let round = 0; round < 40; round++) {
      cluster.waitUpTo(400, () => cluster.connected().some(cluster.isLeader));
      const leaders = servers.filter(cluster.isLeader);
      for (const to of leaders) {
        const client = random.pick(['c2', 'c3']);
        if (!pending.has(client) || cluster.hasResponse(pending.get(client)!))
          pending.set(client, cluster.submit(random.pick(['add x 1', 'add x 1', 'get x']), { client, to }));
        if (random.chance(0.3)) cluster.read(to);
        cluster.write(to, random.pick([0, 0, 1, 4]), 0);
      }
      nextCommit(cluster, random.pick([0, 20, 100, 100]));
      const [node, peer] = pickRandomServers(random, servers, 2) as [NodeId, NodeId];
      const action = random.integer(crashes ? 8 : 5);
      cluster.restart(...servers.filter((each) => !cluster.inspect(each)));
      if (action <= 1) cluster.connect(...pickMajority(cluster, random));
      if (action === 2) cluster.connect(...servers);
      if (action === 3) cluster.cut(node, peer);
      if (action === 5) cluster.reboot(node, ...(random.chance(0.3) ? [peer] : []));
      if (action === 6) failPower(cluster, node, random.pick([1, 2, 2, 3]));
      if (action === 7) cluster.do({ kind: 'crash', node, point: { after: random.integer(8) } });
      cluster.redeliver(node, peer, 2, cluster.sent(node, peer) - random.integer(25));
    }
    cluster.do({ kind: 'network', faults: { loss: 0, duplication: 0, reordering: 0 } });
    cluster.connect(...pickMajority(cluster, random));
    if (crashes) cluster.reboot(...servers);
    // A leader with small batches can have a long backlog by now.
    pending.set('c1', cluster.submit('add x 1'));
    cluster.waitUpTo(30_000, () => [...pending.values()].every(cluster.hasResponse));
    cluster.awaitResponses([...pending.values()]);
    cluster.connect(...servers);
    cluster.converge([cluster.submit('get x')]);
  };

/** The run that the statistics measure. Returns what `probe` gave before the load, at the crash and at the end. */
export function loadAndFailOver<Value>(cluster: Driver, probe: () => Value): [Value, Value, Value] {
  cluster.settle();
  const start = probe();
  for (let round = 0; round < steadyLoad.rounds; round++)
    cluster.awaitResponses(submitAll(cluster, commands(steadyLoad.clients)));
  cluster.crash(cluster.leader());
  const crash = probe();
  cluster.awaitResponses([cluster.submit('add x 1')]);
  return [start, crash, probe()];
}

export const steadyLoad = { rounds: 8, clients: 5 };

const define = (title: string, drive: Drive, servers = 3): HostedCase => ({ title, servers, drive });

export const hostedCases: readonly HostedCase[] = [
  define('starts each server, and reads its status', () => {}),
  define('has one leader per term when two candidates compete', rivalCandidates),
  define(
    'elects no leader with old or duplicated votes',
    (cluster, random) => {
      cluster.do({ kind: 'network', faults: { duplication: 1 } });
      const first = cluster.leader();
      const others = serversExcept(cluster.servers, first);
      const last = others.map((node) => cluster.sent(node, first));
      cluster.connect(first, electAmong(cluster, ...others));
      cluster.wait(120);
      // With pre-vote, it takes a majority to become a candidate.
      const voters = others.filter((node) => !cluster.isLeader(node));
      cluster.connect(first, ...voters);
      cluster.do({ kind: 'partition', groups: voters.map((node) => [node]) });
      cluster.waitUpTo(2_000, () => others.every((node) => cluster.termOf(node) < cluster.termOf(first)));
      cluster.connect(first, random.pick(voters));
      others.forEach((node, index) => cluster.redeliver(node, first, 4, last[index]! + 1));
      cluster.wait(700);
    },
    5,
  ),
  define('has one leader per term on a slow network', (cluster, random) => {
    const latency = { kind: 'exponential', mean: random.pick([40, 120]) } as const;
    cluster.do({ kind: 'network', faults: { latency, reordering: 1, loss: 0.2, duplication: 0.2 } });
    cluster.wait(4_000);
  }),
  define('applies a write on every server, and reads it', (cluster) => {
    const [, follower] = cluster.settle();
    cluster.awaitResponses([cluster.submit('get x', { to: follower })]);
  }),
  define('resends lost entries when no more requests arrive', (cluster, random) => {
    const term = cluster.termOf(cluster.leader());
    const [leader, follower] = cluster.settle();
    cluster.isolate(follower);
    cluster.write(leader, random.pick([1, 1, 12]), random.pick([45, 90]));
    cluster.rejoin(follower);
    catchUpWhileIdle(cluster, leader, term, follower);
    // Now only the acknowledgments are lost.
    for (const node of serversExcept(cluster.servers, leader)) cluster.cut(node, leader);
    const request = cluster.submit('add x 1', { client: 'writer', to: leader });
    cluster.wait(45);
    cluster.connect(...cluster.servers);
    cluster.waitFor(
      `the leader ${leader} hasn’t responded to request ${request.request} from writer, although all servers are connected`,
      () =>
        cluster.hasResponse(request) ||
        !cluster.isLeader(leader) ||
        cluster.termOf(leader) > term ||
        undefined,
    );
  }),
  define('keeps an entry that only a bare majority has', bareMajority('none')),
  define('keeps a committed entry when old messages reach a follower', bareMajority('old messages')),
  define('keeps a committed entry when the repair of a log is interrupted', bareMajority('partial repair')),
  define('lets a deposed leader neither commit nor serve a stale read', deposedLeader),
  define(
    'serves no stale read when only a minority follows a leader',
    (cluster) => {
      const [old, supporter, ...others] = cluster.settle();
      cluster.isolate(old, supporter);
      const last = others.map((node) => cluster.sent(node, old));
      const exchange = () => {
        // Old acknowledgments keep a leader with check-quorum from stepping down.
        others.forEach((node, index) => cluster.redeliver(node, old, 1, last[index]));
        cluster.redeliver(old, supporter, 2);
        cluster.redeliver(supporter, old, 2);
      };
      for (let n = 0; n < 20 && !cluster.waitUpTo(40, () => others.some(cluster.isLeader)); n++) exchange();
      exchange();
      cluster.awaitResponses([cluster.submit('add x 1')]);
      cluster.read(old);
      for (let n = 0; n < 6; n++) {
        exchange();
        cluster.wait(25);
      }
    },
    5,
  ),
  define('catches up a server whose term is ahead of the leader’s', (cluster) => {
    const [leader, ...others] = cluster.settle();
    const isAhead = (node: NodeId) => cluster.termOf(node) > cluster.termOf(leader);
    cluster.isolate(leader);
    const last = cluster.sent(others[0], leader);
    for (let n = 0; n < 12 && !cluster.waitUpTo(60, () => others.some(isAhead)); n++)
      cluster.redeliver(others[0], leader, 1, last);
    cluster.connect(leader, ...others.filter((node) => !isAhead(node)));
    cluster.wait(110);
    cluster.connect(...cluster.servers);
    cluster.converge();
  }),
  define('keeps what it applied when two old leaders take turns', figure8),
  define('commits nothing in a minority when a leader is elected again', reelectedLeader, 5),
  define('serves no stale read when a deposed leader follows, and then leads again', returningLeader(false)),
  define('commits with any two of three servers, whatever their terms and logs', eachMajority(false)),
  define('repairs a long log that has diverged', longBacklog),
  define('stays linearizable through random network faults', randomFaults(false), 5),
  define('has one leader per term when voters restart or lag behind', (cluster, random) => {
    const [leader, follower] = cluster.settle();
    // A voter that lags behind rejects the winner's no-op, so its log doesn't rule out the other candidate.
    cluster.crash(follower);
    cluster.write(leader, random.integer(3), 110);
    cluster.reboot(...serversExcept(cluster.servers, follower));
    cluster.wait(120);
    cluster.restart(follower);
    rivalCandidates(cluster, random, random.chance(0.7));
  }),
  define('has one leader per term when a candidate arrives long after the election', lateCandidate),
  define('remembers a term in which it didn’t vote', (cluster) => {
    const [old, ...others] = cluster.settle();
    const leader = electAmong(cluster, ...others);
    cluster.wait(110);
    cluster.redeliver(leader, old, 1);
    cluster.reboot(...cluster.servers);
    cluster.converge();
  }),
  define('keeps an entry when one of the two servers that have it restarts', bareMajority('restart')),
  define('keeps the entries that replaced others when it restarts', (cluster, random) => {
    const [old, ...others] = cluster.settle();
    cluster.isolate(old);
    cluster.write(old, random.pick([1, 2, 6]));
    const leader = electAmong(cluster, ...others);
    cluster.connect();
    cluster.write(leader, 1, 25);
    cluster.connect(leader, old);
    nextCommit(cluster);
    cluster.reboot(old);
    failOverTo(cluster, ...serversExcept(cluster.servers, leader));
  }),
  define('keeps a committed entry when the power fails between two calls', bareMajority('power failure')),
  define('loses nothing if the power fails while it replaces entries', interruptedTruncation, 5),
  define('serves no stale read when an earlier acknowledgment arrives after it', delayedAcknowledgment),
  define('serves no stale read when a leader restarts, and then leads again', returningLeader(true)),
  define('stays linearizable through random crashes', randomFaults(true)),
  define('stops its disks from growing', (cluster) => {
    const sizes = Array.from({ length: 40 }, () => {
      commitMany(cluster, 5);
      return Math.max(...cluster.servers.map(cluster.diskBytes));
    });
    const [earlySize, lateSize] = [Math.max(...sizes.slice(0, 12)), Math.min(...sizes.slice(-6))];
    cluster.expect(
      lateSize < 2 * earlySize,
      `A disk grew from ${earlySize} bytes after 60 commands to ${sizes.at(-1)} after 200.`,
    );
  }),
  define('catches up a server with a snapshot, which survives a restart', bareMajority('restart', 12)),
  define('commits with any two of three servers when one needs a snapshot', eachMajority(true, 12)),
  define('keeps a snapshot that no entry follows', (cluster, random) => {
    const term = cluster.termOf(cluster.leader());
    const [leader, follower, other] = cluster.settle();
    cluster.crash(follower);
    commitMany(cluster, 10 - cluster.committed());
    cluster.wait(110);
    cluster.restart(follower);
    if (random.chance(0.5)) failPower(cluster, follower, random.pick([1, 1, 2]));
    catchUpWhileIdle(cluster, leader, term, follower);
    const last = cluster.sent(leader, follower);
    cluster.reboot(follower);
    cluster.converge([]);
    if (random.chance(0.5)) {
      // The leader's messages arrive again, from its very first, and the replies are lost.
      cluster.isolate(follower);
      cluster.redeliver(leader, follower, last, random.pick([last, 1 + random.integer(last)]));
      cluster.rejoin(follower);
      cluster.converge();
    }
    failOverTo(cluster, follower, other);
    cluster.redeliver(leader, follower, 6, last);
    cluster.converge();
  }),
  define('elects the right leader when a snapshot has replaced a whole log', (cluster, random) => {
    const [leader, follower, other] = cluster.settle();
    cluster.isolate(other);
    commitMany(cluster, random.pick([10, 10, 11]) - cluster.committed());
    cluster.converge([]);
    if (random.chance(0.5)) cluster.reboot(leader, follower);
    failOverTo(cluster, random.pick([leader, follower]), other);
  }),
  define('continues after a snapshot that ends in an earlier term', (cluster) => {
    const [leader, follower, other] = cluster.settle();
    commitMany(cluster, 9 - cluster.committed());
    cluster.isolate(other);
    cluster.write(leader, 1, 0);
    nextCommit(cluster);
    // The follower learns only from the next leader that entry 10 is committed.
    cluster.crash(follower);
    cluster.rejoin(other);
    cluster.converge([]);
    cluster.restart(follower);
    failOverTo(cluster, follower, other);
  }),
  define('elects the right leader after a snapshot of an earlier term’s entries', (cluster, random) => {
    const [old, lagging, other] = cluster.settle();
    // With 10 entries, it will take its own snapshot. With 9, it will receive one.
    commitMany(cluster, 9 - cluster.committed());
    cluster.converge([]);
    cluster.isolate(random.pick([other, other, lagging]));
    cluster.write(old, 1, 0);
    nextCommit(cluster);
    cluster.crash(lagging);
    cluster.connect(old, other);
    cluster.converge([]);
    const exceedsBatch = random.chance(0.5);
    commitMany(cluster, exceedsBatch ? 9 : 2);
    cluster.converge([]);
    cluster.connect(lagging, other);
    cluster.restart(lagging);
    cluster.waitUpTo(2_000, () => cluster.applied(lagging) >= 10);
    if (exceedsBatch) electPreferring(cluster, lagging, old);
    failOverTo(cluster, lagging, old);
  }),
  define('loses nothing when a snapshot arrives late', bareMajority('old messages', 12)),
  define('keeps the acknowledged entries that follow a snapshot', (cluster, random) => {
    const servers = snapshotEarly(cluster, random, 10, 2, (leader, follower) => {
      const crashes = random.chance(0.6);
      if (crashes) failPower(cluster, follower, random.pick([2, 2, 3]));
      cluster.redeliver(leader, follower, 1);
      if (crashes) cluster.reboot(follower);
    });
    failOverTo(cluster, ...servers.slice(1));
  }),
  define('ignores a snapshot of entries that it has applied, but not compacted', (cluster, random) => {
    // The follower takes its snapshot at entry 14, so it has none when the leader's next one is due.
    for (const [index, extra] of [
      [10, 4],
      [20, 2],
    ] as const) {
      const [leader, follower] = snapshotEarly(cluster, random, index, extra);
      const last = cluster.sent(leader, follower);
      cluster.connect(...cluster.servers);
      cluster.converge([]);
      cluster.redeliver(leader, follower, 4, last);
    }
    cluster.converge();
  }),
  define('loses nothing if the power fails while it takes a snapshot', (cluster, random) => {
    const [leader, follower, other] = cluster.settle();
    const victim = random.pick([leader, follower]);
    cluster.isolate(other);
    commitMany(cluster, random.pick([9, 9, 19]) - cluster.committed());
    // The victim saves the entries first, so that its next saves are for the snapshot.
    cluster.write(leader, random.pick([1, 3]), 15);
    if (victim === follower) nextCommit(cluster);
    failPower(cluster, victim, random.pick([1, 2, 2, 2, 3]));
    cluster.wait(200);
    cluster.reboot(victim);
    failOverTo(cluster, victim, other);
    // What the first recovery left on the disk has to fit the entries that were saved since.
    cluster.reboot(victim);
    failOverTo(cluster, leader, follower);
  }),
  define('loses nothing if the power fails while it installs a snapshot', bareMajority('power failure', 12)),
  define('repairs a log that diverges after a snapshot', divergesAfterSnapshot),
  define('stays linearizable through random faults, with three servers', randomFaults(true)),
  define('stays linearizable through random faults, with five servers', randomFaults(true), 5),
  define('commits a steady load, and recovers when its leader crashes', (cluster) =>
    loadAndFailOver(cluster, () => {}),
  ),
];
