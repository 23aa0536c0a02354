import type { MessageFlight } from '../cluster-state.ts';
import { messageLabel } from '../message-labels.ts';
import { summarizeMessage } from '../message-summary.ts';
import type { SequenceOptions } from './types.ts';

const isReplication = (flight: MessageFlight): boolean =>
  messageLabel(flight).type === 'ack' || summarizeMessage(flight.message, flight.role).kind === 'append';

/** Messages that carry no command, in Raft or Aeron. */
const isHousekeeping = (flight: MessageFlight): boolean =>
  /^(PreVote|RequestVote|granted|denied|heartbeat|Canvass|NewLeadershipTerm|committed|append entry)/.test(
    messageLabel(flight).words,
  );

/** Options that reduce a run of Raft or Aeron Cluster to one of its two halves. */
export const topics = {
  /** Roles and terms, without the logs. */
  elections: {
    state: ({ role, roleName, term }) => ({ role, roleName, term }),
    showsMessage: (flight) => (isReplication(flight) ? false : undefined),
  },
  /** The clients' commands, and who commits them, without the elections. */
  commands: {
    state: ({ role, cells = [] }) => ({
      role: role === 'candidate' ? 'follower' : role,
      cells: cells
        .filter(({ label }) => !/^(no-op|start of term \d+)$/.test(label))
        .map((cell) => ({ ...cell, isCommitted: cell.isCommitted && role === 'leader' })),
    }),
    showsMessage: (flight) => (isHousekeeping(flight) ? false : undefined),
    showsNotes: false,
  },
} satisfies Record<string, SequenceOptions>;
