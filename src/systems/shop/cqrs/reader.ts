import { persist, reply, send, setTimer, type NodeId } from '../../../sim/index.ts';
import {
  catchUp,
  initialProjection,
  type ProjectionState,
  type Projection,
} from '../../events/projection.ts';
import type { UserRow } from '../domain/rows.ts';
import type { Rows } from '../domain/tables.ts';
import { requestId, type RequestOrigin, type Service, type ServiceStep } from '../service-runtime.ts';
import type { RowChanged, CqrsMessage } from './write-side.ts';

/** The addresses of the users, by key. */
export type UserAddresses = Rows<UserRow>;

const projection: Projection<UserAddresses, RowChanged> = {
  initialView: () => ({}),
  project: (view, { stream, event }) => ({ ...view, [stream]: event.data }),
};

/** The result of `list users`. */
const linesOf = (view: UserAddresses): readonly string[] =>
  Object.values(view).map(({ user, address, country }) => `${user}: ${address}, ${country}`);

/** The node whose changes the reader follows. */
const sourceNode = 'users';

export interface ReaderState {
  readonly subscription: {
    /** Stored: the view and its checkpoint. */
    readonly sources: Readonly<Record<NodeId, ProjectionState<UserAddresses>>>;
    /** The sources that have sent a message since the start. */
    readonly connected: readonly NodeId[];
  };
  /** Queries that need a position that the view has not reached yet. */
  readonly waiting: readonly (RequestOrigin & { readonly minPosition: number })[];
}

/** How long a query can wait for the view to catch up, in milliseconds. */
const queryTimeoutMs = 150;
const timeoutTimerPrefix = 'timeout of ';

const viewOf = ({ subscription: { sources } }: ReaderState): ProjectionState<UserAddresses> =>
  sources[sourceNode]!;

/** Responds to the waiting queries whose position the view has reached. */
function serve(node: ReaderState): ServiceStep<ReaderState> {
  const { checkpoint, view } = viewOf(node);
  const ready = node.waiting.filter(({ minPosition }) => minPosition <= checkpoint);
  return {
    state: { ...node, waiting: node.waiting.filter((each) => !ready.includes(each)) },
    effects: ready.map((each) => reply(each, { kind: 'result', lines: linesOf(view) })),
  };
}

function onQueryTimeout(node: ReaderState, id: string) {
  const query = node.waiting.find((each) => requestId(each) === id);
  if (!query) return { state: node, effects: [] };
  const reason = `This view has read up to position ${viewOf(node).checkpoint}, but the query needs position ${query.minPosition}. Retry later, or query another view.`;
  return {
    state: { ...node, waiting: node.waiting.filter((each) => each !== query) },
    effects: [reply(query, { kind: 'rejected', reason } as const)],
  };
}

/** The read side: a view of the changes of the write side, with a checkpoint. */
export const readSide: Service<ReaderState, CqrsMessage> = {
  open: (disk) => ({
    state: {
      subscription: {
        sources: {
          [sourceNode]: (disk['view'] ?? initialProjection(projection)) as ProjectionState<UserAddresses>,
        },
        connected: [],
      },
      waiting: [],
    },
    effects: [],
  }),

  query(node, { minPosition = 0 }, from) {
    const id = requestId(from);
    const others = node.waiting.filter((each) => requestId(each) !== id);
    const { state, effects } = serve({ ...node, waiting: [...others, { ...from, minPosition }] });
    const isWaiting = state.waiting.length > others.length;
    return {
      state,
      effects: [...effects, ...(isWaiting ? [setTimer(`${timeoutTimerPrefix}${id}`, queryTimeoutMs)] : [])],
    };
  },

  receive(node, received) {
    if (received.kind !== 'events' && received.kind !== 'snapshot') return { state: node, effects: [] };
    const { subscription, acks } = processChanges(node, received);
    const { state, effects } = serve({ ...node, subscription });
    return {
      state,
      effects: [
        // View and checkpoint are stored in one write. With two writes, a crash between them would count a change
        // twice, or never.
        ...(viewOf(state) === viewOf(node) ? [] : [persist('view', viewOf(state))]),
        ...acks,
        ...effects,
      ],
    };
  },

  // Reports its position until the source responds.
  outbox(node) {
    if (node.subscription.connected.includes(sourceNode)) return [];
    const message = { kind: 'subscribe', after: viewOf(node).checkpoint } as const;
    return [{ id: `subscribe to ${sourceNode}`, to: sourceNode, message }];
  },

  onTimer(node, timer) {
    if (timer.startsWith(timeoutTimerPrefix))
      return onQueryTimeout(node, timer.slice(timeoutTimerPrefix.length));
    return { state: node, effects: [] };
  },
};

/**
 * Processes changes, or a copy of all rows that replaces them. It ignores changes after a gap, because the source
 * sends them again. `acks` must be sent after the view is written.
 */
function processChanges(node: ReaderState, message: Extract<CqrsMessage, { kind: 'events' | 'snapshot' }>) {
  const { connected } = node.subscription;
  const isFirst = !connected.includes(sourceNode);
  const isSnapshot = message.kind === 'snapshot';
  const events = isSnapshot ? [] : message.events;
  const projected =
    isSnapshot && message.position > viewOf(node).checkpoint
      ? { view: message.rows, checkpoint: message.position }
      : catchUp(projection, viewOf(node), events);
  const correlationId = events.at(-1)?.metadata.correlationId ?? null;
  const ack = send(sourceNode, { kind: 'ack', position: projected.checkpoint, correlationId } as const);
  return {
    subscription: {
      sources: { [sourceNode]: projected },
      connected: isFirst || isSnapshot ? [...connected, sourceNode] : connected,
    },
    // An empty first batch is the response to `subscribe`, and there's nothing to acknowledge.
    acks: isFirst && !isSnapshot && events.length === 0 ? [] : [ack],
  };
}
