// @module-tag sampled
import { expect, it } from 'vitest';
import { gradeSubmissions } from '../../src/grading/cli/grade.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { readReferenceSolution, readDependencySources } from '../../src/catalogue/catalogue.ts';
import { readBuggySolutions } from '../../src/catalogue/solution-patches.ts';

/** `npm test -- raft/raft-node --seed 7` runs the suite with this seed only. */
const exercise = 'raft/raft-node';
const { text } = readBuggySolutions(exercise, repoRoot).find(({ name }) => name === 'reads-without-the-log')!;
const dependencies = readDependencySources(exercise, repoRoot);

it('--seed runs only that seed, and reports it', async () => {
  const [allSeeds] = await gradeSubmissions([{ exercise, text, dependencies }]);
  const [oneSeed] = await gradeSubmissions([{ exercise, text, dependencies, seed: 7 }]);
  const failureMessageOf = (graded: typeof oneSeed) =>
    graded!.verdict.tests.find(({ state }) => state === 'failed')!.failure!.testMessage;
  expect(failureMessageOf(allSeeds)).toMatch(/^A client received .+ With seed 1: /);
  expect(failureMessageOf(oneSeed)).toMatch(
    /^A client received .+ With seed 7: .+\n[\s\S]*--seed 7\nOpen in the cluster lab: \/lab\/#lab=[^\s…]+$/,
  );
});

it('the link to a failed run is not truncated, even in a long report', async () => {
  // Figure 8 takes many steps to reproduce, and this rule commits entries from older terms by counting.
  const long = readReferenceSolution(exercise, repoRoot).replace(
    '...stage4,',
    `$& advanceCommitIndex(server: Server) {
      const stored = [server.log.length, ...[...server.progress.values()].map((each) => each.matchIndex)];
      server.commitIndex = Math.max(server.commitIndex, stored.sort((a, b) => b - a)[stored.length >> 1]!);
    },`,
  );
  const [graded] = await gradeSubmissions([{ exercise, text: long, dependencies, seed: 1 }]);
  const { testMessage: message = '' } = graded!.verdict.tests.find(
    ({ state }) => state === 'failed',
  )!.failure!;
  expect(message.length).toBeGreaterThan(2_000);
  expect(message).toMatch(/\nOpen in the cluster lab: \/lab\/#lab=[^\s…]+$/);
});
