import type { NodeId } from '../program.ts';
import type { Time } from '../time.ts';
import { createScheduledTask, type SharedWorldState, type ScheduledMessage } from './internal-types.ts';
import type { Network } from './network.ts';

/** How clients behave. By default, a client sends a request once and waits forever. */
export interface ClientOptions<Reply = unknown> {
  /**
   * The timeout in milliseconds, after which the client retries at the next node with the same request ID.
   */
  readonly retryAfter?: Time;
  /** Whether to retry at the same node, because no other node can handle the request. */
  readonly retriesSameNode?: boolean;
  /** The maximum number of attempts, including the first. The default is 10. */
  readonly maxAttempts?: number;
  /** The clients that make only one attempt. */
  readonly withoutRetries?: readonly NodeId[];
  /** The node to which a reply redirects the client. Null or undefined if the reply does not redirect it. */
  redirect?(reply: Reply): NodeId | null | undefined;
  /**
   * Whether a reply completes the request. If not, the client keeps waiting. By default, every reply except a
   * redirect does.
   */
  isFinalReply?(reply: Reply): boolean;
}

interface PendingRequest {
  readonly command: unknown;
  to: NodeId;
  attempts: number;
}

interface Client {
  readonly id: NodeId;
  requests: number;
  readonly open: Map<number, PendingRequest>;
}

export function createClients(
  world: SharedWorldState,
  network: Network,
  nodes: readonly NodeId[],
  {
    retryAfter,
    retriesSameNode = false,
    maxAttempts = 10,
    withoutRetries,
    redirect,
    isFinalReply = () => true,
  }: ClientOptions,
) {
  const { queue, recorder } = world;
  const clients = new Map<NodeId, Client>();
  const canRetry = ({ id }: Client, { attempts }: PendingRequest) =>
    attempts < maxAttempts && !withoutRetries?.includes(id);

  function sendAttempt(client: Client, request: number, pending: PendingRequest): void {
    pending.attempts += 1;
    network.transmit(network.link(client.id, pending.to), pending.command, request);
    if (retryAfter === undefined || !canRetry(client, pending)) return;
    const attempt = pending.attempts;
    const next = retriesSameNode ? pending.to : nodes[(nodes.indexOf(pending.to) + 1) % nodes.length]!;
    const resend = () => retry(client, request, pending, next);
    const isPending = () => client.open.get(request)?.attempts === attempt;
    queue.push(createScheduledTask(resend, isPending), world.now + retryAfter);
  }

  function retry(client: Client, request: number, pending: PendingRequest, to: NodeId): void {
    pending.to = to;
    recorder?.push({ at: world.now, kind: 'retry', node: client.id, request, to });
    sendAttempt(client, request, pending);
  }

  return {
    names: (): NodeId[] => [...clients.keys()],
    has: (name: NodeId): boolean => clients.has(name),

    request(id: NodeId, to: NodeId, command: unknown): void {
      let client = clients.get(id);
      if (!client) clients.set(id, (client = { id, requests: 0, open: new Map() }));
      const request = ++client.requests;
      const pending = { command, to, attempts: 0 };
      client.open.set(request, pending);
      recorder?.push({ at: world.now, kind: 'invoke', node: id, request, to, command });
      sendAttempt(client, request, pending);
    },

    /** Handles a reply. Only the first response to a request counts. */
    receiveReply({ link, id, message, request }: ScheduledMessage): void {
      const client = clients.get(link.to)!;
      const pending = client.open.get(request);
      const node = client.id;
      recorder?.push({ at: world.now, kind: 'deliver', node, from: link.from, id });
      if (!pending) return;
      const redirectTarget = redirect?.(message);
      if (typeof redirectTarget === 'string' && nodes.includes(redirectTarget)) {
        if (canRetry(client, pending)) retry(client, request, pending, redirectTarget);
        return;
      }
      if (!isFinalReply(message)) return;
      client.open.delete(request);
      recorder?.push({ at: world.now, kind: 'return', node, request, from: link.from, reply: message });
    },
  };
}
