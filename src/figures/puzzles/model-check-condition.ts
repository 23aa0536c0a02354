import { findCounterexample } from '../../sim/model-check/bfs.ts';
import type { ModelAction } from '../../sim/model-check/global-state.ts';
import { createStateSpace, type StateSpace } from '../../sim/model-check/state-space.ts';
import { createPathCounter } from '../../sim/model-check/count-paths.ts';
import { paymentModelBounds } from './payment-puzzle.ts';
import {
  paymentAmountEuros,
  paymentModel,
  type PaymentState,
  type DuplicateCheck,
  type PaymentMessage,
  type PaymentRequest,
} from './payment-model.ts';

export interface ConditionModelCheckResult {
  /** One byte per path within the bounds: 1 if it has a violation. */
  readonly violations: Uint8Array;
  /** A counterexample: the reader's own game if it still fails, or else the shortest. */
  readonly counterexample?: PaymentCounterexample;
}

export interface PaymentCounterexample {
  readonly kind: 'own' | 'shortest' | 'third payment';
  readonly actions: readonly ModelAction<PaymentMessage>[];
  /** `twice` or `never`: how often Ben was paid. */
  readonly violation: string;
  /** The arguments for which the condition gave the wrong result. */
  readonly failingInput: { readonly payment: PaymentRequest; readonly paid: readonly number[] };
  /** A description of each move, and what Ben received. */
  readonly steps: readonly { readonly move: string; readonly result?: string }[];
}

/**
 * Model checks the reader's condition.
 *
 * @param own the reader's earlier game, which is the preferred counterexample
 * @throws Error if the condition throws in a reachable state
 */
export function modelCheckCondition(
  condition: DuplicateCheck,
  own: readonly ModelAction<PaymentMessage>[],
): ConditionModelCheckResult {
  const space = createStateSpace(paymentModel(condition, paymentModelBounds));
  const violations = createPathCounter(space).field();
  const ownViolation = space.violation(own.reduce((at, move) => space.after(at, move), space.start));
  if (ownViolation === 'twice')
    return { violations, counterexample: annotate(space, { kind: 'own', actions: own, violation: 'twice' }) };
  const { counterexample } = findCounterexample(space);
  if (counterexample)
    return { violations, counterexample: annotate(space, { kind: 'shortest', ...counterexample }) };
  // With only two payments, a check of the first two IDs is indistinguishable from a check of all of them.
  const larger = createStateSpace(paymentModel(condition, { ...paymentModelBounds, months: 3 }));
  const third = findCounterexample(larger).counterexample;
  if (!third) return { violations };
  return { violations, counterexample: annotate(larger, { kind: 'third payment', ...third }) };
}

type PaymentSpace = StateSpace<PaymentState, ModelAction<PaymentMessage>>;

function annotate(
  space: PaymentSpace,
  game: Pick<PaymentCounterexample, 'kind' | 'actions' | 'violation'>,
): PaymentCounterexample {
  let at = space.start;
  let failingInput: PaymentCounterexample['failingInput'] = {
    payment: { id: 0, euros: paymentAmountEuros },
    paid: [],
  };
  const steps = game.actions.map((move, index) => {
    const { state: before } = at.nodes.bank;
    at = space.after(at, move);
    if (move.kind !== 'deliver' || move.packet.message.kind !== 'pay') return { move: describeMove(move) };
    const { id } = move.packet.message;
    failingInput = { payment: { id, euros: paymentAmountEuros }, paid: before.paid };
    const isPaid = at.nodes.bank.state.books.length > before.books.length;
    const isLast = index === game.actions.length - 1;
    const end = isLast ? (isPaid ? ', again' : ', but the bank confirms the payment') : '';
    return {
      move: describeMove(move),
      result: `Ben gets ${isPaid ? `€${paymentAmountEuros}` : 'nothing'}${end}`,
    };
  });
  return { ...game, failingInput, steps };
}

const verbs = { deliver: 'Deliver', lose: 'Lose', copy: 'Copy' } as const;

function describeMove(move: ModelAction<PaymentMessage>): string {
  if (move.kind === 'crash' || move.kind === 'timeout') return 'Crash the bank';
  const { kind, id } = move.packet.message;
  return `${verbs[move.kind]} “${kind === 'pay' ? 'Pay' : 'Done'} ID ${id}”`;
}
