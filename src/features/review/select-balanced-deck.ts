import { guessingRules } from './guessing-baselines.ts';
import { exerciseIdOfCard, bugIdOf, type ReviewCard } from './card.ts';

/** A card, and which guessing rules consider it buggy. */
interface ScoredCard {
  readonly card: ReviewCard;
  readonly isWrong: boolean;
  readonly suspected: readonly boolean[];
}

/**
 * Greedily selects a balanced set of cards: as many buggy as correct, and a similar number per exercise.
 * Within an exercise, it prefers cards that the guessing baselines get wrong, so that guessing doesn't pay.
 *
 * @param before the IDs of the previously selected cards, which stay because learners have results for them
 */
export function selectBalancedDeck(
  cards: readonly ReviewCard[],
  count: number,
  before: readonly string[],
): readonly ReviewCard[] {
  const chosen = new Set<ReviewCard>();
  /** A bug and its fix give each other away, so only one of them is selected. */
  const names = new Set<string>();
  /** For the selected buggy and correct cards: how many there are, and how many each rule flags. */
  const sums = { true: tally(), false: tally() };
  /** One pile per exercise and kind (buggy or correct). */
  const groups = new Map<string, ScoredCard[]>();
  for (const card of cards) {
    const isWrong = card.violation !== undefined;
    const name = `${exerciseIdOfCard(card.id)} ${isWrong}`;
    const scored = { card, isWrong, suspected: guessingRules.map(({ suspects }) => suspects(card)) };
    groups.set(name, [...(groups.get(name) ?? []), scored]);
  }

  let repairs = 0;
  const countChosen = (group: readonly ScoredCard[]) => group.filter(({ card }) => chosen.has(card)).length;

  /**
   * The best guessing rule's advantage with this card added, plus penalties for length and for an uneven
   * share of fixes among the correct cards.
   */
  function cost({ card, isWrong, suspected }: ScoredCard): number {
    const share = (kind: boolean, index: number) => {
      const { all, suspects } = sums[`${kind}`];
      const more = kind === isWrong ? 1 : 0;
      return (suspects[index]! + (more && suspected[index] ? 1 : 0)) / Math.max(1, all + more);
    };
    const advantages = guessingRules.map((_, index) => Math.abs(share(true, index) - share(false, index)));
    const addsImbalance = !isWrong && isRepair(card) === repairs > sums.false.all / 2;
    return Math.max(...advantages) + (addsImbalance ? 0.1 : 0) + card.lines.length / 1000;
  }

  function take({ card, isWrong, suspected }: ScoredCard): void {
    chosen.add(card);
    names.add(bugIdOf(card.id));
    if (isRepair(card)) repairs++;
    const sum = sums[`${isWrong}`];
    sum.all++;
    suspected.forEach((is, index) => (sum.suspects[index]! += is ? 1 : 0));
  }

  for (const scored of [...groups.values()].flat()) if (before.includes(scored.card.id)) take(scored);
  for (let size = -1; size < chosen.size && chosen.size < count;) {
    size = chosen.size;
    // The exercise with the fewest cards comes first.
    const shortest = [...groups.values()].toSorted((one, other) => countChosen(one) - countChosen(other));
    for (const group of shortest) {
      const free = group.filter(({ card }) => !names.has(bugIdOf(card.id)));
      if (sums[`${group[0]!.isWrong}`].all >= count / 2 || free.length === 0) continue;
      if (countChosen(group) > countChosen(shortest[0]!) + 3) continue;
      take(free.reduce((best, each) => (cost(each) < cost(best) ? each : best)));
    }
  }
  return cards.filter((card) => chosen.has(card));
}

const tally = () => ({ all: 0, suspects: guessingRules.map(() => 0) });

const isRepair = ({ id }: ReviewCard) => id.endsWith('/repaired');
