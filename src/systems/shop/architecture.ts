import type { NodeId, System } from '../../sim/index.ts';
import type { Country, ShopReply, ShopRequest } from './protocol.ts';

export interface ShopUserRecord {
  readonly user: string;
  readonly address: string;
  readonly country: Country;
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
