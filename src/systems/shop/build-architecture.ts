import type { ClientOptions, NodeId, Program, System } from '../../sim/index.ts';
import { serviceProgram, type Service } from './service-runtime.ts';
import type { ShopReply, ShopRequest } from './protocol.ts';
import { parseShopRequest } from './request-syntax.ts';

// oxlint-disable-next-line @typescript-eslint/no-explicit-any -- each service has a state and messages of its own
type AnyService = Service<any, any>;
type ShopSystem = System<unknown, unknown, ShopRequest, ShopReply>;
type Services = Readonly<Record<NodeId, AnyService>>;
type ShopPrograms = Readonly<Record<NodeId, Program<unknown, unknown, ShopRequest, ShopReply>>>;

interface Nodes {
  readonly services: Services;
  readonly otherNodes?: ShopPrograms;
}

/**
 * A system of services and their clients. A client retries at the same node, because no other node can handle
 * its request.
 */
export function createShopSystem({ services, otherNodes }: Nodes): ShopSystem {
  const nodes = Object.keys({ ...services, ...otherNodes });
  return {
    nodes,
    program: (node) => otherNodes?.[node] ?? serviceProgram(node, services[node]!),
    clients: clientOptions,
    readCommand: parseShopRequest,
  };
}

const clientOptions: ClientOptions<ShopReply> = { retryAfter: 200, retriesSameNode: true, maxAttempts: 60 };
