import { persist, reply, send, setTimer, type NodeId, type Program } from '../../sim/index.ts';
import { explained } from './guarded-apply.ts';
import type { BankParts, View } from './parts.ts';
import type { Entry } from './types.ts';

/** The node that keeps the customers’ statements. It knows only the audit trail, and gets it from any member. */
export const statementNode: NodeId = 'statement';

/** What the statement asks a member for, and what it gets: each entry at least once, in batches that may overtake each other. */
export type TrailMessage =
  | { readonly kind: 'TrailRequest'; readonly position: number }
  | { readonly kind: 'TrailBatch'; readonly entries: readonly Entry[] };

export interface StatementState {
  readonly members: readonly NodeId[];
  readonly view: View;
  /** How often it has asked. It asks one member after another. */
  readonly asked: number;
}

const askEvery = 100;

export function statementProgram({
  newView,
  take,
}: BankParts): Program<StatementState, TrailMessage, unknown, unknown> {
  const ask = ({ members, view, asked }: StatementState) => [
    send<TrailMessage>(members[asked % members.length]!, { kind: 'TrailRequest', position: view.position }),
    setTimer('ask', askEvery),
  ];
  return {
    init: (self, nodes) => ({ members: nodes.filter((node) => node !== self), view: newView, asked: 0 }),
    step(state, input) {
      switch (input.kind) {
        case 'start': {
          const view = (input.disk['view'] as View | undefined) ?? newView;
          return { state: { ...state, view }, effects: ask({ ...state, view }) };
        }
        case 'timer': {
          const next = { ...state, asked: state.asked + 1 };
          return { state: next, effects: ask(next) };
        }
        case 'message': {
          if (input.message.kind !== 'TrailBatch') return { state, effects: [] };
          const { entries } = input.message;
          const where = `at the entries ${entries.map(({ position }) => position).join(', ')}`;
          const view = explained('take', where, () => take(state.view, entries));
          return { state: { ...state, view }, effects: [persist('view', view)] };
        }
        case 'request':
          return {
            state,
            effects: [reply(input, { kind: 'not-leader', leader: state.members[0]! })],
          };
      }
    },
  };
}
