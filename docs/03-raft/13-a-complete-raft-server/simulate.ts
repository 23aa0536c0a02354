import { standardRules, raftSystem } from '#course/raft';
import { parseScenario, runScenario } from '#course/sim';

const entriesPerMessage = 64; // Try 1.

const sales = Array.from({ length: 40 }, (_, sale) => {
  const client = `at ${200 + 30 * sale}ms client c${1 + (sale % 3)}`;
  return `${client} sends add sold 1 to n${1 + (sale % 5)}`;
});
const scenario = parseScenario(`
  nodes n1 n2 n3 n4 n5
  latency 1ms to 40ms
  loss 10%
  duplication 10%
  reordering 20%
  crashes every 100ms for 20ms to 200ms until 1500ms
  partitions every 100ms for 50ms to 200ms until 1500ms
  ${sales.join('\n')}
  until 2s
`);

// The bug: leaderCommit isn't capped at the last entry known to match.
const followerCommit = (commitIndex: number, leaderCommit: number) =>
  Math.max(commitIndex, leaderCommit);

for (const [name, rules] of Object.entries({
  'correct follower': { followerCommit: standardRules.followerCommit },
  'buggy follower': { followerCommit },
})) {
  let failed = 0;
  for (let seed = 1; seed <= 25; seed += 1) {
    const cluster = raftSystem({ preVote: false, entriesPerMessage, rules });
    if (runScenario(cluster, { ...scenario, seed }).failure) failed += 1;
    // Yield, so that the sandbox doesn't report an infinite loop.
    await new Promise((resolve) => setTimeout(resolve, 5));
  }
  console.log(`${name}: passes ${25 - failed} of 25 runs`);
}
