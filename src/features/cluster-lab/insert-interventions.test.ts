import { describe, expect, it } from 'vitest';
import { printScript, type Intervention, type Recording, type Scenario } from '../../sim/index.ts';
import { startOfRun, playheadAfterEvents, playheadAt, type Playhead } from '../../figures/playhead.ts';
import { roundUpToStep } from './step-boundaries.ts';
import {
  insertInterventions,
  forkScenarioWithInterventions,
  withoutEventNumbers,
} from './insert-interventions.ts';
import { simulateTestScenario, parseTestScenario } from './testing.ts';

const text = `seed 3
  latency 5ms to 15ms
  at 40ms client A sends x to n1
  at 120ms crash n3 after persist
  at 200ms pause n2
  at 260ms resume n2
  at 400ms client A sends y to n1`;
const scenario = parseTestScenario(text);
const recording = simulateTestScenario(scenario);
const crash: readonly Intervention[] = [{ kind: 'crash', node: 'n1' }];

/** Every event up to the moment is unchanged, and the action follows. */
function expectDoneAt(before: Recording, moment: Playhead, after: Recording): void {
  expect(after.trace.events.slice(0, moment.event)).toEqual(before.trace.events.slice(0, moment.event));
  expect(after.trace.events[moment.event]).toMatchObject({ kind: 'crash', node: 'n1' });
  expect(after.trace.events[moment.event]!.at).toBe(Math.floor(moment.time));
}

const lines = ({ script }: Scenario) => printScript(script);

describe('a manual action', () => {
  it('leaves all earlier events unchanged, at any moment of the run', () => {
    for (let at = 1; at < 600; at += 7) {
      const playhead = playheadAt(recording, at + (at % 3) / 4);
      for (const scenarioAfter of [
        forkScenarioWithInterventions({ scenario, recording, playhead }, crash),
        insertInterventions({ scenario, recording, playhead }, crash),
      ])
        expectDoneAt(recording, playhead, simulateTestScenario(scenarioAfter));
    }
  });

  it('leaves all earlier events unchanged at every single step', () => {
    let playhead = startOfRun;
    for (let step = 0; step < 90; step++) {
      playhead = roundUpToStep(recording, playheadAfterEvents(recording, playhead.event + 1));
      if (playhead.time === 0) continue;
      expectDoneAt(
        recording,
        playhead,
        simulateTestScenario(forkScenarioWithInterventions({ scenario, recording, playhead }, crash)),
      );
    }
  });

  it('replaces the planned lines of the script if it forks the run', () => {
    const playhead = playheadAt(recording, 230);
    const { script } = forkScenarioWithInterventions({ scenario, recording, playhead }, crash);
    expect(script.slice(0, -1).map(({ at }) => at)).toEqual([0, 40, 120, 200]);
    expect(script.at(-1)).toMatchObject({ at: 230, intervention: crash[0] });
  });

  it('keeps the planned lines at the latest moment that the reader has seen', () => {
    const playhead = playheadAt(recording, 230);
    const done = lines(insertInterventions({ scenario, recording, playhead }, crash));
    expect(done.slice(-2)).toEqual(['at 260ms resume n2', 'at 400ms client A sends y to n1']);
    expect(done.at(-3)).toMatch(/^at 230ms after event \d+ crash n1$/);
  });

  it('can come twice between the same two events, in order', () => {
    const playhead = playheadAt(recording, 230);
    const first = insertInterventions({ scenario, recording, playhead }, crash);
    const then = simulateTestScenario(first);
    const second = insertInterventions(
      { scenario: first, recording: then, playhead: { ...playhead, event: playhead.event + 1 } },
      [{ kind: 'restart', node: 'n1' }],
    );
    const kinds = simulateTestScenario(second).trace.events.slice(playhead.event, playhead.event + 2);
    expect(kinds.map(({ kind }) => kind)).toEqual(['crash', 'start']);
  });

  it('is removed when the reader goes back before it and does something else', () => {
    const playhead = playheadAt(recording, 230);
    const first = insertInterventions({ scenario, recording, playhead }, crash);
    const other: Intervention = { kind: 'stop', node: 'n3' };
    const second = forkScenarioWithInterventions(
      { scenario: first, recording: simulateTestScenario(first), playhead },
      [other],
    );
    expect(lines(second).filter((line) => /crash n1/.test(line))).toEqual([]);
    expect(second.script.at(-1)!.intervention).toEqual(other);
  });

  it('keeps its time when the seed or the rules change', () => {
    const playhead = playheadAt(recording, 230);
    const script = withoutEventNumbers(insertInterventions({ scenario, recording, playhead }, crash).script);
    expect(script.every((line) => line.event === undefined)).toBe(true);
    expect(script.map(({ at }) => at)).toEqual([0, 40, 120, 200, 230, 260, 400]);
  });
});
