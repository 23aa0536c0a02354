import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { catchUp, initialProjection, type ProjectionState, type Projection } from './projection.ts';
import { paidIn, paidOut, asRecordedEvents, type TillEvent } from './till.fixture.ts';

/** Adds up the payments, and lists the positions of the events that it has processed. */
interface Takings {
  readonly cents: number;
  readonly seen: readonly number[];
}
const takings: Projection<Takings, TillEvent> = {
  initialView: () => ({ cents: 0, seen: [] }),
  project: ({ cents, seen }, { event, position }) => ({
    cents: event.type === 'PaidIn' ? cents + event.data.cents : cents,
    seen: [...seen, position],
  }),
};
const log = asRecordedEvents([paidIn(500), paidOut(200), paidIn(30), paidIn(4), paidOut(1)]);

describe('a view', () => {
  it('processes the events in order, and remembers its position', () => {
    expect(catchUp(takings, initialProjection(takings), log)).toEqual({
      view: { cents: 534, seen: [1, 2, 3, 4, 5] },
      checkpoint: 5,
    });
  });

  it('skips events that it has already processed', () => {
    const projected = catchUp(takings, initialProjection(takings), log.slice(0, 3));
    expect(catchUp(takings, projected, log)).toEqual(catchUp(takings, initialProjection(takings), log));
  });

  it('does not change when no events arrive', () => {
    const start = initialProjection(takings);
    expect(catchUp(takings, start, [])).toEqual(start);
  });

  it('stops at a gap', () => {
    expect(catchUp(takings, initialProjection(takings), [log[0]!, log[1]!, log[3]!, log[4]!])).toEqual({
      view: { cents: 500, seen: [1, 2] },
      checkpoint: 2,
    });
  });

  it('is the same however the log is split, repeated and reordered, if missing events are read again', () => {
    const place = fc.nat({ max: log.length });
    const delivery = fc.tuple(place, place).map(([a, b]) => log.slice(Math.min(a, b), Math.max(a, b)));
    const whole = catchUp(takings, initialProjection(takings), log);
    fc.assert(
      fc.property(fc.array(delivery, { maxLength: 12 }), (deliveries) => {
        let projected: ProjectionState<Takings> = initialProjection(takings);
        for (const events of [...deliveries, log]) {
          projected = catchUp(takings, projected, events);
          expect(projected.view.seen).toEqual(
            log.slice(0, projected.checkpoint).map((each) => each.position),
          );
          if (events.some(({ position }) => position > projected.checkpoint))
            projected = catchUp(takings, projected, log.slice(projected.checkpoint));
        }
        expect(projected).toEqual(whole);
      }),
    );
  });
});
