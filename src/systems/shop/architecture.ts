import type { NodeId, System, Time } from '../../sim/index.ts';
import type { Country, ShopQuery, ShopReply, ShopRequest } from './protocol.ts';

export const architectureNames = [
  'notification',
  'carried-state',
  'event-sourcing',
  'command-sourcing',
  'cqrs',
] as const;

export type ArchitectureName = (typeof architectureNames)[number];

/**
 * One way to build the shop. In each, `users` owns the users, `orders` owns the orders, and `taxes` owns the tax rates;
 * `shipping` ships paid orders, and `invoicing` bills them. An architecture can have other nodes, such as a bus or
 * readers.
 */
export interface ShopArchitecture {
  readonly name: ArchitectureName;
  system(): ShopSystem;
  /** Which node a request goes to. */
  route(request: ShopRequest): NodeId;
  /** The stores of a node in readable form, from its state in a trace. Empty while the node is down. */
  stores(node: NodeId, state: unknown): readonly StoreDisplayContents[];
  /** The users and orders that their owners know, from the state of `users` and of `orders` in a trace. */
  users(state: unknown): readonly ShopUserRecord[];
  orders(state: unknown): readonly ShopOrderRecord[];
  /**
   * The result that the query's node would return now, from its state in a trace, in the format of
   * `queryResultLines`.
   */
  answer(query: ShopQuery, node: NodeId, state: unknown): readonly string[];
  /**
   * The id of the client's request that caused a message between nodes: `ana/3` is ana's third request (`requestId`).
   * Undefined if no request caused the message.
   */
  correlationOf(message: unknown): string | undefined;
}

export interface ShopUserRecord {
  readonly user: string;
  readonly address: string;
  readonly country: Country;
  readonly deleted: boolean;
}

export interface ShopOrderRecord {
  readonly order: number;
  readonly item: string;
  readonly user: string;
  /** In cents, as the orders service calculated it when the order was placed. */
  readonly total: number;
  readonly paid: boolean;
}

/** Identifies a client's request. The id stays the same when the request is sent again. */
export const requestId = ({
  client,
  request,
}: {
  readonly client: NodeId;
  readonly request: number;
}): string => `${client}/${request}`;

export type ShopSystem = System<unknown, unknown, ShopRequest, ShopReply>;

/** What a store is for, which also says how reliable its rows are. */
export type StoreKind =
  /** The source of truth: rows that are overwritten. */
  | 'table'
  /** The source of truth: events that are only appended. */
  | 'events'
  /** The source of truth: commands that are only appended. */
  | 'commands'
  /** Data that another node owns, as this node last received it. */
  | 'copy'
  /** A read model, derived from another node's records to serve one query. It can be rebuilt. */
  | 'view'
  /** Messages and requests that wait to be delivered or answered. */
  | 'queue';

export interface StoreDisplayContents {
  readonly name: string;
  readonly kind: StoreKind;
  readonly rows: readonly string[];
  /** The position up to which the store has read its source, if it has one. */
  readonly checkpoint?: number;
}

/** A fault that can be switched on, in the same way for every architecture. */
export type ShopFault =
  | { readonly kind: 'down'; readonly node: NodeId; readonly from: Time; readonly until: Time }
  | { readonly kind: 'cut'; readonly from: Time; readonly until: Time; readonly node: NodeId }
  /** Probabilities between 0 and 1, from the start of the run until the given time. */
  | {
      readonly kind: 'network';
      readonly loss?: number;
      readonly duplication?: number;
      readonly reordering?: number;
      readonly until: Time;
    };
