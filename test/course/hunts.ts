import { hunts, isSolved, runHunt, type Hunt } from '../../src/systems/raft/hunts/index.ts';
import { minServers, serverIdsForCount } from '../../src/systems/raft/variant.ts';
import { readReferenceSolution } from '../../src/catalogue/catalogue.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { parseScenario, seededRandom, type Random } from '../../src/sim/index.ts';

export const solutionOf = ({ name }: Hunt): string => readReferenceSolution(`hunts/${name}`, repoRoot);

/**
 * Whether a scenario solves a hunt: the buggy cluster violates the guarantee, and the correct one doesn't.
 */
export function solves(hunt: Hunt, text: string): boolean {
  const result = runHunt(hunt, text);
  return 'buggy' in result && isSolved(result);
}

/** The hunts that must not be solved by chance. */
export const hardHunts = hunts.slice(3);

/**
 * Counts how many of `tries` random scenarios solve a hunt. Each has as many commands as the reference
 * solution.
 */
export function countChanceSolutions(hunt: Hunt, tries: number): number {
  const { length } = parseScenario(solutionOf(hunt)).script;
  return Array.from({ length: tries }, (_, index) => generateScenario(hunt, length, index + 1)).filter(
    (text) => solves(hunt, text),
  ).length;
}

/**
 * Generates a scenario like that of a learner who guesses: an election, then random faults and requests in
 * quick succession.
 */
function generateScenario({ cluster }: Hunt, length: number, seed: number): string {
  const random = seededRandom(seed);
  const servers = cluster.servers ?? serverIdsForCount(minServers);
  const commands = Array.from({ length: length - 1 }, (_, index) => {
    const wait = index === 0 ? 50 : random.pick([0, 5, 10, 20, 50]);
    return `after ${wait}ms ${random.pick(commandGenerators)(random, servers, cluster.members !== undefined)}`;
  });
  return ['fire election of n1', ...commands, 'until 600ms'].join('\n');
}

type CommandGenerator = (random: Random, servers: readonly string[], changesMembers: boolean) => string;

const pickTwo = (random: Random, servers: readonly string[]): readonly [string, string] => {
  const one = random.pick(servers);
  return [one, random.pick(servers.filter((each) => each !== one))];
};

const request: CommandGenerator = (random, servers) =>
  `client ${random.pick(['c1', 'c2'])} sends ${random.pick(['set x 1', 'add x 1', 'get x'])} to ${random.pick(servers)}`;

const commandGenerators: readonly CommandGenerator[] = [
  (random, servers) => `fire election of ${random.pick(servers)}`,
  (random, servers) => `fire election of ${random.pick(servers)}`,
  (random, servers) => `crash ${random.pick(servers)}`,
  (random, servers) => `restart ${random.pick(servers)}`,
  (random, servers) => `cut ${pickTwo(random, servers).join(random.pick([' -> ', ' <-> ']))}`,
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
    const [from, to] = pickTwo(random, [...servers, 'c1']);
    return `lose message ${1 + random.integer(3)} from ${from} to ${to}`;
  },
  (random, servers, changesMembers) =>
    changesMembers
      ? `client ${random.pick(['a1', 'a2'])} sends ${random.pick(['add', 'add', 'remove'])} ${random.pick(servers)} to n1`
      : `client admin sends snapshot to ${random.pick(servers)}`,
];
