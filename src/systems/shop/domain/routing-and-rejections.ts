import type { NodeId } from '../../../sim/index.ts';
import type { ShopCommand, ShopQuery, ShopRequest } from '../protocol.ts';

/** The node that handles a command. */
export const ownerByCommandKind: Readonly<Record<ShopCommand['kind'], NodeId>> = {
  'create-user': 'users',
  'move-user': 'users',
  'place-order': 'orders',
  'pay-order': 'orders',
};

export const isQuery = (request: ShopRequest): request is ShopQuery => request.kind === 'list-users';

/** The rejection message for a request that was sent to the wrong service. */
export const wrongServiceMessage = ({ kind }: Pick<ShopRequest, 'kind'>): string =>
  `This service does not handle ${kind}. Send the request to the service that owns the data.`;
