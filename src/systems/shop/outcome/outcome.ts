import type { NodeId, Time, Trace } from '../../../sim/index.ts';
import type { ShopArchitecture, StoreDisplayContents } from '../architecture.ts';
import type { DeletedBy } from '../protocol.ts';
import { orderOutcomes, type OrderOutcome } from './orders.ts';
import { requestOutcomes, type RequestOutcome } from './requests.ts';
import { lastStateByNode } from './state-history.ts';

/**
 * The outcome of a workload. All of it is read from the trace: from its writes, and from the final states.
 */
export interface Outcome {
  readonly orders: readonly OrderOutcome[];
  readonly requests: readonly RequestOutcome[];
  readonly deletions: readonly DeletionOutcome[];
  readonly stores: readonly NodeStores[];
  /** The average number of messages between services that placing and paying one order causes. */
  readonly messagesPerPaidOrder: number | null;
  /** The time of the last event. */
  readonly end: Time;
}

interface NodeStores {
  readonly node: NodeId;
  readonly stores: readonly StoreDisplayContents[];
}

export function outcomeFromTrace(architecture: ShopArchitecture, trace: Trace): Outcome {
  const requests = requestOutcomes(architecture, trace);
  const orders = orderOutcomes(architecture, trace, requests);
  const stores = storesOf(architecture, trace);
  const paid = orders.filter(({ paidAt }) => paidAt !== null);
  return {
    orders,
    requests,
    deletions: deletionsOf(requests, stores),
    stores,
    messagesPerPaidOrder:
      paid.length === 0 ? null : paid.reduce((sum, { messages }) => sum + messages, 0) / paid.length,
    end: trace.events.at(-1)?.at ?? 0,
  };
}

/** The stores of every node after the events of a trace. */
function storesOf(architecture: ShopArchitecture, trace: Trace): NodeStores[] {
  const states = lastStateByNode(trace);
  return trace.nodes.map((node) => {
    const state = states.get(node) ?? null;
    return { node, stores: state === null ? [] : architecture.stores(node, state) };
  });
}

/** A deleted user, and who requested the deletion. */
interface DeletionOutcome {
  readonly user: string;
  readonly by: DeletedBy;
  /** The stores that still contain the cause: `users: events`. Empty if the cause is lost. */
  readonly toldBy: readonly string[];
}

/** A store contains the cause of a deletion if one of its rows names both the user and the cause. */
const deletionsOf = (requests: readonly RequestOutcome[], nodes: readonly NodeStores[]): DeletionOutcome[] =>
  requests.flatMap(({ request, reply }) => {
    if (request.kind !== 'delete-user' || reply?.kind !== 'done') return [];
    const { user, by } = request;
    const names = new RegExp(`\\b${user}\\b.*\\b${by}\\b`);
    const toldBy = nodes.flatMap(({ node, stores }) =>
      stores.filter(({ rows }) => rows.some((row) => names.test(row))).map(({ name }) => `${node}: ${name}`),
    );
    return [{ user, by, toldBy }];
  });
