import type { ClientOptions, NodeId, Program, SomeFaults } from '../../sim/index.ts';
import type {
  Architecture,
  ArchitectureName,
  KnownOrder,
  KnownUser,
  ShopSystem,
  StoreView,
} from './architecture.ts';
import { owners } from './domain/requests.ts';
import { linesOf, rates, type Row } from './domain/rows.ts';
import { runService, type Running, type Service } from './service-runtime.ts';
import type { Release, ShopReply, ShopRequest } from './protocol.ts';
import { printRequest, readRequest } from './request-syntax.ts';

// oxlint-disable-next-line @typescript-eslint/no-explicit-any -- each service has a state and messages of its own
type AnyService = Service<any, any>;
type Services = Readonly<Record<NodeId, AnyService>>;
type ShopPrograms = Readonly<Record<NodeId, Program<unknown, unknown, ShopRequest, ShopReply>>>;

interface Blueprint {
  readonly name: ArchitectureName;
  /** By node. */
  services(release: Release): Services;
  /** Nodes that are not services, such as a bus. */
  readonly others?: ShopPrograms;
  /** The stores of a node in readable form. */
  stores(node: NodeId, state: unknown): readonly StoreView[];
}

/** A shop in which the owner of each row answers queries about it. */
export function build({ name, services, others = {}, stores }: Blueprint): Architecture {
  const rowsOf = (node: NodeId, state: unknown): readonly Row[] =>
    state === null ? [] : (services(1)[node]?.rows?.((state as Running<unknown>).state) ?? []);
  return {
    name,
    system: ({ release = 1, faults } = {}) => systemOf({ services: services(release), others, faults }),
    route: ({ kind }) => owners[kind],
    readers: ({ kind }) => [owners[kind]],
    stores(node, running) {
      if (running === null) return [];
      if (node in others) return stores(node, running);
      const { state, waiting } = running as Running<unknown>;
      const rows = waiting.map(({ command }) => printRequest(command));
      return [
        ...stores(node, state),
        ...(rows.length > 0 ? [{ name: 'waiting', kind: 'queue', rows } as const] : []),
      ];
    },
    users: (state) => rowsOf('users', state) as readonly KnownUser[],
    orders: (state) => rowsOf('orders', state) as readonly KnownOrder[],
    answer: (query, node, state) =>
      state !== null && node === owners[query.kind] ? linesOf(query, rowsOf(node, state)) : [],
    correlationOf: (message) => correlationOf(message as Correlated),
  };
}

interface Nodes {
  readonly services: Services;
  readonly others?: ShopPrograms;
  readonly faults?: SomeFaults | undefined;
}

/**
 * Services and their clients. A client without an answer asks the same node again, because no other node can answer.
 */
export function systemOf({ services, others, faults }: Nodes): ShopSystem {
  const nodes = Object.keys({ ...services, ...others });
  return {
    nodes,
    program: (node) => others?.[node] ?? runService(node, services[node]!),
    clients: people,
    readCommand: readRequest,
    ...(faults && { faults }),
  };
}

const people: ClientOptions<ShopReply> = { retryAfter: 200, insists: true, tries: 60 };

/** Owns the tax rates. They are constants, so it stores nothing. */
export const taxes: Service<null> = {
  open: () => ({ state: null, effects: [] }),
  rows: () => rates,
};

interface Caused {
  readonly metadata: { readonly correlationId?: string };
}

interface Correlated extends Partial<Caused> {
  readonly correlationId?: string | null;
  readonly events?: readonly Caused[];
  readonly id?: string | null;
}

/**
 * Most messages contain the id of the request that caused them, or their events do. Otherwise, their own id begins with
 * it: `ana/3.orders`.
 */
const correlationOf = ({ correlationId, metadata, events, id }: Correlated): string | undefined =>
  correlationId ?? metadata?.correlationId ?? events?.at(-1)?.metadata.correlationId ?? id?.split('.')[0];
