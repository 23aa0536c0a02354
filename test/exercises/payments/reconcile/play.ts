import type { StatefulTest } from '#suite';
import type * as Answer from './solution.ts';

/** Ignores the order of payments and reports, and the wait count of a payment that's no longer pending. */
const seen = ({ books, reports }: Answer.Step) => ({
  'last file': books.lastFile,
  payments: Object.fromEntries(
    books.payments.map(({ id, cents, state, missedBy }) => [
      id,
      state === 'waiting' ? { cents, state, missedBy } : { cents, state },
    ]),
  ),
  reports: reports.map(({ id, why }) => `${id}: ${why}`).sort(),
});

/**
 * Each turn is a payment or a daily file. Files may be duplicated or early, and lines late, wrong or
 * duplicated.
 */
export const play: StatefulTest<typeof Answer> = {
  observables: { onLine: seen, onFile: seen },
  turns: 100,
  begin({ onFile }, draw) {
    const patience = draw.pick([1, 2, 5]);
    const size = draw.pick([0, 150]);
    const old = Array.from({ length: size }, (_, nth): Answer.Payment => ({
      id: `old ${nth}`,
      cents: 2000,
      state: 'matched',
      missedBy: 0,
    }));
    let books: Answer.Books = { lastFile: 0, payments: old };
    let count = 0;
    const due: Answer.Line[] = [];
    return (draw) => {
      if (draw.kind(['payment', 'file']) === 'payment') {
        const line = { id: `p${++count}`, cents: draw.pick([2000, 2000, 5000]) };
        due.push(line);
        const payment = { ...line, state: 'waiting', missedBy: 0 } as const;
        books = { ...books, payments: [...books.payments, payment] };
        return;
      }
      const lines = due.splice(0, draw.integer(due.length + 1));
      if (lines.length > 0 && draw.chance(0.2)) lines.push(draw.pick(lines));
      if (lines.length > 0 && draw.chance(0.2)) lines[0] = { ...lines[0]!, cents: lines[0]!.cents - 1 };
      if (draw.chance(0.1)) lines.push({ id: `x${count}`, cents: 2000 });
      const number = books.lastFile + draw.pick([1, 1, 1, 1, 0, 2]);
      ({ books } = onFile(books, { number, lines }, patience));
    };
  },
};
