import { abbreviateCommand } from '../../sim/trace/node-summary.ts';
import type { NodeId } from '../../sim/index.ts';
import { isUpToDate } from '../../systems/raft/election.ts';
import type { KeyValueCommand, KeyValues } from '../../systems/raft/key-value.ts';
import { formatEntry } from '../../systems/raft/server-view.ts';
import type { Message, Reply } from '../../systems/raft/types.ts';
import { readRaftState, type RaftServerState } from '../raft-state.ts';
import { routine, type BoxContent, type DiagramLabel, type Sentence } from './diagram.ts';
import { describeNodes, entryRange } from './describe.ts';
import type { SystemSnapshot } from './system-snapshot.ts';

/** The parts that all diagrams of a Raft cluster share. They work for a learner's servers, too. */

type RaftMessage = Message<KeyValues, KeyValueCommand>;

const roleNames = { leader: 'Leader', follower: 'Follower', candidate: 'Candidate' } as const;

/** Role, term, election timer, state machine and log. It needs a box of at least 152 by 144 pixels. */
export function serverBoxContent(state: unknown): BoxContent {
  const server = readRaftState(state);
  if (!server) return {};
  const { currentTerm, log, commitIndex, machine } = server;
  const role = server.role === 'pre-candidate' ? 'candidate' : server.role;
  const values = Object.entries((machine ?? {}) as KeyValues).map(([key, value]) => `${key}=${value}`);
  return {
    role,
    status: `${roleNames[role]}, term ${currentTerm}`,
    ...(role !== 'leader' && { timer: 'election' }),
    sections: [
      { storage: 'memory', value: values.join(' ') || 'empty' },
      {
        storage: 'disk',
        label: 'Log on disk',
        cells: log.entries.map((entry, offset) => {
          const index = log.after.index + offset + 1;
          return {
            index,
            term: entry.term,
            text: abbreviateCommand(formatEntry(entry)),
            isPending: index > commitIndex,
          };
        }),
      },
    ],
  };
}

export function raftMessageLabel(
  message: RaftMessage | Reply | KeyValueCommand,
  { from, to }: { readonly from: NodeId; readonly to: NodeId },
): DiagramLabel {
  if (typeof message === 'string') return { text: abbreviateCommand(message) };
  switch (message.kind) {
    case 'AppendEntries': {
      if (message.entries.length === 0) return { text: 'heartbeat', isIdle: true };
      const [first, last] = [message.prevLogIndex + 1, message.prevLogIndex + message.entries.length];
      return {
        text: `Append ${first === last ? '' : `${first}–`}${last}`,
        retryReason: `${from} has no acknowledgment from ${to}, so it resends ${entryRange(first, last)}.`,
      };
    }
    case 'AppendEntriesReply':
      return message.success
        ? { kind: 'reply', text: `stored ${message.matchIndex}`, isIdle: true }
        : { kind: 'reply', text: 'rejected' };
    case 'RequestVoteReply':
    case 'PreVoteReply':
      return { kind: 'reply', text: message.voteGranted ? 'vote: yes' : 'vote: no' };
    case 'done':
      return { kind: 'reply', text: 'OK' };
    case 'not-leader':
      return { kind: 'reply', text: 'not leader' };
    case 'refused':
      return { kind: 'reply', text: 'rejected' };
    default:
      return { text: message.kind };
  }
}

export type RunningServer = RaftServerState & { readonly id: NodeId };

export const runningServers = (now: SystemSnapshot): readonly RunningServer[] =>
  now.frames.trace.nodes.flatMap((id) => {
    const server = now.isUp(id) && readRaftState(now.state(id));
    return server ? [{ ...server, id }] : [];
  });

/** The running leader with the highest term. */
export const highestTermLeader = (now: SystemSnapshot): RunningServer | undefined =>
  runningServers(now)
    .filter(({ role }) => role === 'leader')
    .sort((a, b) => b.currentTerm - a.currentTerm)[0];

const describeEach = (
  before: SystemSnapshot,
  after: SystemSnapshot,
  changesOf: (old: RaftServerState, now: RunningServer) => Iterable<string>,
): string[] =>
  describeNodes(after.frames.trace.nodes, before, after, (oldState, state, id) => {
    const [old, now] = [readRaftState(oldState), readRaftState(state)];
    return old && now ? changesOf(old, { ...now, id }) : [];
  });

/** The RPCs that a server has answered between two snapshots, each with its reply. */
function answeredBy(id: NodeId, before: SystemSnapshot, { frames, count }: SystemSnapshot) {
  const { flights } = frames.index;
  return flights.flatMap(({ from, to, message, end }) => {
    if (to !== id || !end || end.lost || end.event < before.count || end.event >= count) return [];
    const reply = flights.find(({ from, sent }) => from === id && sent > end.event && sent < count);
    return reply?.to === from
      ? [{ from, request: message as RaftMessage, reply: reply.message as RaftMessage }]
      : [];
  });
}

/** Timeouts, votes and changes of leader. A reason is given only if it's true, because a learner's server can be wrong. */
export const describeElections = (before: SystemSnapshot, after: SystemSnapshot): readonly Sentence[] =>
  describeEach(before, after, function* (old, { id, role, currentTerm: term, log }) {
    const hasMajority = runningServers(after).length > after.frames.trace.nodes.length / 2;
    if (role === 'candidate' && old.role !== role)
      yield `heard from no leader before its election timer ran out, so it starts an election for term ${term}.`;
    else if (role === 'candidate' && term > old.currentTerm)
      yield hasMajority
        ? `didn’t win a majority before its timer ran out, so it starts another election, for term ${term}.`
        : 'can’t win a majority while the others are down, so it keeps starting new elections.';
    if (role === 'leader' && old.role !== role)
      yield `has the votes of a majority, so it becomes the **leader** of term ${term}.`;
    if (role !== 'leader' && old.role === 'leader')
      yield term > old.currentTerm
        ? 'sees a higher term, so it steps down.'
        : 'hasn’t heard from a majority for a whole election timeout, so it steps down.';

    for (const { from, request, reply } of answeredBy(id, before, after)) {
      if (request.kind !== 'RequestVote' || reply.kind !== 'RequestVoteReply') continue;
      const votedFor = request.term === old.currentTerm ? old.votedFor : null;
      const objection =
        request.term < old.currentTerm
          ? `term ${request.term} is over`
          : votedFor !== null && votedFor !== from
            ? `it has already voted for ${votedFor === id ? 'itself' : votedFor} in term ${term}`
            : !isUpToDate(request, log) && 'its own log is more up to date';
      if (!reply.voteGranted)
        yield `reject(s) ${from}’s vote request${objection ? `, because ${objection}` : ''}.`;
      else if (objection) yield `votes for ${from}, although ${objection}.`;
      else
        yield `vote(s) for ${from}, because (they|it) (haven’t|hasn’t) voted for anyone else in term ${term}, and ${from}’s log isn’t behind.`;
    }
  });

/** Changes to the logs, and commits. What a follower copies from its leader is routine. */
export function describeReplication(before: SystemSnapshot, after: SystemSnapshot): readonly Sentence[] {
  const decisions = describeEach(before, after, function* (old, now) {
    const { id, role, log, commitIndex } = now;
    const { discarded, added } = logChanges(old, now);
    if (discarded) yield `discard(s) ${discarded}, because the leader’s log is different there.`;
    if (added && role === 'leader') yield describeAppend(log.entries, added);
    if (role === 'leader' && commitIndex > old.commitIndex)
      yield `**commits** the log up to entry ${commitIndex}, because a majority has stored it.`;
    for (const { from, request, reply } of answeredBy(id, before, after)) {
      if (request.kind !== 'AppendEntries' || reply.kind !== 'AppendEntriesReply' || reply.success) continue;
      const { term, prevLogIndex, prevLogTerm } = request;
      const isMissing = old.log.entries[prevLogIndex - old.log.after.index - 1]?.term !== prevLogTerm;
      if (term < old.currentTerm) yield `reject(s) ${from}’s message, because term ${term} is over.`;
      else if (isMissing)
        yield `reject(s) ${from}’s message, because ${id} doesn’t have the entry before it, entry ${prevLogIndex}. The leader has to back up.`;
      else yield `reject(s) ${from}’s message.`;
    }
  });
  const copies = describeEach(before, after, function* (old, now) {
    if (now.role === 'leader') return;
    const { added } = logChanges(old, now);
    if (added) yield `store(s) ${added}.`;
    else if (now.commitIndex > old.commitIndex)
      yield `learn(s) from the leader that the log is committed up to entry ${now.commitIndex}.`;
  });
  return [...decisions, ...copies.map(routine)];
}

/** The entries that a server has discarded and added, such as "entries 3–4", or false for none. */
function logChanges({ log: old }: RaftServerState, { log }: RaftServerState) {
  const conflict = old.entries.findIndex((entry, index) => log.entries[index]?.term !== entry.term);
  const kept = conflict < 0 ? old.entries.length : conflict;
  const upTo = (length: number) =>
    length > kept && entryRange(log.after.index + kept + 1, log.after.index + length);
  return { discarded: upTo(old.entries.length), added: upTo(log.entries.length) };
}

function describeAppend(entries: RaftServerState['log']['entries'], added: string): string {
  const last = entries.at(-1)!;
  if (last.kind === 'no-op')
    return 'appends an empty entry (no-op), because it can commit older entries only along with one of its own term.';
  const isRetry =
    last.kind === 'command' &&
    entries
      .slice(0, -1)
      .some(
        (other) => other.kind === 'command' && other.client === last.client && other.request === last.request,
      );
  return isRetry
    ? `appends the client’s retry as ${added}. It has the same request ID, so the command is applied only once.`
    : `is the leader, so it appends \`${abbreviateCommand(formatEntry(last))}\` as ${added} and sends it to the followers.`;
}
