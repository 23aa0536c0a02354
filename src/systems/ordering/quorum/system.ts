import type { NodeId, System } from '../../../sim/index.ts';
import { redirectTarget, type ClientReply, type RedirectReply } from '../request.ts';
import { journal } from '../journal-machine.ts';
import { totalOrderCheck } from '../request-outcomes.ts';
import { quorumMember, type QuorumOptions } from './member.ts';
import type { QuorumMessage } from './messages.ts';

/** A group that commits by majority. Its first leader is the first member, and its commands are text. */
export function quorumSystem(
  members: readonly NodeId[] = ['n1', 'n2', 'n3'],
  options: QuorumOptions = {},
): System<unknown, QuorumMessage, string, ClientReply<number> | RedirectReply> {
  return {
    nodes: members,
    program: () => quorumMember(journal, options),
    clients: { retryAfter: 150, maxAttempts: 40, redirect: redirectTarget },
    readCommand: (text) => text,
    finalCheck: totalOrderCheck(members),
  };
}
