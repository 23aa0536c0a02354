import type { NodeId } from '../../sim/index.ts';
import { majorityOf } from '../../systems/ordering/quorum/majority.ts';
import { lastIndex } from '../../systems/raft/log.ts';
import type { KeyValueCommand, KeyValues } from '../../systems/raft/key-value.ts';
import type { Message, Reply } from '../../systems/raft/types.ts';
import { routine, type BoxContent, type DiagramLabel, type Sentence } from './diagram.ts';
import { formatList } from '../../lib/text/format-list.ts';
import type { SystemSnapshot } from './system-snapshot.ts';
import { formatEntryRange } from '../../lib/text/format-entry-range.ts';
import { subjectOf } from '../../lib/text/subject.ts';
import { captionText } from '../../sim/trace/description.ts';
import { explainRaftStep } from '../../systems/raft/description/captions.ts';
import {
  commandLabel,
  entryLabel,
  readRaftState,
  readRaftStep,
  sentMessage,
  type RaftServerState,
  type RaftStep,
} from '../../systems/raft/description/server-state.ts';
import { observedSteps } from '../describe-run.ts';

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
          const index = log.base.index + offset + 1;
          return {
            index,
            term: entry.term,
            text: entryLabel(entry),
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
  if (typeof message === 'string') return { text: commandLabel(message) };
  switch (message.kind) {
    case 'AppendEntries': {
      if (message.entries.length === 0) return { text: 'heartbeat', isIdle: true };
      const [first, last] = [message.prevLogIndex + 1, message.prevLogIndex + message.entries.length];
      return {
        text: `Append ${first === last ? '' : `${first}–`}${last}`,
        retryReason: `${from} has no acknowledgment from ${to}, so it resends ${formatEntryRange(first, last)}.`,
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

/** The steps of the servers between two snapshots. */
const raftStepsBetween = ({ count }: SystemSnapshot, after: SystemSnapshot): RaftStep[] =>
  [...observedSteps(after.frames)]
    .filter(([index, { input }]) => index >= count && index < after.count && input.kind !== 'start')
    .flatMap(([, step]) => readRaftStep(step) ?? []);

/** A live diagram shows no times, so its captions leave them out. */
const explain = (step: RaftStep, names: readonly string[]): string =>
  captionText(
    explainRaftStep(
      step.input.kind === 'timer' && step.before.role !== 'leader' ? { ...step, previous: undefined } : step,
      subjectOf(names),
    ),
  );

const voteIn = (step: RaftStep) => sentMessage(step, 'RequestVoteReply', 'PreVoteReply')?.voteGranted;
const successIn = (step: RaftStep) => sentMessage(step, 'AppendEntriesReply')?.success;

/** Whether a step is a decision about the leader, a decision about the log, a follower's routine work, or nothing to tell. */
function topicOf(step: RaftStep): 'election' | 'log' | 'copy' | undefined {
  const { before, after } = step;
  const isNewElection = after.role === 'candidate' && after.currentTerm > before.currentTerm;
  if (before.role !== after.role || isNewElection || voteIn(step) !== undefined) return 'election';
  const isAppendOnly = before.log.entries.every(({ term }, index) => after.log.entries[index]?.term === term);
  if (!isAppendOnly || successIn(step) === false) return 'log';
  if (lastIndex(after.log) === lastIndex(before.log) && after.commitIndex === before.commitIndex)
    return undefined;
  return after.role === 'leader' ? 'log' : 'copy';
}

/** What the servers did between two snapshots, and why. Servers that did the same share a sentence. */
export function describeRaftChanges(
  before: SystemSnapshot,
  after: SystemSnapshot,
  { showsLogs = true } = {},
): readonly Sentence[] {
  const hasMajority = runningServers(after).length >= majorityOf(after.frames.trace.nodes.length);
  const groups = new Map<string, RaftStep[]>();
  for (const step of raftStepsBetween(before, after)) {
    const topic = topicOf(step);
    if (topic !== 'election' && !(topic && showsLogs)) continue;
    const key = explain(step, ['*']);
    if (key) groups.set(key, [...(groups.get(key) ?? []), step]);
  }
  return [...groups.values()].map((group) => {
    const step = group[0]!;
    if (!hasMajority && step.before.role === 'candidate' && step.input.kind === 'timer')
      return `${step.node} can’t win a majority while the others are down, so it keeps starting new elections.`;
    const names = group.map(({ node }) => node);
    const text = describeTrigger(step, names) + explain(step, names).replace(/“(.*?)”/g, '`$1`');
    return topicOf(step) === 'copy' ? routine(text) : text + describeRetry(step);
  });
}

/** What led to a step, if the frame doesn't show it: a leader's silence, or the RPC that is rejected. */
function describeTrigger(step: RaftStep, names: readonly string[]): string {
  const { input, before } = step;
  if (input.kind === 'timer' && before.role === 'follower') return 'No heartbeat arrives in time. ';
  if (input.kind !== 'message' || (successIn(step) ?? voteIn(step)) !== false) return '';
  return `${input.from[0]}’s \`${(input.message as RaftMessage).kind}\` reaches ${formatList(names)}. `;
}

/** Explains why a command is in the log twice. */
function describeRetry({ input, after: { log } }: RaftStep): string {
  const requests = log.entries.map((entry) => entry.kind === 'command' && `${entry.client} ${entry.request}`);
  const last = requests.pop();
  return input.kind === 'request' && last && requests.includes(last)
    ? ' The retry has the same request ID as the original, so it’s applied only once.'
    : '';
}
