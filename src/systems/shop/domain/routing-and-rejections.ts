import type { NodeId } from '../../../sim/index.ts';
import type { ShopQuery, ShopRequest } from '../protocol.ts';

/** The node that handles a command, or that serves a query in an architecture without separate readers. */
export const ownerByRequestKind: Readonly<Record<ShopRequest['kind'], NodeId>> = {
  'create-user': 'users',
  'move-user': 'users',
  'list-users': 'users',
  'place-order': 'orders',
  'pay-order': 'orders',
};

export const isQuery = (request: ShopRequest): request is ShopQuery => request.kind === 'list-users';

/** The rejection message for a request that was sent to the wrong service. */
export const wrongServiceMessage = ({ kind }: Pick<ShopRequest, 'kind'>): string =>
  `This service does not handle ${kind}. Send the request to the service that owns the data.`;
export const nameTakenMessage = (user: string): string => `The name ${user} is taken.`;
export const noSuchUserMessage = (user: string): string => `There is no user ${user}.`;
export const orderExistsMessage = (order: number): string => `Order ${order} already exists.`;
export const noSuchOrderMessage = (order: number): string => `There is no order ${order}.`;
export const alreadyPaidMessage = (order: number): string => `Order ${order} is already paid.`;
