import { describe, expect, it } from 'vitest';
import { playheadAt } from '../../figures/playhead.ts';
import { indexTrace } from '../../figures/trace-index.ts';
import { findDivergence } from './run-divergence.ts';
import { forkScenarioWithInterventions } from './insert-interventions.ts';
import { simulateTestScenario, parseTestScenario } from './testing.ts';

const scenario = parseTestScenario('seed 3\nat 40ms client A sends x to n1');
const recording = simulateTestScenario(scenario);
const frames = indexTrace(recording.trace);

describe('two branches', () => {
  it('differ from the event at which one of them was changed', () => {
    const playhead = playheadAt(recording, 100);
    const other = simulateTestScenario(
      forkScenarioWithInterventions({ scenario, recording, playhead }, [{ kind: 'crash', node: 'n1' }]),
    );
    const divergence = findDivergence(frames, indexTrace(other.trace));
    expect(divergence?.event).toBe(playhead.event);
    expect(divergence?.description).toMatch(
      /^Original run, 1\d\d ms: .+\. Changed run, 100 ms: n1 crashes\.$/,
    );
    expect(findDivergence(frames, indexTrace(other.trace), playhead.event)).toEqual(divergence);
  });

  it('do not differ if they are the same as far as they are known', () => {
    expect(findDivergence(frames, indexTrace(simulateTestScenario(scenario, 900).trace))).toBeNull();
  });

  it('do not differ after more events than they have, whatever a link says', () => {
    expect(findDivergence(frames, frames, 1e15)).toBeNull();
  });
});
