import { blindRules } from './guessing-baselines.ts';
import { exerciseOf, mistakeOf, type Card } from './card.ts';

/** A card, and which blind rules take it for wrong. */
interface Judged {
  readonly card: Card;
  readonly isWrong: boolean;
  readonly suspected: readonly boolean[];
}

/**
 * Chooses as many wrong changes as right ones, and about as many from each exercise as from any other. Among the cards of an
 * exercise, the next one is the one after which the blind rules know least.
 *
 * @param before the ids of the last edition. Learners know these cards, so they stay
 */
export function choose(cards: readonly Card[], count: number, before: readonly string[]): readonly Card[] {
  const chosen = new Set<Card>();
  /** Who has seen a mistake knows its repair, too. */
  const names = new Set<string>();
  /** Of the wrong and of the right cards that are chosen: how many each rule suspects, and how many there are. */
  const sums = { true: tally(), false: tally() };
  /** The wrong cards of an exercise are a pile, and so are the right ones. */
  const piles = new Map<string, Judged[]>();
  for (const card of cards) {
    const isWrong = card.breaks !== undefined;
    const name = `${exerciseOf(card.id)} ${isWrong}`;
    const judged = { card, isWrong, suspected: blindRules.map(({ suspects }) => suspects(card)) };
    piles.set(name, [...(piles.get(name) ?? []), judged]);
  }

  let repairs = 0;
  const taken = (pile: readonly Judged[]) => pile.filter(({ card }) => chosen.has(card)).length;

  /** How much the best blind rule would know with this card, and a little for one that is long. Half of the right ones are repairs. */
  function cost({ card, isWrong, suspected }: Judged): number {
    const share = (kind: boolean, nth: number) => {
      const { all, suspects } = sums[`${kind}`];
      const more = kind === isWrong ? 1 : 0;
      return (suspects[nth]! + (more && suspected[nth] ? 1 : 0)) / Math.max(1, all + more);
    };
    const known = blindRules.map((_, nth) => Math.abs(share(true, nth) - share(false, nth)));
    const isOneTooMany = !isWrong && isRepair(card) === repairs > sums.false.all / 2;
    return Math.max(...known) + (isOneTooMany ? 0.1 : 0) + card.lines.length / 1000;
  }

  function take({ card, isWrong, suspected }: Judged): void {
    chosen.add(card);
    names.add(mistakeOf(card.id));
    if (isRepair(card)) repairs++;
    const sum = sums[`${isWrong}`];
    sum.all++;
    suspected.forEach((is, nth) => (sum.suspects[nth]! += is ? 1 : 0));
  }

  for (const judged of [...piles.values()].flat()) if (before.includes(judged.card.id)) take(judged);
  for (let size = -1; size < chosen.size && chosen.size < count;) {
    size = chosen.size;
    // The exercise with the fewest cards comes first.
    const shortest = [...piles.values()].toSorted((one, other) => taken(one) - taken(other));
    for (const pile of shortest) {
      const free = pile.filter(({ card }) => !names.has(mistakeOf(card.id)));
      if (sums[`${pile[0]!.isWrong}`].all >= count / 2 || free.length === 0) continue;
      if (taken(pile) > taken(shortest[0]!) + 3) continue;
      take(free.reduce((best, each) => (cost(each) < cost(best) ? each : best)));
    }
  }
  return cards.filter((card) => chosen.has(card));
}

const tally = () => ({ all: 0, suspects: blindRules.map(() => 0) });

const isRepair = ({ id }: Card) => id.endsWith('/repaired');
