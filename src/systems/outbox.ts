import {
  append,
  persist,
  reply,
  send,
  setTimer,
  type Program,
  type Request,
  type System,
} from '../sim/index.ts';

// An order service that confirms each order by email, with or without a transactional outbox and a polling relay.
// See https://microservices.io/patterns/data/transactional-outbox.html.

type Caller = Pick<Request<unknown>, 'client' | 'request'>;

export type OutboxMessage =
  /** One transaction: the order and, with an outbox, the email for it. */
  | { readonly kind: 'insert'; readonly order: number; readonly withEmail: boolean; readonly caller: Caller }
  /** `isNew` is false if a retry finds the order already stored. */
  | { readonly kind: 'committed'; readonly order: number; readonly isNew: boolean; readonly caller: Caller }
  | { readonly kind: 'poll' }
  /** A key identifies an outbox row, and is the idempotency key of its email. */
  | { readonly kind: 'unsent' | 'email' | 'accepted' | 'mark-sent'; readonly key: string };

export interface OutboxTables {
  readonly orders: readonly number[];
  readonly outbox: readonly { readonly key: string; readonly isSent: boolean }[];
}

export interface EmailProviderState {
  /** The keys of the emails that it has delivered. */
  readonly delivered: readonly string[];
  /** How many requests it has recognized as duplicates since its start. */
  readonly duplicates: number;
}

type Node<State> = Program<State, OutboxMessage, number, 'OK'>;

/** In milliseconds. */
const pollIntervalMs = 100;
const keyOf = (order: number) => `order-${order}`;

const orderService = (hasOutbox: boolean): Node<object> => ({
  init: () => ({}),
  step(state, input) {
    if (input.kind === 'request') {
      const { client, request, command: order } = input;
      return {
        state,
        effects: [send('db', { kind: 'insert', order, withEmail: hasOutbox, caller: { client, request } })],
      };
    }
    if (input.kind !== 'message' || input.message.kind !== 'committed') return { state, effects: [] };
    const { order, isNew, caller } = input.message;
    const email = send<OutboxMessage>('provider', { kind: 'email', key: keyOf(order) });
    return { state, effects: [...(isNew && !hasOutbox ? [email] : []), reply(caller, 'OK')] };
  },
});

const database: Node<OutboxTables> = {
  init: () => ({ orders: [], outbox: [] }),
  step(state, input) {
    if (input.kind === 'start')
      return { state: (input.disk['tables'] as OutboxTables) ?? state, effects: [] };
    if (input.kind !== 'message') return { state, effects: [] };
    const { from, message } = input;
    const { orders, outbox } = state;
    if (message.kind === 'insert') {
      const { order, withEmail, caller } = message;
      const isNew = !orders.includes(order);
      const emails = withEmail ? [{ key: keyOf(order), isSent: false }] : [];
      const next = isNew ? { orders: [...orders, order], outbox: [...outbox, ...emails] } : state;
      return {
        state: next,
        effects: [persist('tables', next), send(from, { kind: 'committed', order, isNew, caller })],
      };
    }
    if (message.kind === 'mark-sent') {
      const next = {
        orders,
        outbox: outbox.map((row) => (row.key === message.key ? { ...row, isSent: true } : row)),
      };
      return { state: next, effects: [persist('tables', next)] };
    }
    const unsent = outbox.filter(({ isSent }) => !isSent);
    return { state, effects: unsent.map(({ key }) => send(from, { kind: 'unsent', key })) };
  },
};

const relay: Node<object> = {
  init: () => ({}),
  step(state, input) {
    const timer = setTimer('poll', pollIntervalMs);
    if (input.kind === 'start') return { state, effects: [timer] };
    if (input.kind === 'timer') return { state, effects: [send('db', { kind: 'poll' }), timer] };
    if (input.kind !== 'message' || !('key' in input.message)) return { state, effects: [] };
    const { kind, key } = input.message;
    return {
      state,
      effects: [
        kind === 'unsent' ? send('provider', { kind: 'email', key }) : send('db', { kind: 'mark-sent', key }),
      ],
    };
  },
};

/** Delivering an email and recording its key are one write: that's the guarantee that a provider's idempotency key gives. */
const provider: Node<EmailProviderState> = {
  init: () => ({ delivered: [], duplicates: 0 }),
  step(state, input) {
    if (input.kind === 'start')
      return { state: { ...state, delivered: (input.disk['delivered'] ?? []) as string[] }, effects: [] };
    if (input.kind !== 'message' || input.message.kind !== 'email') return { state, effects: [] };
    const { key } = input.message;
    const accepted = send<OutboxMessage>(input.from, { kind: 'accepted', key });
    return state.delivered.includes(key)
      ? { state: { ...state, duplicates: state.duplicates + 1 }, effects: [accepted] }
      : {
          state: { ...state, delivered: [...state.delivered, key] },
          effects: [append('delivered', key), accepted],
        };
  },
};

/** The nodes are `orders`, `db`, `provider` and, with an outbox, `relay`. Clients send `order 7` to `orders`. */
export function orderEmailSystem({ hasOutbox }: { readonly hasOutbox: boolean }): System {
  const programs: Record<string, Node<unknown>> = {
    orders: orderService(hasOutbox),
    db: database,
    provider,
    ...(hasOutbox && { relay }),
  };
  return {
    nodes: Object.keys(programs),
    program: (node) => programs[node]!,
    clients: { retryAfter: 150, retriesSameNode: true, maxAttempts: 100 },
    readCommand: (text) => Number(text.split(' ')[1]),
  };
}
