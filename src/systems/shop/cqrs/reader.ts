import { note, persist, reply, setTimer, type Effect, type NodeId } from '../../../sim/index.ts';
import { catchUp, unread, type CaughtUp, type Projected, type Projection } from '../../events/projection.ts';
import { requestId } from '../architecture.ts';
import { notMine } from '../domain/requests.ts';
import type { Rows } from '../domain/tables.ts';
import { onFacts, subscriptions, type Facts, type Following, type Processed } from '../feed.ts';
import type { Client, Service } from '../service-runtime.ts';
import type { ShopQuery, ShopReply } from '../protocol.ts';
import type { ReadModel } from './views.ts';
import type { AnyRow, Copy, RowChanged, TablesMessage } from './write-side.ts';

interface ReaderOptions<View, Row> {
  readonly model: ReadModel<View, Row>;
  /** The node whose changes it reads. */
  readonly of: NodeId;
  readonly answers: ShopQuery['kind'];
  /** False for a reader on standby. It starts when an operator fires its timer `join`. */
  readonly joins?: boolean;
}

export interface Reading<View = unknown> {
  /** Stored: the view and its checkpoint. */
  readonly following: Following<View>;
  /** Stored. */
  readonly joined: boolean;
  /** Queries that need a position that the view has not reached yet. */
  readonly waiting: readonly (Client & { readonly atLeast: number })[];
}

/** How long a query can wait for the view to catch up, in milliseconds. */
const patience = 150;
const giveUpOn = 'give up on ';

/**
 * The read side: a view of the changes of another node, with a checkpoint. `fire rebuild of order-list` deletes the
 * view, and reads everything again.
 */
export function reader<View, Row extends AnyRow>({
  model,
  of,
  answers,
  joins = true,
}: ReaderOptions<View, Row>): Service<Reading<View>, TablesMessage> {
  type Node = Reading<View>;
  const { projection } = model;

  const viewIn = ({ following: { sources } }: Node): Projected<View> => sources[of]!;
  const begin = (projected: Projected<View>): Node['following'] => ({
    sources: { [of]: projected },
    heard: [],
  });

  /** Answers the waiting queries whose position the view has reached. */
  function serve(node: Node): {
    readonly state: Node;
    readonly effects: readonly Effect<never, ShopReply>[];
  } {
    const { checkpoint, view } = viewIn(node);
    const ready = node.waiting.filter(({ atLeast }) => atLeast <= checkpoint);
    return {
      state: { ...node, waiting: node.waiting.filter((each) => !ready.includes(each)) },
      effects: ready.map((each) => reply(each, { kind: 'answer', lines: model.lines(view) })),
    };
  }

  function giveUp(node: Node, id: string) {
    const query = node.waiting.find((each) => requestId(each) === id);
    if (!query) return { state: node, effects: [] };
    const sentence = `This view has read up to position ${viewIn(node).checkpoint}, but the query needs position ${query.atLeast}. Retry later, or query another view.`;
    return {
      state: { ...node, waiting: node.waiting.filter((each) => each !== query) },
      effects: [reply(query, { kind: 'refused', sentence } as const)],
    };
  }

  return {
    open: (disk) => ({
      state: {
        following: begin((disk['view'] ?? unread(projection)) as Projected<View>),
        joined: joins || disk['joined'] === true,
        waiting: [],
      },
      effects: [],
    }),

    query(node, { kind, atLeast = 0 }, from) {
      if (kind !== answers)
        return { state: node, effects: [reply(from, { kind: 'refused', sentence: notMine({ kind }) })] };
      const id = requestId(from);
      const others = node.waiting.filter((each) => requestId(each) !== id);
      const { state, effects } = serve({ ...node, waiting: [...others, { ...from, atLeast }] });
      const waits = state.waiting.length > others.length;
      return { state, effects: [...effects, ...(waits ? [setTimer(`${giveUpOn}${id}`, patience)] : [])] };
    },

    receive(node, heard) {
      if (!node.joined || (heard.kind !== 'facts' && heard.kind !== 'copy'))
        return { state: node, effects: [] };
      const { following, outcome, confirm } = listen(node.following, projection, of, heard);
      const { state, effects } = serve({ ...node, following });
      return {
        state,
        effects: [
          ...(outcome.kind === 'stuck' ? [note(outcome.sentence)] : []),
          // View and checkpoint are stored in one write. With two writes, a crash between them would count a change
          // twice, or never.
          ...(viewIn(state) === viewIn(node) ? [] : [persist('view', viewIn(state))]),
          ...confirm,
          ...effects,
        ],
      };
    },

    outbox: ({ joined, following }) => (joined ? subscriptions(following) : []),

    fire(node, timer) {
      if (timer.startsWith(giveUpOn)) return giveUp(node, timer.slice(giveUpOn.length));
      if (timer !== 'join' && timer !== 'rebuild') return { state: node, effects: [] };
      const state = { ...node, joined: true, following: begin(unread(projection)) };
      return { state, effects: [persist('joined', true), persist('view', viewIn(state))] };
    },
  };
}

/**
 * Processes changes, or a copy of all rows that replaces the changes. A follower of a table receives only rows of that
 * table.
 */
export function listen<View, Row extends AnyRow>(
  state: Following<View>,
  projection: Projection<View, RowChanged<Row>>,
  source: NodeId,
  message: Facts<RowChanged<AnyRow>> | Copy,
): Processed<View, RowChanged<Row>> {
  if (message.kind === 'facts') return onFacts(state, projection, source, message as Facts<RowChanged<Row>>);
  const { rows, position } = message as Copy<Row>;
  const outcome = read(projection, rows);
  const isNews = outcome.kind === 'caught-up' && position > state.sources[source]!.checkpoint;
  const copied = { view: outcome.projected.view, checkpoint: position };
  const sources = isNews ? { ...state.sources, [source]: copied } : state.sources;
  const heard = { sources, heard: [...state.heard, source] };
  return { ...onFacts(heard, projection, source, { kind: 'facts', events: [] }), outcome };
}

/** Builds a view from the current rows, instead of from the changes that led to them. */
export const read = <View, Row>(
  projection: Projection<View, RowChanged<Row>>,
  rows: Rows<Row>,
): CaughtUp<View> =>
  catchUp(
    projection,
    unread(projection),
    Object.entries(rows).map(([stream, data], index) => ({
      event: { type: 'RowChanged', data },
      metadata: { id: `row ${stream}` },
      stream,
      version: 1,
      position: index + 1,
    })),
  );
