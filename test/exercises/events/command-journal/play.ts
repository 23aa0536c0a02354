import type { StatefulTest } from '#suite';
import type * as Answer from './solution.ts';

/**
 * Normalizes a step. Its effects may be in any order that's safe if the process crashes between two of them.
 */
function seen({ shop: { book, ...shop }, effects }: Answer.Step) {
  const only = <Kind extends Answer.Effect['kind']>(kind: Kind) =>
    effects.filter((effect): effect is Extract<Answer.Effect, { kind: Kind }> => effect.kind === kind);
  const comesFirst = (one: Answer.Effect, other: Answer.Effect) =>
    effects.indexOf(one) < effects.indexOf(other);
  const charges = only('charge');
  const positionOf = ({ id }: { readonly id: string }) => Number(id.split('.')[0]);
  const marksOf = (charge: Answer.Effect & { readonly id: string }) =>
    only('mark').filter(({ position }) => position >= positionOf(charge));
  return {
    shop: { ...shop, 'rules in the book': book.length },
    appended: only('append').map(({ entry }) => entry),
    charges: [...charges].sort((one, other) => (one.id < other.id ? -1 : 1)),
    answers: only('answer'),
    'the entry comes before charges and answers': only('append').every((entry) =>
      [...charges, ...only('answer')].every((effect) => comesFirst(entry, effect)),
    ),
    'a mark comes after the charges, and none before': charges.every(
      (charge) => marksOf(charge).length > 0 && marksOf(charge).every((mark) => comesFirst(charge, mark)),
    ),
    'no mark is higher than the last position': only('mark').every(({ position }) => position <= shop.last),
  };
}

/** One year's business rules. Years differ in their prices, external queries and rejections. */
const rulesOf = (year: number): Answer.Rules => ({
  question: (orders, { kind, order }) => (kind === 'pay-order' || orders[order] ? null : `tax in ${year}`),
  execute(orders, command, answer) {
    const { order } = command;
    const old = orders[order];
    if (command.kind === 'place-order') {
      if (old?.paid || command.cents % 5 === year % 5)
        return { kind: 'refused', sentence: `Not in ${year}.` };
      const total = command.cents + year + (answer ?? 50);
      return { kind: 'done', orders: { ...orders, [order]: { total, paid: false } }, charges: [] };
    }
    if (!old || old.paid) return { kind: 'refused', sentence: `Order ${order} is not due.` };
    const charges = [old.total, year].map((cents): Answer.Charge => ({ kind: 'charge', order, cents }));
    return { kind: 'done', orders: { ...orders, [order]: { ...old, paid: true } }, charges };
  },
});

/** Generates new and retried commands, and crashes the process between any two effects. */
export const play: StatefulTest<typeof Answer> = {
  hasPureCallbacks: true,
  observables: { receive: seen, start: seen },
  begin({ receive, start }) {
    let book = [rulesOf(1)];
    let kept: Answer.Kept = { journal: [], marked: 0 };
    let { shop } = start(book, kept, () => 0);
    const sent: (readonly [id: string, command: Answer.Command])[] = [];
    return (draw) => {
      const rate = draw.integer(3);
      const outside = () => rate;
      const kind = draw.kind(['places an order', 'pays', 'sends again']);
      const order = draw.integer(100);
      if (kind !== 'sends again' || sent.length === 0) {
        const place = { kind: 'place-order', order, cents: draw.integer(90), country: 'DE' } as const;
        sent.push([`c${sent.length}`, kind === 'pays' ? { kind: 'pay-order', order } : place]);
      }
      const [id, command] = kind === 'sends again' ? draw.pick(sent) : sent.at(-1)!;
      const ends = draw.chance(0.04);
      const step = receive(shop, id, command, outside);
      ({ shop } = step);
      const write = (effects: readonly Answer.Effect[]) => {
        for (const effect of effects) {
          if (effect.kind === 'append') kept = { ...kept, journal: [...kept.journal, effect.entry] };
          if (effect.kind === 'mark') kept = { ...kept, marked: effect.position };
        }
      };
      write(ends ? step.effects.slice(0, draw.integer(step.effects.length + 1)) : step.effects);
      if (!ends) return;
      if (draw.chance(0.5)) book = [...book, rulesOf(book.length + 1)];
      // An older release may have saved its mark less often.
      const marked = draw.pick([kept.marked, draw.integer(kept.marked + 1)]);
      const started = start(book, { ...kept, marked }, outside);
      ({ shop } = started);
      write(started.effects);
    };
  },
};
