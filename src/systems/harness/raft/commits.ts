import {
  entryAt,
  lastIndex,
  observe,
  formatEntry,
  type Log,
  type RaftServerView,
  type Server as AnyServer,
} from '../../raft/index.ts';
import type { ModelSpec, GlobalState } from '../../../sim/model-check/global-state.ts';
import type { NodeId } from '../../../sim/index.ts';

type Server = AnyServer<unknown, unknown>;

/** What servers have said to be committed. */
interface Committed {
  /** By index, from 0. */
  readonly entries: readonly string[];
  /** By server. */
  readonly upTo: Readonly<Record<NodeId, number>>;
  readonly wrong: string | null;
}

/** Remembers what is committed, because it must stay so, on every server. */
export const committed: NonNullable<ModelSpec['past']> = {
  start: { entries: [], upTo: {}, wrong: null } satisfies Committed,
  add: (past, nodes) =>
    Object.keys(nodes).reduce((before, name) => see(before, name, nodes[name]!.state), past as Committed),
};

function see(before: Committed, name: NodeId, state: unknown): Committed {
  const server = observe(state);
  if (before.wrong !== null || server === null) return before;
  const { log, commitIndex } = server;
  const last = before.upTo[name] ?? 0;
  const wrong = (sentence: string): Committed => ({ ...before, wrong: sentence });
  if (commitIndex < last) return wrong(`${name}’s commitIndex decreased from ${last} to ${commitIndex}.`);
  if (commitIndex > lastIndex(log))
    return wrong(`${name}’s commitIndex is ${commitIndex}, but its log ends at index ${lastIndex(log)}.`);
  const late = log.entries.findIndex(({ term }, at) => term < (log.entries[at - 1]?.term ?? 0));
  if (late >= 0)
    return wrong(
      `Entry ${late + 1} on ${name} is from term ${log.entries[late]!.term}, but follows an entry from term ${log.entries[late - 1]!.term}.`,
    );
  const entries = [...before.entries];
  for (let index = 1; index <= commitIndex; index++) {
    const words = wordsAt(log, index);
    entries[index - 1] ??= words;
    if (entries[index - 1] !== words)
      return wrong(`${name} has ${words} as entry ${index}, where ${entries[index - 1]} was committed.`);
  }
  return commitIndex === last
    ? before
    : { entries, upTo: { ...before.upTo, [name]: commitIndex }, wrong: null };
}

const wordsAt = (log: Log<unknown>, index: number): string => {
  const entry = entryAt(log, index);
  return entry ? `“${formatEntry(entry)}” of term ${entry.term}` : 'nothing';
};

/** The first committed entry that was lost or replaced, in a sentence. */
export const wrongCommit = ({ past }: Pick<GlobalState, 'past'>): string | null => (past as Committed).wrong;

/** The first entry of a leader that its follower does not have, and up to where the leader believes that it does. */
function compared({ nodes }: GlobalState, leader: NodeId, follower: NodeId) {
  const [original, copy] = [leader, follower].map((name) => observe(nodes[name]!.state)) as [
    RaftServerView,
    RaftServerView,
  ];
  const { role } = nodes[leader]!.state as Server;
  if (role.kind !== 'leader' || copy.currentTerm > original.currentTerm) return null;
  const last = lastIndex(original.log);
  const differs = Array.from({ length: last }, (_, at) => at + 1).find(
    (index) => wordsAt(copy.log, index) !== wordsAt(original.log, index),
  );
  return { last, differs, confirmed: role.matchIndex[follower]! };
}

/** Whether a follower lacks an entry that it has confirmed to its leader. */
export function lostEntry(at: GlobalState, leader: NodeId, follower: NodeId): string | null {
  const found = compared(at, leader, follower);
  if (!found) return null;
  const { last, differs, confirmed } = found;
  if (confirmed > last) return `${follower} acknowledged entry ${confirmed}, which ${leader} never sent.`;
  return differs !== undefined && differs <= confirmed
    ? `${follower} acknowledged entry ${differs} to ${leader}, but doesn’t have it.`
    : null;
}

/** Whether all messages have arrived, and a follower lacks an entry of its leader. It must not happen if nothing is lost. */
export function missingEntry(at: GlobalState, leader: NodeId, follower: NodeId): string | null {
  const differs = at.packets.length > 0 ? undefined : compared(at, leader, follower)?.differs;
  return differs === undefined
    ? null
    : `All messages were delivered, but ${follower} is missing entry ${differs} from ${leader}.`;
}
