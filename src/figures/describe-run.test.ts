import { expect, it } from 'vitest';
import { literalDescription, wrong, type SystemDescription } from '../sim/trace/description.ts';
import { raftDescription } from '../systems/raft/description/index.ts';
import { labelOf } from './describe-run.ts';
import { buildSequence } from './sequence/build-sequence.ts';
import { runRaftCluster } from './testing.ts';
import { parseScenario, runScenario } from '../sim/index.ts';
import { quorumDescription } from '../systems/ordering/quorum/description.ts';
import { quorumSystem } from '../systems/ordering/quorum/system.ts';

it('doesn’t interpret a system without a description, even if it looks like Raft', () => {
  const { rows } = buildSequence(runRaftCluster(2, 'fire election of n1\nuntil 25ms'), literalDescription);
  expect(rows.at(-1)!.caption).toBe('n1 receives “RequestVoteReply term=1 voteGranted=true” from n2.');
  expect(rows.at(-1)!.after).toEqual([{}, {}]);
});

it.each([
  [{ kind: 'Gossip', from: 'r1' }, 'Gossip from=r1'],
  [{ kind: 'AppendEntries', batch: [] }, 'AppendEntries batch=[]'],
  [['vote', 3], '[vote, 3]'],
  [null, 'null'],
])('labels %j literally, because the description doesn’t cover it', (message, text) => {
  expect(labelOf(raftDescription, { role: 'message', message }).text).toBe(text);
});

it('draws a command that a scenario parses as a number', () => {
  const { trace } = runScenario(quorumSystem(), parseScenario('client ana sends -80 to n1\nuntil 100ms'));
  expect(buildSequence(trace, quorumDescription).rows.at(-1)!.after[1]!.cells).toMatchObject([
    { label: '-80' },
  ]);
});

it('marks a repeated mistake once for each node', () => {
  const description: SystemDescription = {
    caption: ({ previous }) => previous && wrong('stale', 'Its value is stale.'),
  };
  const { rows } = buildSequence(runRaftCluster(2, 'fire election of n1\nuntil 200ms'), description, {
    marksWrongValues: true,
  });
  const marked = rows.flatMap(({ steps }) => steps.filter(({ wrongValue }) => wrongValue));
  expect(marked.map(({ node }) => node)).toEqual(['n1', 'n2']);
});
