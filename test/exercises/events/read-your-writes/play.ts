import type { StatefulTest } from '#suite';
import type * as Answer from './solution.ts';

/**
 * Only the order of `answer` replies is compared: simultaneous ones must follow the order of their queries.
 */
const seen = ({ gate, replies }: Answer.Step) => ({
  // A stream at version 0 may be omitted.
  gate: {
    ...gate,
    versions: Object.fromEntries(Object.entries(gate.versions).filter(([, version]) => version > 0)),
  },
  answers: replies.filter(({ kind }) => kind === 'answer'),
  'not yet': replies
    .filter(({ kind }) => kind === 'not-yet')
    .sort((one, other) => (one.id < other.id ? -1 : 1)),
});

/** Many clients write and immediately read their writes, while the view lags. */
export const play: StatefulTest<typeof Answer> = {
  turns: 400,
  observables: { ask: seen, advanced: seen, tick: seen },
  begin({ ask, advanced, tick, wakeAt, newGate }, draw) {
    // A realistic timestamp, which needs more than 32 bits.
    let { gate } = tick(newGate, 1_767_614_400_000);
    const streams = draw.pick([3, 300]);
    const written = new Map<string, number>();
    const asked: Answer.Query[] = [];
    return (draw) => {
      const stream = `order-${draw.integer(streams)}`;
      const newest = written.get(stream) ?? 0;
      const kind = draw.kind(['asks', 'asks again', 'the view advances', 'time passes', 'wakes up']);
      const wakes = kind === 'wakes up' ? wakeAt(gate) : null;
      if (kind === 'asks') {
        const version = newest + draw.pick([0, 1, 1, 8]);
        written.set(stream, version);
        const patience = draw.pick([0, 1, 500, 1999, 2000, 2001, Infinity]);
        asked.push({ id: `q${asked.length}`, stream, version, patience });
        ({ gate } = ask(gate, asked.at(-1)!));
      } else if (kind === 'asks again' && gate.waiting.length > 0) {
        const { id } = draw.pick(gate.waiting);
        ({ gate } = ask(
          gate,
          asked.find((each) => each.id === id)!,
        ));
      } else if (kind === 'the view advances') {
        const next = draw.pick([newest, Math.max(0, draw.near(gate.versions[stream] ?? 0))]);
        ({ gate } = advanced(gate, stream, Math.min(newest, next)));
      } else ({ gate } = tick(gate, wakes ?? gate.now + draw.pick([-1, 0, 1, 10, 600])));
    };
  },
};
