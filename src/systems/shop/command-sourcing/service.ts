import { append, note, type Disk } from '../../../sim/index.ts';
import {
  appendCommand,
  replay,
  type CommandJournal,
  type Executed,
  type JournalEntry,
  type RuleVersions,
} from '../../events/command-journal.ts';
import type { CommandEnvelope } from '../../events/handle-command.ts';
import { runDeterministic } from '../../events/determinism-guard.ts';
import type { ShopRow } from '../domain/rows.ts';
import {
  rowQueryMessage,
  type RowResponse,
  type UnacknowledgedMessage,
  type RowQuery,
  type Service,
} from '../service-runtime.ts';
import type { ShopReply } from '../protocol.ts';
import type { FulfillmentMessage, OutgoingRequest } from './rules.ts';

export interface JournaledState<State, Command> {
  /** Stored. */
  readonly journal: CommandJournal<CommandEnvelope<Command>>;

  /** Derived, like all fields below: the users or the orders. */
  readonly state: State;
  /** The replies, by the id of the command. */
  readonly replies: Readonly<Record<string, ShopReply>>;
  /** The requests to other services whose response isn't in the journal yet. */
  readonly open: readonly PendingOutgoingRequest[];
}

export interface PendingOutgoingRequest {
  readonly wanted: OutgoingRequest;
  readonly correlationId: string;
}

/** Replays the journal. Requests to other services are listed but not sent, because they were sent the first time. */
export function recoverFromJournal<State, Command>(
  book: RuleVersions<State, CommandEnvelope<Command>, OutgoingRequest>,
  disk: Disk,
): JournaledState<State, Command> {
  const entries = (disk['journal'] ?? []) as readonly JournalEntry<CommandEnvelope<Command>>[];
  const fresh: JournaledState<State, Command> = {
    journal: { entries: [] },
    state: book[0]!.initialState(),
    replies: {},
    open: [],
  };
  return replay(book, { entries }).outcomes.reduce(
    (node, { entry, outcome }) => applyOutcome(node, entry, outcome),
    fresh,
  );
}

/**
 * Applies the outcome of one command. A command with the ID of a pending request is its response, and
 * completes it.
 */
function applyOutcome<State, Command>(
  node: JournaledState<State, Command>,
  entry: JournalEntry<CommandEnvelope<Command>>,
  outcome: Executed<State, OutgoingRequest>,
): JournaledState<State, Command> {
  const { id, correlationId = id } = entry.command;
  const journal = { entries: [...node.journal.entries, entry] };
  const open = node.open.filter(({ wanted }) => wanted.id !== id);
  const reply: ShopReply =
    outcome.kind === 'rejected' ? { kind: 'rejected', reason: outcome.reason } : { kind: 'done' };
  const after = { ...node, journal, open, replies: { ...node.replies, [id]: reply } };
  if (outcome.kind === 'rejected') return after;
  return {
    ...after,
    state: outcome.state,
    open: [...open, ...outcome.effects.map((wanted) => ({ wanted, correlationId }))],
  };
}

interface Owner<State, Command> {
  rowsOf(state: State): readonly ShopRow[];
  /** Translates a message from another service into a command for the journal. */
  toJournalCommand?(
    message: FulfillmentMessage | RowResponse,
    open: readonly PendingOutgoingRequest[],
  ): CommandEnvelope<Command> | undefined;
}

/**
 * A service that records each command in a journal before it executes it, and recovers by replaying the
 * journal. It runs release 1 of the rules.
 */
export function journaledService<State, Command>(
  book: RuleVersions<State, CommandEnvelope<Command>, OutgoingRequest>,
  owner: Owner<State, Command>,
): Service<JournaledState<State, Command>, FulfillmentMessage> {
  type Node = JournaledState<State, Command>;

  function execute(node: Node, envelope: CommandEnvelope<Command>) {
    const entry = appendCommand(node.journal, envelope, 1).entries.at(-1)!;
    const outcome = runDeterministic('execute', () => book[0]!.execute(node.state, envelope));
    return { state: applyOutcome(node, entry, outcome), effects: [append('journal', entry)] };
  }

  return {
    open(disk) {
      const state = recoverFromJournal(book, disk);
      const { length } = state.journal.entries;
      const replayed = `has replayed ${length} commands without repeating their side effects; ${state.open.length} requests to other services are still pending`;
      return { state, effects: length === 0 ? [] : [note(replayed)] };
    },
    rows: ({ state }) => owner.rowsOf(state),
    replyTo: ({ replies }, id) => replies[id],
    handle(node, command, id) {
      const { state, effects } = execute(node, { id, command: command as Command });
      return { state, effects, reply: state.replies[id]! };
    },
    receive(node, message) {
      const envelope = owner.toJournalCommand?.(message, node.open);
      return envelope && !Object.hasOwn(node.replies, envelope.id)
        ? execute(node, envelope)
        : { state: node, effects: [] };
    },
    outbox: ({ open }) => open.map(outboxMessageOf),
  };
}

function outboxMessageOf({
  wanted,
  correlationId,
}: PendingOutgoingRequest): UnacknowledgedMessage<FulfillmentMessage | RowQuery> {
  if (wanted.kind === 'ask') return rowQueryMessage(wanted.id, wanted.about, correlationId);
  const to = wanted.kind === 'ship-order' ? 'shipping' : 'invoicing';
  return { id: wanted.id, to, message: { ...wanted, correlationId } };
}
