import type { StatefulTest } from '#suite';
import type * as Answer from './solution.ts';

/** A step may deliver messages and request missing ones in either order. */
const seen = ({ receiver, effects }: Answer.Step) => ({
  delivered: effects.flatMap((effect) => (effect.kind === 'deliver' ? [effect.message] : [])),
  'asked for': effects.flatMap((effect) => (effect.kind === 'ask' ? [`${effect.from} to ${effect.to}`] : [])),
  receiver,
});

const messageOf = (sequence: number): Answer.Message => ({ sequence, command: `command ${sequence}` });

export const play: StatefulTest<typeof Answer> = {
  observables: { onMessage: seen, onHeartbeat: seen, onTimer: seen },
  turns: 80,
  begin({ joinAt, onMessage, onHeartbeat, onTimer }, draw) {
    // Some runs start with about 200 buffered messages: some wait only for number 1, and others each follow a
    // gap.
    const waiting = Array.from({ length: 299 }, (_, at) => at + 2)
      .filter((number) => number <= 120 || number % 2 === 0)
      .map(messageOf);
    let receiver = draw.pick([joinAt(0), joinAt(5_000_000_000), { next: 1, highest: 300, waiting }]);
    return (draw) => {
      const { next, highest } = receiver;
      const numbers = {
        next,
        early: highest + draw.pick([1, 1, 2, 30]),
        late: next + draw.integer(highest - next + 2),
        again: Math.max(1, next - 1 - draw.integer(5)),
      };
      const kind = draw.kind(['next', 'early', 'late', 'again', 'heartbeat', 'timer']);
      if (kind === 'timer') ({ receiver } = onTimer(receiver));
      else if (kind === 'heartbeat')
        ({ receiver } = onHeartbeat(receiver, Math.max(0, draw.near(highest, next))));
      else ({ receiver } = onMessage(receiver, messageOf(numbers[kind])));
    };
  },
};
