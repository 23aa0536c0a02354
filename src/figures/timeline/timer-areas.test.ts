import { describe, expect, it } from 'vitest';
import { root } from '../../lib/node/repo-root.ts';
import { readText } from '../../lib/node/read-text.ts';
import { runText } from '../../systems/registry.ts';
import { indexTrace } from '../trace-index.ts';
import { buildTimelineModel } from './view-model.ts';

const tell = (path: string) =>
  buildTimelineModel(indexTrace(runText(readText(`${root}/src/systems/${path}.scenario`)).trace));

describe('the sand in the lanes', () => {
  it.each([
    'raft/scenarios/leader-crash',
    'aeron/scenarios/election-states',
    'ordering/scenarios/leader-dies',
  ])('of %s runs out where a node wants to lead, and has the colour of the leader that turned it', (path) => {
    const { sands, spells, frames } = tell(path);
    const ranOut = sands.filter(({ hue, until, due }) => hue !== undefined && until.time >= due);
    expect(ranOut.length).toBeGreaterThan(0);
    for (const { node, until, hue } of ranOut) {
      expect(hue).toMatch(/^term \d+$/);
      const next = spells.find((spell) => spell.node === node && frames.steps[spell.from]?.at === until.time);
      expect(next?.head.role).toBe('stands');
    }
  });

  it.each(['ordering/scenarios/two-sequencers', 'shop/scenarios/thin-event'])(
    'is absent in %s, where nobody waits for a leader',
    (path) => expect(tell(path).sands).toEqual([]),
  );
});
