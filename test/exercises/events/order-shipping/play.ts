import type { Disk, Input } from '#course/sim';
import type { StatefulTest } from '#suite';
import type * as Answer from './solution.ts';

type Message = Answer.Heard | Answer.Said;

/**
 * Keeps only the fields that matter in the order's stage. A settled order may still have its old attempt
 * count.
 */
const known = (progress: Answer.Progress) => ({
  stage: progress.stage,
  ...(progress.stage === 'address' && { user: progress.user }),
  ...(progress.stage !== 'settled' && { tries: progress.tries }),
});

/**
 * Normalizes a step. Its effects may be in any order that's safe if the process crashes between two of them.
 */
function seen({ state, effects }: ReturnType<typeof Answer.shipping.step>) {
  const only = <Kind extends string>(kind: Kind) =>
    effects.filter((effect): effect is Extract<typeof effect, { kind: Kind }> => effect.kind === kind);
  const told = effects.findIndex((effect) => effect.kind === 'send' && effect.to === 'bus');
  return {
    state: Object.fromEntries(Object.entries(state).map(([order, progress]) => [order, known(progress)])),
    written: only('append').map(({ key, record }) => ({ key, record })),
    'written after the bus was told':
      told < 0 ? 0 : effects.slice(told).filter(({ kind }) => kind === 'append').length,
    sent: Object.fromEntries(
      only('send').map(({ to, message }) => [
        `${message.kind} ${'order' in message ? message.order : message.id}`,
        { to, message },
      ]),
    ),
    'waits, in ms': Object.fromEntries(only('setTimer').map(({ timer, after }) => [timer, after])),
  };
}

/**
 * The responses of the `orders` and `users` services. Some orders don't exist, and some users are deleted.
 */
function answerTo(message: Answer.Said, isCancelled: (order: number) => boolean): Answer.Heard | undefined {
  if (message.kind === 'acknowledge') return undefined;
  if (message.kind === 'publish') return { kind: 'kept', id: message.id };
  const { order } = message;
  if (message.kind === 'ask-user')
    return { kind: 'user', order, found: order % 9 === 7 ? null : { address: `${order} Elm Street` } };
  const status = isCancelled(order) ? 'cancelled' : 'paid';
  return { kind: 'order', order, found: order % 9 === 8 ? null : { status, user: `u${order}` } };
}

/**
 * Generates hundreds of orders and some cancellations, with delayed and duplicated responses and random
 * crashes.
 */
export const play: StatefulTest<typeof Answer> = {
  observables: { 'shipping.step': seen },
  begin({ shipping }, draw) {
    const orders = draw.pick([5, 300]);
    const cancelled = new Set<number>();
    const timers = new Set<string>();
    const answers: Answer.Heard[] = [];
    let disk: Disk = {};
    let state: Answer.State = {};
    const take = (input: Input<Message>, upTo?: number) => {
      const step = shipping.step(state, input);
      ({ state } = step);
      for (const effect of step.effects.slice(0, upTo)) {
        if (effect.kind === 'setTimer') timers.add(effect.timer);
        if (effect.kind === 'cancelTimer') timers.delete(effect.timer);
        if (effect.kind === 'append')
          disk = { ...disk, [effect.key]: [...((disk[effect.key] as unknown[]) ?? []), effect.record] };
        const answer =
          effect.kind === 'send' && answerTo(effect.message as Answer.Said, (order) => cancelled.has(order));
        if (answer) answers.push(answer);
      }
    };
    return (draw) => {
      const type = draw.kind(['OrderPaid', 'OrderCancelled', 'OrderPlaced', 'an answer', 'no answer']);
      const order = draw.integer(orders);
      const upTo = draw.chance(0.05) ? draw.integer(4) : undefined;
      if (type === 'OrderCancelled') cancelled.add(order);
      if (type === 'no answer') {
        const timer = draw.pick([...timers, '']);
        if (timers.delete(timer)) take({ kind: 'timer', clock: 0, timer }, upTo);
      } else if (type === 'an answer') {
        const message = draw.chance(0.7) ? answers.at(-1) : answers[draw.integer(answers.length + 1)];
        const from = { event: 'bus', kept: 'bus', order: 'orders', user: 'users' };
        if (message) take({ kind: 'message', clock: 0, from: from[message.kind], message }, upTo);
      } else {
        const message = { kind: 'event', id: `${type}-${order}`, event: { type, data: { order } } } as const;
        take({ kind: 'message', clock: 0, from: 'bus', message }, upTo);
      }
      if (upTo === undefined) return;
      timers.clear();
      take({ kind: 'start', clock: 0, disk });
    };
  },
};
