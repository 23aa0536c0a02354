import { describe, expect, it } from 'vitest';
import { momentAt } from '../../figures/playhead.ts';
import { indexTrace } from '../../figures/trace-index.ts';
import { findDivergence } from './compare.ts';
import { branch } from './script.ts';
import { record, scenarioOf } from './testing.ts';

const scenario = scenarioOf('seed 3\nat 40ms client A sends x to n1');
const recording = record(scenario);
const frames = indexTrace(recording.trace);

describe('two futures', () => {
  it('differ from the event at which one of them was changed', () => {
    const moment = momentAt(recording, 100);
    const other = record(branch({ scenario, recording, moment }, [{ kind: 'crash', node: 'n1' }]));
    const parting = findDivergence(frames, indexTrace(other.trace));
    expect(parting?.event).toBe(moment.event);
    expect(parting?.sentence).toMatch(/^Original run, 1\d\d ms: .+\. Changed run, 100 ms: n1 crashes\.$/);
    expect(findDivergence(frames, indexTrace(other.trace), moment.event)).toEqual(parting);
  });

  it('do not differ if they are the same as far as they are known', () => {
    expect(findDivergence(frames, indexTrace(record(scenario, 900).trace))).toBeNull();
  });

  it('do not differ after more events than they have, whatever a link says', () => {
    expect(findDivergence(frames, frames, 1e15)).toBeNull();
  });
});
