import { persist, reply, send, setTimer, type NodeId, type Program } from '../../sim/index.ts';
import type { Entry } from './types.ts';

/**
 * The node that builds the customers' statements. It reads only the audit trail, which it polls from the
 * members.
 */
export const statementNodeId: NodeId = 'statement';

/**
 * The statement node's poll, and the response. Each entry is delivered at least once, in batches that can be
 * reordered.
 */
export type AuditTrailMessage =
  | { readonly kind: 'TrailRequest'; readonly position: number }
  | { readonly kind: 'TrailBatch'; readonly entries: readonly Entry[] };

/** A node's state must be plain data, so this holds the entries, and a read model is built by replaying them. */
export interface StatementState {
  readonly members: readonly NodeId[];
  /** Sorted by position, without duplicates. */
  readonly entries: readonly Entry[];
  /** How many of them come before the first gap. Only those are applied. */
  readonly position: number;
  /** The number of polls so far. It polls the members in round-robin order. */
  readonly polls: number;
}

const pollIntervalMs = 100;

function withEntries(state: StatementState, received: readonly Entry[]): StatementState {
  const byPosition = new Map([...received, ...state.entries].map((entry) => [entry.position, entry]));
  let { position } = state;
  while (byPosition.has(position + 1)) position++;
  const entries = [...byPosition.values()].sort((one, other) => one.position - other.position);
  return { ...state, entries, position };
}

export function statementProgram(): Program<StatementState, AuditTrailMessage, unknown, unknown> {
  const poll = ({ members, position, polls }: StatementState) => [
    send<AuditTrailMessage>(members[polls % members.length]!, { kind: 'TrailRequest', position }),
    setTimer('poll', pollIntervalMs),
  ];
  return {
    init: (self, nodes) => ({
      members: nodes.filter((node) => node !== self),
      entries: [],
      position: 0,
      polls: 0,
    }),
    step(state, input) {
      switch (input.kind) {
        case 'start': {
          const next = withEntries(state, (input.disk['entries'] as readonly Entry[] | undefined) ?? []);
          return { state: next, effects: poll(next) };
        }
        case 'timer': {
          const next = { ...state, polls: state.polls + 1 };
          return { state: next, effects: poll(next) };
        }
        case 'message': {
          if (input.message.kind !== 'TrailBatch') return { state, effects: [] };
          const next = withEntries(state, input.message.entries);
          return { state: next, effects: [persist('entries', next.entries)] };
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
