import type { ClientOptions, NodeId, Program } from '../../sim/index.ts';
import type {
  ShopArchitecture,
  ArchitectureName,
  ShopOrderRecord,
  ShopUserRecord,
  ShopSystem,
  StoreDisplayContents,
} from './architecture.ts';
import { ownerByRequestKind } from './domain/routing-and-rejections.ts';
import { queryResultLines, taxRateRows, type ShopRow } from './domain/rows.ts';
import { serviceProgram, type ServiceNodeState, type Service } from './service-runtime.ts';
import type { ShopReply, ShopRequest } from './protocol.ts';
import { printRequest, parseShopRequest } from './request-syntax.ts';

// oxlint-disable-next-line @typescript-eslint/no-explicit-any -- each service has a state and messages of its own
type AnyService = Service<any, any>;
type Services = Readonly<Record<NodeId, AnyService>>;
type ShopPrograms = Readonly<Record<NodeId, Program<unknown, unknown, ShopRequest, ShopReply>>>;

interface ArchitectureSpec {
  readonly name: ArchitectureName;
  /** By node. */
  readonly services: Services;
  /** Nodes that are not services, such as a bus. */
  readonly others?: ShopPrograms;
  /** The stores of a node in readable form. */
  stores(node: NodeId, state: unknown): readonly StoreDisplayContents[];
}

/** Builds an architecture in which the owner of each row serves the queries about it. */
export function buildArchitecture({
  name,
  services,
  others = {},
  stores,
}: ArchitectureSpec): ShopArchitecture {
  const rowsOf = (node: NodeId, state: unknown): readonly ShopRow[] =>
    state === null ? [] : (services[node]?.rows?.((state as ServiceNodeState<unknown>).state) ?? []);
  return {
    name,
    system: () => createShopSystem({ services, others }),
    route: ({ kind }) => ownerByRequestKind[kind],
    stores(node, running) {
      if (running === null) return [];
      if (node in others) return stores(node, running);
      const { state, waiting } = running as ServiceNodeState<unknown>;
      const rows = waiting.map(({ command }) => printRequest(command));
      return [
        ...stores(node, state),
        ...(rows.length > 0 ? [{ name: 'waiting', kind: 'queue', rows } as const] : []),
      ];
    },
    users: (state) => rowsOf('users', state) as readonly ShopUserRecord[],
    orders: (state) => rowsOf('orders', state) as readonly ShopOrderRecord[],
    answer: (query, node, state) =>
      state !== null && node === ownerByRequestKind[query.kind]
        ? queryResultLines(query, rowsOf(node, state))
        : [],
    correlationOf: (message) => correlationOf(message as Correlated),
  };
}

interface Nodes {
  readonly services: Services;
  readonly others?: ShopPrograms;
}

/**
 * A system of services and their clients. A client retries at the same node, because no other node can handle
 * its request.
 */
export function createShopSystem({ services, others }: Nodes): ShopSystem {
  const nodes = Object.keys({ ...services, ...others });
  return {
    nodes,
    program: (node) => others?.[node] ?? serviceProgram(node, services[node]!),
    clients: clientOptions,
    readCommand: parseShopRequest,
  };
}

const clientOptions: ClientOptions<ShopReply> = { retryAfter: 200, insists: true, tries: 60 };

/** Owns the tax rates. They are constants, so it stores nothing. */
export const taxService: Service<null> = {
  open: () => ({ state: null, effects: [] }),
  rows: () => taxRateRows,
};

interface WithMetadata {
  readonly metadata: { readonly correlationId?: string };
}

interface Correlated extends Partial<WithMetadata> {
  readonly correlationId?: string | null;
  readonly events?: readonly WithMetadata[];
  readonly id?: string | null;
}

/**
 * Most messages contain the id of the request that caused them, or their events do. Otherwise, their own id begins with
 * it: `ana/3.orders`.
 */
const correlationOf = ({ correlationId, metadata, events, id }: Correlated): string | undefined =>
  correlationId ?? metadata?.correlationId ?? events?.at(-1)?.metadata.correlationId ?? id?.split('.')[0];
