import { hunts, isSolved, runHunt, type Hunt } from '../../src/systems/raft/hunts/index.ts';
import { minServers, serversOf } from '../../src/systems/raft/variant.ts';
import { readReferenceSolution } from '../../src/grading/cli/catalogue.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import { parseScenario, seededRandom, type Random } from '../../src/sim/index.ts';

export const solutionOf = ({ name }: Hunt): string => readReferenceSolution(`hunts/${name}`, root);

/** Whether a scenario solves a hunt: only the cluster with the bug breaks a promise. */
export function solves(hunt: Hunt, text: string): boolean {
  const result = runHunt(hunt, text);
  return 'hunted' in result && isSolved(result);
}

/** The hunts that must not be solved by chance. */
export const hardHunts = hunts.slice(3);

/** How many of these random scenarios solve a hunt. Each has as many commands as the shortest known story. */
export function solvedByChance(hunt: Hunt, tries: number): number {
  const { length } = parseScenario(solutionOf(hunt)).script;
  return Array.from({ length: tries }, (_, nth) => drawScenario(hunt, length, nth + 1)).filter((text) =>
    solves(hunt, text),
  ).length;
}

/**
 * A scenario as someone would write it who tries things: first a leader, and then what the lessons do to clusters, a
 * moment after each other.
 */
function drawScenario({ cluster }: Hunt, length: number, seed: number): string {
  const random = seededRandom(seed);
  const servers = cluster.servers ?? serversOf(minServers);
  const commands = Array.from({ length: length - 1 }, (_, nth) => {
    const wait = nth === 0 ? 50 : random.pick([0, 5, 10, 20, 50]);
    return `after ${wait}ms ${random.pick(vocabulary)(random, servers, cluster.members !== undefined)}`;
  });
  return ['fire election of n1', ...commands, 'until 600ms'].join('\n');
}

type Draw = (random: Random, servers: readonly string[], changesMembers: boolean) => string;

const two = (random: Random, servers: readonly string[]): readonly [string, string] => {
  const one = random.pick(servers);
  return [one, random.pick(servers.filter((each) => each !== one))];
};

const request: Draw = (random, servers) =>
  `client ${random.pick(['c1', 'c2'])} sends ${random.pick(['set x 1', 'add x 1', 'get x'])} to ${random.pick(servers)}`;

const vocabulary: readonly Draw[] = [
  (random, servers) => `fire election of ${random.pick(servers)}`,
  (random, servers) => `fire election of ${random.pick(servers)}`,
  (random, servers) => `crash ${random.pick(servers)}`,
  (random, servers) => `restart ${random.pick(servers)}`,
  (random, servers) => `cut ${two(random, servers).join(random.pick([' -> ', ' <-> ']))}`,
  (random, servers) => {
    const side = servers.filter(() => random.chance(0.5));
    const rest = servers.filter((each) => !side.includes(each));
    return side.length === 0 || rest.length === 0
      ? 'heal everything'
      : `partition ${side.join(' ')} | ${rest.join(' ')}`;
  },
  () => 'heal everything',
  request,
  request,
  request,
  (random, servers) => {
    const [from, to] = two(random, [...servers, 'c1']);
    return `lose message ${1 + random.integer(3)} from ${from} to ${to}`;
  },
  (random, servers, changesMembers) =>
    changesMembers
      ? `client ${random.pick(['a1', 'a2'])} sends ${random.pick(['add', 'add', 'remove'])} ${random.pick(servers)} to n1`
      : `client admin sends snapshot to ${random.pick(servers)}`,
];
