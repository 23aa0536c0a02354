import type { NodeId } from '../../sim/index.ts';
import type { MessageLabel } from '../../sim/trace/description.ts';

/** A client's request. The client and the number identify it, even if it is sent several times. */
export interface ClientRequest<Command = unknown> {
  readonly client: NodeId;
  readonly request: number;
  readonly command: Command;
}

/** The reply to a client after its request has taken effect. */
export interface ClientReply<Output = unknown> {
  readonly position: number;
  readonly output: Output;
}

/** A redirect from a node that can't order requests, with the name of the node that can. */
export interface RedirectReply {
  readonly redirectTo: NodeId;
}

/** The node to which a response redirects the client, if any. Use it as a system's `clients.redirect`. */
export const redirectTarget = (response: ClientReply | RedirectReply): NodeId | undefined =>
  'redirectTo' in response ? response.redirectTo : undefined;

export const sameRequest = (a: ClientRequest, b: ClientRequest): boolean =>
  a.client === b.client && a.request === b.request;

export const responseLabel = (response: ClientReply | RedirectReply): MessageLabel =>
  'redirectTo' in response
    ? { text: `redirect to ${response.redirectTo}`, visibility: 'routine' }
    : { text: 'done' };
