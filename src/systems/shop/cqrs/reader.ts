import { note, persist, reply, setTimer, type Effect, type NodeId } from '../../../sim/index.ts';
import {
  catchUp,
  initialProjection,
  type CatchUpResult,
  type ProjectionState,
  type Projection,
} from '../../events/projection.ts';
import { requestId } from '../architecture.ts';
import { wrongServiceMessage } from '../domain/routing-and-rejections.ts';
import type { Rows } from '../domain/tables.ts';
import {
  onEventBatch,
  pendingSubscribeMessages,
  type EventBatch,
  type SubscriptionState,
  type ProcessedBatch,
} from '../catch-up-subscription.ts';
import type { RequestOrigin, Service } from '../service-runtime.ts';
import type { ShopQuery, ShopReply } from '../protocol.ts';
import type { ReadModel } from './read-models.ts';
import type { AnyRow, TableSnapshot, RowChanged, CqrsMessage } from './write-side.ts';

interface ReaderOptions<View, Row> {
  readonly model: ReadModel<View, Row>;
  /** The node whose changes it reads. */
  readonly sourceNode: NodeId;
  readonly queryKind: ShopQuery['kind'];
}

export interface ReaderState<View = unknown> {
  /** Stored: the view and its checkpoint. */
  readonly subscription: SubscriptionState<View>;
  /** Queries that need a position that the view has not reached yet. */
  readonly waiting: readonly (RequestOrigin & { readonly minPosition: number })[];
}

/** How long a query can wait for the view to catch up, in milliseconds. */
const queryTimeoutMs = 150;
const timeoutTimerPrefix = 'timeout of ';

/** The read side: a view of the changes of another node, with a checkpoint. */
export function readModelService<View, Row extends AnyRow>({
  model,
  sourceNode,
  queryKind,
}: ReaderOptions<View, Row>): Service<ReaderState<View>, CqrsMessage> {
  type Node = ReaderState<View>;
  const { projection } = model;

  const viewOf = ({ subscription: { sources } }: Node): ProjectionState<View> => sources[sourceNode]!;
  const subscribeFrom = (projected: ProjectionState<View>): Node['subscription'] => ({
    sources: { [sourceNode]: projected },
    connected: [],
  });

  /** Responds to the waiting queries whose position the view has reached. */
  function serve(node: Node): {
    readonly state: Node;
    readonly effects: readonly Effect<never, ShopReply>[];
  } {
    const { checkpoint, view } = viewOf(node);
    const ready = node.waiting.filter(({ minPosition }) => minPosition <= checkpoint);
    return {
      state: { ...node, waiting: node.waiting.filter((each) => !ready.includes(each)) },
      effects: ready.map((each) => reply(each, { kind: 'result', lines: model.lines(view) })),
    };
  }

  function onQueryTimeout(node: Node, id: string) {
    const query = node.waiting.find((each) => requestId(each) === id);
    if (!query) return { state: node, effects: [] };
    const reason = `This view has read up to position ${viewOf(node).checkpoint}, but the query needs position ${query.minPosition}. Retry later, or query another view.`;
    return {
      state: { ...node, waiting: node.waiting.filter((each) => each !== query) },
      effects: [reply(query, { kind: 'rejected', reason } as const)],
    };
  }

  return {
    open: (disk) => ({
      state: {
        subscription: subscribeFrom((disk['view'] ?? initialProjection(projection)) as ProjectionState<View>),
        waiting: [],
      },
      effects: [],
    }),

    query(node, { kind, minPosition = 0 }, from) {
      if (kind !== queryKind)
        return {
          state: node,
          effects: [reply(from, { kind: 'rejected', reason: wrongServiceMessage({ kind }) })],
        };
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
      const { subscription, outcome, acks } = processChanges(
        node.subscription,
        projection,
        sourceNode,
        received,
      );
      const { state, effects } = serve({ ...node, subscription });
      return {
        state,
        effects: [
          ...(outcome.kind === 'failed' ? [note(outcome.reason)] : []),
          // View and checkpoint are stored in one write. With two writes, a crash between them would count a change
          // twice, or never.
          ...(viewOf(state) === viewOf(node) ? [] : [persist('view', viewOf(state))]),
          ...acks,
          ...effects,
        ],
      };
    },

    outbox: ({ subscription }) => pendingSubscribeMessages(subscription),

    onTimer(node, timer) {
      if (timer.startsWith(timeoutTimerPrefix))
        return onQueryTimeout(node, timer.slice(timeoutTimerPrefix.length));
      return { state: node, effects: [] };
    },
  };
}

/**
 * Processes changes, or a copy of all rows that replaces the changes. A follower of a table receives only rows of that
 * table.
 */
function processChanges<View, Row extends AnyRow>(
  state: SubscriptionState<View>,
  projection: Projection<View, RowChanged<Row>>,
  source: NodeId,
  message: EventBatch<RowChanged<AnyRow>> | TableSnapshot,
): ProcessedBatch<View, RowChanged<Row>> {
  if (message.kind === 'events')
    return onEventBatch(state, projection, source, message as EventBatch<RowChanged<Row>>);
  const { rows, position } = message as TableSnapshot<Row>;
  const outcome = projectRows(projection, rows);
  const isNewer = outcome.kind === 'caught-up' && position > state.sources[source]!.checkpoint;
  const restored = { view: outcome.projected.view, checkpoint: position };
  const sources = isNewer ? { ...state.sources, [source]: restored } : state.sources;
  const received = { sources, connected: [...state.connected, source] };
  return { ...onEventBatch(received, projection, source, { kind: 'events', events: [] }), outcome };
}

/** Builds a view from the current rows, instead of from the changes that led to them. */
const projectRows = <View, Row>(
  projection: Projection<View, RowChanged<Row>>,
  rows: Rows<Row>,
): CatchUpResult<View> =>
  catchUp(
    projection,
    initialProjection(projection),
    Object.entries(rows).map(([stream, data], index) => ({
      event: { type: 'RowChanged', data },
      metadata: { id: `row ${stream}` },
      stream,
      version: 1,
      position: index + 1,
    })),
  );
