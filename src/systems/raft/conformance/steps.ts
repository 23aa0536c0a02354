import type { NodeId, Random } from '../../../sim/index.ts';
import type { Asked, ClusterTest } from './trial.ts';

/** Steps that several trials share. */

export const commands = (count: number): readonly string[] =>
  Array.from({ length: count }, (_, at) => `add x ${at + 1}`);

/** Sends several requests at the same time, each from its own client. */
export const askAll = (trial: ClusterTest, words: readonly string[], to = trial.leader()): readonly Asked[] =>
  words.map((command, at) => trial.ask(command, { client: `c${at + 1}`, to }));

export const but = (servers: readonly NodeId[], ...left: readonly NodeId[]): readonly NodeId[] =>
  servers.filter((server) => !left.includes(server));

/** Picks `count` different servers at random. */
export function draw(random: Random, servers: readonly NodeId[], count: number): readonly NodeId[] {
  const drawn: NodeId[] = [];
  while (drawn.length < count) drawn.push(random.pick(but(servers, ...drawn)));
  return drawn;
}

export function expectFew(trial: ClusterTest, what: string, budget: number, act: () => void): void {
  const before = trial.traffic().messages;
  act();
  const count = trial.traffic().messages - before;
  trial.expect(
    count <= budget,
    `It took ${count} messages to ${what}, not counting replies. The limit is ${budget}.`,
  );
}

export function expectNoAnswer(trial: ClusterTest, asked: readonly Asked[], why: string): void {
  for (const each of asked)
    trial.expect(
      !trial.isAnswered(each),
      `Request ${each.request} from ${each.client} received a response, although ${why}.`,
    );
}

const leaders = (trial: ClusterTest): readonly NodeId[] =>
  trial.connected().filter((server) => trial.look(server)!.role === 'leader');

export function expectNoLeader(trial: ClusterTest): void {
  const [leader] = leaders(trial);
  trial.expect(leader === undefined, `${leader} is the leader, although it can’t reach a majority.`);
}

/** Call this when a leader that was replaced has had time to learn of it. */
export function expectOneLeader(trial: ClusterTest): void {
  trial.leader();
  const [one, another] = leaders(trial);
  trial.expect(
    another === undefined,
    `${one} and ${another} are both leaders, although they can reach each other.`,
  );
}
