/** Figures mark the value that goes wrong, and draw the state that explains it. */
import { expect, it } from 'vitest';
import cqrs from '../../docs/05-events/08-cqrs/cqrs.diagram.ts';
import divergence from '../../docs/07-operations/04-replica-divergence/divergence-digest.demo.ts';
import retryStorm from '../../docs/07-operations/06-retry-storms/retry-storm.demo.ts';
import { faultHandlePositions } from '../../src/figures/demos/failing-seeds.ts';
import { buildDiagramFrame } from '../../src/figures/diagram/frame.ts';
import { layOutFrame } from '../../src/figures/diagram/layout.ts';
import { snapshotAt } from '../../src/figures/diagram/system-snapshot.ts';
import { buildSequence } from '../../src/figures/sequence/build-sequence.ts';
import { indexTrace } from '../../src/figures/trace-index.ts';
import { parseScenario, runScenario } from '../../src/sim/index.ts';
import { runRegisteredScenario } from '../../src/systems/registry.ts';
import { raftDescription } from '../../src/systems/raft/description/index.ts';

it('marks the seats of the replica that diverges', () => {
  const { lanes } = divergence.play({ at: divergence.fault.start, isFixed: false, seed: 0 }).draw();
  const marked = lanes.flatMap(({ name, bands }) =>
    bands.flatMap(({ tone, words }) => (tone === 'wrong' ? [`${name} ${words}`] : [])),
  );
  expect(marked).toEqual(['n3 seat 1', 'n3 seat 6']);
});

it('has room for the height of every quantity in a retry storm', () => {
  for (const at of faultHandlePositions(retryStorm))
    for (const { bands, scale } of retryStorm.play({ at, isFixed: false, seed: 0 }).draw().lanes.slice(1))
      for (const { amount, words } of bands) {
        expect(String(amount)).toBe(words);
        expect(amount).toBeLessThanOrEqual(scale!.max);
      }
});

it('marks what a CQRS client sees only after a stale read', () => {
  const seen = cqrs.cases.map(({ system, script }) => {
    const { trace } = runScenario(
      system,
      parseScenario(['latency 10ms', ...script, 'until 400ms'].join('\n'), system),
    );
    const frame = buildDiagramFrame(cqrs, snapshotAt(indexTrace(trace), 400, trace.events.length));
    return layOutFrame(frame, 'wide').boxes[0]!.status?.text;
  });
  expect(seen).toEqual(['sees Bonn', '✗ sees Berlin', 'sees Bonn']);
});

it('draws a Raft server as a follower only once it has joined', () => {
  const { trace } = runRegisteredScenario(
    'system hunt-dry-dock\nfire election of n1\nat 100ms client a1 sends add n4 to n1\nuntil 400ms',
  );
  expect(buildSequence(trace, raftDescription).rows.at(-1)!.after.slice(-2)).toMatchObject([
    { role: 'follower' },
    { role: undefined, roleName: 'Not a member' },
  ]);
});
