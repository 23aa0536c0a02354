import { abbreviateCommand } from '../../sim/trace/node-summary.ts';
import type { NodeId } from '../../sim/index.ts';
import type { KeyValueCommand, KeyValues } from '../../systems/raft/key-value.ts';
import { formatEntry } from '../../systems/raft/server-view.ts';
import type { Message, Reply } from '../../systems/raft/types.ts';
import { readRaftState, type RaftServerState } from '../raft-state.ts';
import type { BoxContent, DiagramLabel } from './diagram.ts';
import { groupIntoSentences } from './describe.ts';
import type { SystemSnapshot } from './system-snapshot.ts';

/** The parts that all diagrams of a Raft cluster share. They work for a learner's servers, too. */

export const serverDisplayName = (id: NodeId): string => id.replace(/^n(?=\d+$)/, 'Server ');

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

const range = (first: number, last: number) => (first === last ? `${first}` : `${first}–${last}`);

export function raftMessageLabel(
  message: Message<KeyValues, KeyValueCommand> | Reply | KeyValueCommand,
): DiagramLabel {
  if (typeof message === 'string') return { kind: 'command', text: abbreviateCommand(message) };
  switch (message.kind) {
    case 'AppendEntries': {
      const { prevLogIndex: last, entries } = message;
      return entries.length === 0
        ? { kind: 'message', text: 'heartbeat', isIdle: true }
        : { kind: 'message', text: `Append ${range(last + 1, last + entries.length)}` };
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
      return { kind: 'message', text: message.kind };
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

/** Elections, changes to the logs, and commits. */
export const describeRaftChanges = (before: SystemSnapshot, after: SystemSnapshot): readonly string[] =>
  groupIntoSentences(
    runningServers(after).flatMap((server) => {
      const old = before.isUp(server.id) && readRaftState(before.state(server.id));
      return old
        ? [...changesOf(old, server)].map((change) => [serverDisplayName(server.id), change] as const)
        : [];
    }),
  );

function* changesOf(old: RaftServerState, now: RunningServer): Generator<string> {
  const entries = (first: number, last: number) =>
    `${first === last ? 'entry' : 'entries'} ${range(first, last)}`;
  const { role, currentTerm: term, votedFor, log, commitIndex } = now;
  if (role === 'candidate' && (old.role !== role || term > old.currentTerm))
    yield `time(s) out and start(s) an election for term ${term}.`;
  if (role === 'leader' && old.role !== role)
    yield `win(s) a majority and become(s) the **leader** of term ${term}.`;
  if (role !== 'leader' && old.role === 'leader')
    yield term > old.currentTerm
      ? 'see(s) a higher term and step(s) down.'
      : 'lose(s) contact with the majority and step(s) down.';
  if (votedFor !== null && votedFor !== now.id && (votedFor !== old.votedFor || term !== old.currentTerm))
    yield `vote(s) for ${serverDisplayName(votedFor)}.`;

  const offset = log.after.index;
  const conflict = old.log.entries.findIndex((entry, index) => log.entries[index]?.term !== entry.term);
  const kept = conflict < 0 ? old.log.entries.length : conflict;
  if (conflict >= 0)
    yield `discard(s) ${entries(offset + kept + 1, offset + old.log.entries.length)}, which the leader doesn’t have.`;
  if (log.entries.length > kept) {
    const added = entries(offset + kept + 1, offset + log.entries.length);
    const last = log.entries.at(-1)!;
    const isRetry =
      last.kind === 'command' &&
      log.entries.some(
        (other) =>
          other !== last &&
          other.kind === 'command' &&
          other.client === last.client &&
          other.request === last.request,
      );
    if (role !== 'leader') yield `store(s) ${added}.`;
    else if (isRetry)
      yield `append(s) the client’s retry as ${added}. It has the same request ID, so the command is applied only once.`;
    else if (last.kind === 'no-op') yield `append(s) an empty entry (no-op) for the new term.`;
    else yield `append(s) \`${abbreviateCommand(formatEntry(last))}\` as ${added}.`;
  }
  if (commitIndex > old.commitIndex)
    yield role === 'leader'
      ? `**commit(s)** the log up to entry ${commitIndex}, which a majority has stored.`
      : `learn(s) that the log is committed up to entry ${commitIndex}.`;
}
