import { findCounterexample } from '../sim/model-check/bfs.ts';
import type { ModelAction } from '../sim/model-check/global-state.ts';
import { createStateSpace, type StateSpace } from '../sim/model-check/state-space.ts';
import { indexPaths } from '../sim/model-check/count-paths.ts';
import { bounds } from './payment-puzzle.ts';
import { euros, payments, type AtBank, type Condition, type Message, type Payment } from './payment.ts';

export interface Judged {
  /** For each game within the bounds, 1 if it goes wrong under the condition. */
  readonly field: Uint8Array;
  /** A game that goes wrong: the reader's own if it still does, or else the shortest. */
  readonly game?: Game;
}

export interface Game {
  readonly is: 'own' | 'shortest' | 'third payment';
  readonly moves: readonly ModelAction<Message>[];
  /** Ben was paid twice, or never. */
  readonly broken: string;
  /** The payment with which the bank made its mistake, and the numbers that it remembered then. */
  readonly asked: { readonly payment: Payment; readonly paid: readonly number[] };
  /** Each move, and what Ben got by it. */
  readonly story: readonly { readonly move: string; readonly result?: string }[];
}

/** Tries every game against a condition. @throws Error if the condition does, in a case that a game reaches */
export function judge(condition: Condition, own: readonly ModelAction<Message>[]): Judged {
  const space = createStateSpace(payments(condition, bounds));
  const field = indexPaths(space).field();
  const still = space.broken(own.reduce((at, move) => space.after(at, move), space.start));
  if (still === 'twice') return { field, game: tell(space, { is: 'own', moves: own, broken: still }) };
  const { way } = findCounterexample(space);
  if (way) return { field, game: tell(space, { is: 'shortest', ...way }) };
  // Two payments cannot tell a list of all numbers from the first two of them.
  const larger = createStateSpace(payments(condition, { ...bounds, months: 3 }));
  const third = findCounterexample(larger).way;
  return third ? { field, game: tell(larger, { is: 'third payment', ...third }) } : { field };
}

type Bank = StateSpace<AtBank, ModelAction<Message>>;

function tell(space: Bank, game: Pick<Game, 'is' | 'moves' | 'broken'>): Game {
  let at = space.start;
  let asked: Game['asked'] = { payment: { id: 0, euros }, paid: [] };
  const story = game.moves.map((move, nth) => {
    const { state: before } = at.nodes.bank;
    at = space.after(at, move);
    if (move.kind !== 'deliver' || move.packet.message.kind !== 'pay') return { move: wordsOf(move) };
    const { id } = move.packet.message;
    asked = { payment: { id, euros }, paid: before.paid };
    const isPaid = at.nodes.bank.state.books.length > before.books.length;
    const isLast = nth === game.moves.length - 1;
    const end = isLast ? (isPaid ? ', again' : ', but the bank confirms the payment') : '';
    return { move: wordsOf(move), result: `Ben gets ${isPaid ? `€${euros}` : 'nothing'}${end}` };
  });
  return { ...game, asked, story };
}

const verbs = { deliver: 'Deliver', lose: 'Lose', copy: 'Copy' } as const;

function wordsOf(move: ModelAction<Message>): string {
  if (move.kind === 'crash' || move.kind === 'timeout') return 'Crash the bank';
  const { kind, id } = move.packet.message;
  return `${verbs[move.kind]} “${kind === 'pay' ? 'Pay' : 'Done'} ID ${id}”`;
}
