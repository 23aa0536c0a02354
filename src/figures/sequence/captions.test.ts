/**
 * The captions of whole runs, recorded in `recorded/`. After a deliberate change, update them with `-u`, and read the
 * difference.
 */
import { expect, it } from 'vitest';
import { readText } from '../../lib/node/read-text.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { descriptionFor, runRegisteredScenario } from '../../systems/registry.ts';
import { runRaftCluster } from '../testing.ts';
import { buildSequence } from './build-sequence.ts';
import type { Sequence } from './types.ts';
import { raftDescription } from '../../systems/raft/description/index.ts';

const format = ({ rows }: Sequence) => rows.map(({ at, caption }) => `${at} ms: ${caption}\n`).join('');

it.each([
  ['old-leader-wakes', 'src/systems/raft/scenarios/old-leader-wakes.scenario'],
  ['read-at-new-leader', 'src/systems/raft/scenarios/read-at-new-leader.scenario'],
  ['figure-8', 'src/systems/raft/scenarios/figure-8.scenario'],
  ['sequencer-failover', 'src/systems/ordering/scenarios/one-number-two-requests.scenario'],
  ['aeron-election', 'src/systems/aeron/scenarios/election-states.scenario'],
  ['vote-counted-twice', 'test/exercises/hunts/ferry/solution.scenario'],
])('explains %s as recorded', async (name, path) => {
  const { trace, scenario } = runRegisteredScenario(readText(`${repoRoot}/${path}`));
  const description = descriptionFor(scenario, name === 'aeron-election' ? 'elections' : undefined);
  await expect(format(buildSequence(trace, description))).toMatchFileSnapshot(`recorded/${name}.txt`);
});

it.each([
  [
    'at 50ms cut n1 <-> n3\nclient c sends set x 1 to n1\nat 100ms fire election of n3',
    'n2 denies the vote: its log is longer than n3’s.',
  ],
  [
    'at 15ms cut n1 <-> n3\nat 100ms fire election of n3',
    'n2 denies the vote: its log ends in term 1, and n3’s is empty.',
  ],
  ['at 1ms fire election of n3', 'n3 denies the vote: it already voted for itself in term 1.'],
])('gives the reason for a denied vote: %#', (script, caption) => {
  const trace = runRaftCluster(3, `fire election of n1\n${script}\nuntil 130ms`);
  expect(format(buildSequence(trace, raftDescription))).toContain(caption);
});

it('matches each response with the request of the same client', () => {
  const script = `fire election of n1
at 50ms client ana sends set x 1 to n2
at 55ms client ben sends set y 2 to n1
until 150ms`;
  const captions = format(buildSequence(runRaftCluster(3, script), raftDescription));
  expect(captions).toContain('n2 responds to Ana’s “x=1” with “redirect to n1”.');
  expect(captions).toContain('Ana has no result yet, and retries “x=1” at n1.');
  expect(captions).toContain('n1 responds to Ana’s “x=1” with “result 1”.');
  expect(captions).toContain('n1 responds to Ben’s “y=2” with “result 2”.');
});
