import { describe, expect, it } from 'vitest';
import { runShop } from '../../systems/shop/run.ts';
import { architectureNamed } from '../../systems/shop/shops.ts';
import { askedBy } from './client-requests.ts';
import { switchesOf } from './comparison-state.ts';

const { trace, story } = runShop(architectureNamed('notification')!, { faults: switchesOf(['orders-down']) });
const before = (time: number) =>
  askedBy(
    trace,
    trace.events.findLastIndex(({ at }) => at <= time),
  );

describe('the requests and their answers', () => {
  it('are complete at the end', () => {
    expect(askedBy(trace, null).map(({ request }) => request)).toEqual(story.map(({ request }) => request));
  });

  it('show a request as open until its answer arrives', () => {
    expect(before(451).at(-1)).toMatchObject({ client: 'bob', at: 450, heard: null });
    expect(before(480).at(-1)).toMatchObject({ client: 'bob', heard: { reply: { kind: 'done' } } });
  });

  it('count how often a client asked', () => {
    const again = askedBy(trace, null).filter(({ times }) => times > 1);
    expect(again.length).toBeGreaterThan(0);
    for (const { to } of again) expect(to).toBe('orders');
  });

  it('include the reason for a refusal', () => {
    const refused = askedBy(trace, null).find(({ client }) => client === 'zoe');
    expect(refused?.heard?.reply).toEqual({ kind: 'refused', sentence: 'There is no user zoe.' });
  });
});
