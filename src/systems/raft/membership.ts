import type { NodeId } from '../../sim/index.ts';
import { entryAt, extendsLog, lastIndex, termAt } from './log.ts';
import type { Entry, Log, LogIndex, Server, Term } from './types.ts';

type ConfigurationEntry = Entry<unknown> & { readonly kind: 'configuration' };

type MembershipState = Pick<Server<unknown, unknown>, 'log' | 'snapshot' | 'members' | 'initialMembers'>;

/** The members in the latest configuration up to an index. */
export function membersAt(
  { log, snapshot, initialMembers }: MembershipState,
  index: LogIndex,
): readonly NodeId[] {
  return latestConfig(log, log.base.index, index)?.members ?? snapshot?.members ?? initialMembers;
}

/**
 * The members after the log has changed to `log`. A configuration applies as soon as it is stored, and no longer
 * applies when it is overwritten.
 */
export function membersAfter(before: MembershipState, log: Log<unknown>): readonly NodeId[] {
  return extendsLog(log, before.log)
    ? (latestConfig(log, lastIndex(before.log), lastIndex(log))?.members ?? before.members)
    : membersAt({ ...before, log }, lastIndex(log));
}

/**
 * Whether the server is out of the cluster, and so must not run for election. A removed server is out only
 * once its removal is committed, because until then it can be the only server that can win. For example, n1
 * leads n1 and n2, stores a configuration that contains only n2, and crashes before n2 receives it. n2 can't
 * win, because it needs n1's vote and has the shorter log (dissertation §4.2.2).
 */
export function hasLeftCluster(
  server: MembershipState & Pick<Server<unknown, unknown>, 'self' | 'commitIndex'>,
): boolean {
  const { self, members, log, commitIndex } = server;
  if (members.includes(self)) return false;
  // Only the latest configuration can be uncommitted, so the one before it decides. The one at `commitIndex` can be
  // older than that, and older than this server's addition, because a restart resets the commit index.
  for (let index = lastIndex(log); index > commitIndex; index--)
    if (entryAt(log, index)!.kind === 'configuration') return !membersAt(server, index - 1).includes(self);
  return true;
}

/** The latest configuration after the index `after`, up to and including `upTo`. */
function latestConfig(log: Log<unknown>, after: LogIndex, upTo: LogIndex): ConfigurationEntry | undefined {
  for (let index = upTo; index > after; index--) {
    const entry = entryAt(log, index)!;
    if (entry.kind === 'configuration') return entry;
  }
  return undefined;
}

/**
 * The latest configuration entry after `commitIndex`. A leader that has committed an entry in its term has at
 * most one.
 */
export const uncommittedConfigurationEntry = (
  log: Log<unknown>,
  commitIndex: LogIndex,
): ConfigurationEntry | undefined => latestConfig(log, commitIndex, lastIndex(log));

/**
 * The reason why a leader must not change the members now, or null if it may. Only one server is added or removed at a
 * time, so every majority before the change shares a server with every majority after it (dissertation §4.1). For the
 * same reason, a change must be committed before the next one starts.
 *
 * The leader must also have committed an entry from its own term. Otherwise, two leaders could each start a change from
 * the same members without knowing of the other's change. A majority of one new configuration might then share no
 * server with a majority of the other (Ongaro's correction of 2015).
 */
export function validateChange(log: Log<unknown>, commitIndex: LogIndex, currentTerm: Term): string | null {
  if (termAt(log, commitIndex) !== currentTerm)
    return 'This leader has committed nothing in its term yet. Retry in a moment.';
  if (uncommittedConfigurationEntry(log, commitIndex) !== undefined)
    return 'Another membership change is not committed yet. Retry when it is.';
  return null;
}
