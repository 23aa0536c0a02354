import { describe, expect, it } from 'vitest';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { readText } from '../../lib/node/read-text.ts';
import { runRegisteredScenario } from '../../systems/registry.ts';
import { indexTrace } from '../trace-index.ts';
import { buildTimelineModel } from './view-model.ts';

const modelOf = (path: string) =>
  buildTimelineModel(
    indexTrace(runRegisteredScenario(readText(`${repoRoot}/src/systems/${path}.scenario`)).trace),
  );

describe('election timer intervals', () => {
  it.each([
    'raft/scenarios/leader-crash',
    'aeron/scenarios/election-states',
    'ordering/scenarios/leader-dies',
  ])(
    'in %s expire when a node becomes a candidate, and have the color of the leader that reset them',
    (path) => {
      const { timerIntervals, statusIntervals, indexedTrace } = modelOf(path);
      const expired = timerIntervals.filter(({ hue, until, due }) => hue !== undefined && until.time >= due);
      expect(expired.length).toBeGreaterThan(0);
      for (const { node, until, hue } of expired) {
        expect(hue).toMatch(/^term \d+$/);
        const next = statusIntervals.find(
          (interval) => interval.node === node && indexedTrace.steps[interval.from]?.at === until.time,
        );
        expect(next?.head.role).toBe('stands');
      }
    },
  );

  it.each(['ordering/scenarios/two-sequencers', 'shop/scenarios/thin-event'])(
    'are absent in %s, which has no elections',
    (path) => expect(modelOf(path).timerIntervals).toEqual([]),
  );
});
