import {
  cancelTimer,
  reply,
  send,
  setTimer,
  type Disk,
  type Effect,
  type NodeId,
  type Program,
  type Request,
} from '../../sim/index.ts';
import { rowKeyOf, type RowKey, type ShopRow } from './domain/rows.ts';
import type { ShopCommand, ShopQuery, ShopReply, ShopRequest } from './protocol.ts';

/**
 * A service defines what it stores, and what it derives from that. The runtime around it (`serviceProgram`) is
 * the same in all shops. A crash between any two effects loses nothing and repeats nothing, for three
 * reasons. In each step, writes come before messages. Each message in the outbox is resent until it's
 * acknowledged. And every command and row query has an ID, by which duplicates are detected.
 */
export interface Service<State, Message = never> {
  /** Restores the state from the disk, at each start. */
  open(disk: Disk): ServiceStep<State, Message>;
  /** The rows that the service owns. Other services can query one row. */
  rows?(state: State): readonly ShopRow[];
  /** Serves a client's query, now or later. A service without this function rejects queries. */
  query?(state: State, query: ShopQuery, from: RequestOrigin): ServiceStep<State, Message>;

  /** The reply to a command that was handled before. */
  cachedReply?(state: State, id: string): ShopReply | undefined;
  /**
   * Whether a user exists, from the service's own state. Without this function, the runtime queries `users` before
   * it handles an order.
   */
  knowsUser?(state: State, user: string): boolean;
  handle?(state: State, command: ServiceCommand, id: string): ServiceStepWithReply<State, Message>;

  receive?(state: State, message: Message | RowResponse, from: NodeId): ServiceStep<State, Message>;
  /**
   * Unacknowledged messages. Each is sent when it first appears, and resent until the state no longer
   * contains it.
   */
  outbox?(state: State): readonly UnacknowledgedMessage<Message | RowQuery>[];
  onTimer?(state: State, timer: string): ServiceStep<State, Message>;
}

export interface ServiceStep<State, Message = never> {
  readonly state: State;
  readonly effects: readonly Effect<Message, ShopReply>[];
}

export interface ServiceStepWithReply<State, Message = never> extends ServiceStep<State, Message> {
  readonly reply: ShopReply;
}

/** A client, and the number of its request. */
export type RequestOrigin = Pick<Request<unknown>, 'client' | 'request'>;

/** Identifies a client's request. The id stays the same when the request is sent again. */
export const requestId = ({ client, request }: RequestOrigin): string => `${client}/${request}`;

type PlaceOrder = Extract<ShopCommand, { readonly kind: 'place-order' }>;

/** A client's command, with everything that is needed to decide on it: a table's rules can't query another service. */
export type ServiceCommand =
  | Exclude<ShopCommand, PlaceOrder>
  | (PlaceOrder & { readonly isKnownUser: boolean });

export interface UnacknowledgedMessage<Message> {
  readonly id: string;
  readonly to: NodeId;
  readonly message: Message;
}

/** Requests the current state of a row from its owner. */
export interface RowQuery {
  readonly kind: 'row-query';
  /** The ID of the query, which the response repeats. */
  readonly id: string;
  readonly rowKey: RowKey;
  readonly correlationId: string;
}

export interface RowResponse extends Omit<RowQuery, 'kind'> {
  readonly kind: 'row-response';
  /** Null when the owner has no such row. */
  readonly row: ShopRow | null;
}

export interface ServiceNodeState<State> {
  readonly state: State;
  /**
   * Orders that are waiting for `users` to respond with their customer. They're only in memory, because a
   * client that gets no response retries.
   */
  readonly waiting: readonly WaitingOrder[];
}

interface WaitingOrder extends RequestOrigin {
  readonly command: PlaceOrder;
}

/** The node that handles a command. */
const ownerByCommandKind: Readonly<Record<ShopCommand['kind'], NodeId>> = {
  'create-user': 'users',
  'move-user': 'users',
  'place-order': 'orders',
  'pay-order': 'orders',
};

const retryIntervalMs = 120;
const retryTimer = 'retry';

export function serviceProgram<State, Message extends { readonly kind: string }>(
  self: NodeId,
  service: Service<State, Message>,
): Program<ServiceNodeState<State>, Message | RowQuery | RowResponse, ShopRequest, ShopReply> {
  type NodeState = ServiceNodeState<State>;
  type Effects = readonly Effect<Message | RowQuery | RowResponse, ShopReply>[];

  const outboxOf = ({ state, waiting }: NodeState) => [
    ...waiting.map((each) => rowQueryMessage(requestId(each), `user ${each.command.user}`, requestId(each))),
    ...(service.outbox?.(state) ?? []),
  ];

  /** Completes a step: sends the outbox's new messages. */
  function completeStep(before: NodeState | null, node: NodeState, writes: Effects, replies: Effects = []) {
    const [sent, pending] = [before ? outboxOf(before) : [], outboxOf(node)];
    const [hadPending, hasPending] = [sent.length > 0, pending.length > 0];
    return {
      state: node,
      effects: [
        ...writes,
        ...pending.filter(({ id }) => sent.every((each) => each.id !== id)).map(sendMessage),
        ...replies,
        ...(hasPending && !hadPending ? [setTimer(retryTimer, retryIntervalMs)] : []),
        ...(hadPending && !hasPending ? [cancelTimer(retryTimer)] : []),
      ],
    };
  }

  function resendOutbox(node: NodeState): Effects {
    const pending = outboxOf(node);
    return pending.length === 0 ? [] : [...pending.map(sendMessage), setTimer(retryTimer, retryIntervalMs)];
  }

  const applyStep = (node: NodeState, { state, effects }: ServiceStep<State, Message>) =>
    completeStep(node, { ...node, state }, effects);

  function handle(
    before: NodeState,
    waiting: NodeState['waiting'],
    to: RequestOrigin,
    command: ServiceCommand,
  ) {
    const { state, effects, reply: response } = service.handle!(before.state, command, requestId(to));
    return completeStep(before, { state, waiting }, effects, [reply(to, response)]);
  }

  function onRequest(node: NodeState, to: RequestOrigin, command: ShopRequest) {
    const { state, waiting } = node;
    const respond = (response: ShopReply) => ({ state: node, effects: [reply(to, response)] });
    const isQuery = command.kind === 'list-users';
    if (isQuery && service.query) return applyStep(node, service.query(state, command, to));
    if (isQuery || ownerByCommandKind[command.kind] !== self) {
      const reason = `This service does not handle ${command.kind}. Send the request to the service that owns the data.`;
      return respond({ kind: 'rejected', reason });
    }
    const cached = service.cachedReply?.(state, requestId(to));
    if (cached) return respond(cached);
    if (command.kind !== 'place-order') return handle(node, waiting, to, command);
    const isKnownUser = service.knowsUser?.(state, command.user);
    if (isKnownUser !== undefined) return handle(node, waiting, to, { ...command, isKnownUser });
    const others = waiting.filter((each) => requestId(each) !== requestId(to));
    return completeStep(node, { state, waiting: [...others, { ...to, command }] }, []);
  }

  function onMessage(node: NodeState, from: NodeId, received: Message | RowQuery | RowResponse) {
    if (isRowQuery(received)) {
      const row = service.rows?.(node.state).find((each) => rowKeyOf(each) === received.rowKey) ?? null;
      return { state: node, effects: [send(from, { ...received, kind: 'row-response', row } as const)] };
    }
    const order = isRowResponse(received) && node.waiting.find((each) => requestId(each) === received.id);
    if (!order)
      return service.receive
        ? applyStep(node, service.receive(node.state, received, from))
        : { state: node, effects: [] };
    const isKnownUser = (received as RowResponse).row !== null;
    const others = node.waiting.filter((each) => each !== order);
    return handle(node, others, order, { ...order.command, isKnownUser });
  }

  return {
    init: () => ({ state: service.open({}).state, waiting: [] }),

    step(node, input) {
      switch (input.kind) {
        case 'start': {
          const { state, effects } = service.open(input.disk);
          return completeStep(null, { state, waiting: [] }, effects);
        }
        case 'request':
          return onRequest(node, { client: input.client, request: input.request }, input.command);
        case 'message':
          return onMessage(node, input.from, input.message);
        case 'timer':
          if (input.timer === retryTimer) return { state: node, effects: resendOutbox(node) };
          return service.onTimer
            ? applyStep(node, service.onTimer(node.state, input.timer))
            : { state: node, effects: [] };
      }
    },
  };
}

/** A row query as an outbox message, so that it's retried: the owner may be down. */
export const rowQueryMessage = (
  id: string,
  rowKey: RowKey,
  correlationId: string,
): UnacknowledgedMessage<RowQuery> => ({
  id,
  to: ownerOf[rowKey.split(' ')[0] as keyof typeof ownerOf],
  message: { kind: 'row-query', id, rowKey, correlationId },
});

const ownerOf = { user: 'users', order: 'orders' };

const sendMessage = <Message>({ to, message }: UnacknowledgedMessage<Message>) => send(to, message);

const isRowQuery = (message: { readonly kind: string }): message is RowQuery => message.kind === 'row-query';
export const isRowResponse = (message: { readonly kind: string }): message is RowResponse =>
  message.kind === 'row-response';
