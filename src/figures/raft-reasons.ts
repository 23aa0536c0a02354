import { formatList } from '../lib/text/format-list.ts';
import { subjectOf, type Subject } from '../lib/text/subject.ts';
import type { NodeId, Time } from '../sim/index.ts';
import { abbreviateCommand } from '../sim/trace/node-summary.ts';
import { majorityOf } from '../systems/ordering/quorum/majority.ts';
import { isUpToDate } from '../systems/raft/election.ts';
import { entryAt, lastIndex, lastTerm, termAt } from '../systems/raft/log.ts';
import type {
  AppendEntries,
  AppendEntriesReply,
  Candidacy,
  Entry,
  Log,
  LogIndex,
  Message,
  VoteReply,
} from '../systems/raft/types.ts';
import { formatEntryRange } from './message-summary.ts';
import { readRaftState, type RaftServerState } from './raft-state.ts';

/** One step of a Raft server. The server can be a learner's, so it may break any rule. */
export interface RaftStep {
  readonly node: NodeId;
  readonly before: RaftServerState;
  readonly after: RaftServerState;
  readonly input:
    | { readonly kind: 'timer'; readonly timer: string; readonly lastHeardFromLeaderAt?: Time | undefined }
    /** `from` has several names if equal replies are explained together. */
    | { readonly kind: 'message'; readonly from: readonly NodeId[]; readonly message: unknown }
    | { readonly kind: 'request'; readonly from: NodeId }
    | { readonly kind: 'other' };
  /** The messages that the server sent in this step, including responses to clients. */
  readonly sent: readonly unknown[];
  /** All servers of the run. */
  readonly nodes: readonly NodeId[];
  /** The state of any server after this step. For one that is down, its last state. */
  readonly stateOf: (node: NodeId) => unknown;
}

/**
 * Says what a Raft server did in a step, and why. It gives a reason only if the states confirm it: for a server
 * that breaks a rule, “because” turns into “although”.
 *
 * @param names the subject of the sentences, if several servers did the same for the same reason
 * @returns whole sentences, or an empty string if there is nothing to explain
 */
export function explainRaftStep(step: RaftStep, names: readonly string[] = [step.node]): string {
  const who = subjectOf(names);
  const sentences = [explainStepDown(step, who), explainInput(step, who), explainCommit(step, who)];
  return sentences.filter(Boolean).join(' ');
}

/** A short label for a log entry: `x=1`, `no-op`, `n1 n2 n3`. */
export function entryLabel(entry: Entry<unknown>): string {
  if (entry.kind === 'no-op') return 'no-op';
  const isConfiguration = entry.kind === 'configuration' && Array.isArray(entry.members);
  return isConfiguration ? entry.members.join(' ') : abbreviateCommand(entry);
}

function explainInput(step: RaftStep, who: Subject): string {
  const { input } = step;
  if (input.kind === 'timer') return explainTimeout(step, who, input.timer, input.lastHeardFromLeaderAt);
  if (input.kind === 'request') return explainRequest(step, who);
  if (input.kind === 'other') return describeLogChange(step, who, 'the leader');
  const message = (input.message ?? {}) as Message<unknown, unknown>;
  const sender = formatList(input.from);
  switch (message.kind) {
    case 'RequestVote':
    case 'PreVote':
      return explainVote(step, who, sender, message);
    case 'RequestVoteReply':
    case 'PreVoteReply':
      return explainVoteCount(step, input.from, message);
    case 'AppendEntries':
      return explainAppend(step, who, sender, message);
    case 'AppendEntriesReply':
      return explainAppendReply(step, subjectOf(input.from), message);
    case 'TimeoutNow':
      return startsElection(step)
        ? `${sender} hands over its leadership, so ${who.name} starts an election for term ${step.after.currentTerm} immediately.`
        : '';
    default:
      return describeLogChange(step, who, sender);
  }
}

const startsElection = ({ before, after }: RaftStep): boolean =>
  (after.role === 'candidate' || after.role === 'leader') && after.currentTerm > before.currentTerm;

const membersOf = ({ after, nodes }: RaftStep): readonly NodeId[] => after.members ?? nodes;

/** The field of the first sent message that has it. */
export const sentField = ({ sent }: RaftStep, field: string): unknown =>
  sent
    .map((message) => (message as Readonly<Record<string, unknown>> | null)?.[field])
    .find((value) => value !== undefined);

function explainStepDown({ before, after, input }: RaftStep, { name, it, verb }: Subject): string {
  if (before.role === 'follower' || after.role !== 'follower' || input.kind !== 'message') return '';
  if (after.currentTerm <= before.currentTerm || before.role === 'pre-candidate') return '';
  const action = before.role === 'leader' ? `${verb('steps')} down` : `${verb('becomes')} a follower`;
  return `${name} ${verb('sees')} term ${after.currentTerm}, which is higher than ${before.currentTerm}, so ${it} ${action}.`;
}

function explainTimeout(step: RaftStep, who: Subject, timer: string, lastHeardAt: Time | undefined): string {
  const { before, after } = step;
  const { name, it, its, verb } = who;
  if (!/elect/i.test(timer)) return '';
  if (before.role === 'leader' && after.role === 'follower')
    return `${name} ${verb('has', 'have')} had no reply from a majority for an election timeout, so ${it} ${verb('steps')} down.`;
  const isPreVote = sentField(step, 'kind') === 'PreVote';
  if (!isPreVote && !startsElection(step)) return '';
  const action = isPreVote
    ? `${verb('asks')} for pre-votes`
    : `${verb('becomes')} ${after.role === 'leader' ? 'the leader of' : verb('a candidate in', 'candidates in')} term ${after.currentTerm}`;
  const fires = `election ${verb('timer fires', 'timers fire')}, so ${it} ${action}.`;
  const Its = its === 'its' ? 'Its' : 'Their';
  if (before.role === 'candidate')
    return `${name} ${verb('hasn’t', 'haven’t')} won term ${before.currentTerm}. ${Its} ${fires}`;
  return lastHeardAt === undefined || before.role === 'leader'
    ? `${name}’s ${fires}`
    : `${name} last heard from a leader at ${lastHeardAt} ms. ${Its} ${fires}`;
}

function explainVote(
  step: RaftStep,
  who: Subject,
  candidate: string,
  request: Candidacy & { readonly kind: string },
): string {
  const { name, it, verb } = who;
  const isPreVote = request.kind === 'PreVote';
  const isGranted = sentField(step, 'voteGranted');
  const objection = objectionToVote(step.before, who, candidate, request, isPreVote);
  if (isGranted === undefined) return '';
  if (isGranted) {
    const action = isPreVote ? `would vote for ${candidate}` : `${verb('votes')} for ${candidate}`;
    if (objection) return `${name} ${action}, although ${objection}.`;
    const isFree = isPreVote ? '' : `${it} hadn’t voted for anyone else, and `;
    return `${name} ${action}: ${isFree}${candidate}’s log is up to date.`;
  }
  const { role, leader } = step.before;
  const loyalty =
    role === 'leader' ? 'it’s the leader' : leader && `${it} still ${verb('follows')} ${leader}`;
  const reason = objection ?? (isPreVote && loyalty);
  return `${name} ${verb('denies', 'deny')} the ${isPreVote ? 'pre-vote' : 'vote'}${reason ? `: ${reason}` : ''}.`;
}

/** The rule of the RequestVote receiver that forbids this vote, as a clause. */
function objectionToVote(
  { currentTerm, votedFor, log }: RaftServerState,
  { name, it, its, verb }: Subject,
  candidate: string,
  request: Candidacy,
  isPreVote: boolean,
): string | undefined {
  const isSameTerm = request.term === currentTerm;
  if (request.term < currentTerm || (isPreVote && isSameTerm))
    return `${it} ${verb('is', 'are')} already in term ${currentTerm}`;
  if (isSameTerm && votedFor !== null && votedFor !== candidate)
    return `${it} already voted for ${votedFor === name ? 'itself' : votedFor} in term ${currentTerm}`;
  if (isUpToDate(request, log)) return undefined;
  return request.lastLogTerm === lastTerm(log)
    ? `${its} log is longer than ${candidate}’s`
    : `${its} log ends in term ${lastTerm(log)}, and ${candidate}’s ${request.lastLogIndex === 0 ? 'is empty' : `only in term ${request.lastLogTerm}`}`;
}

function explainVoteCount(step: RaftStep, voters: readonly NodeId[], reply: VoteReply): string {
  const { node, before, after } = step;
  const isPreVote = reply.kind === 'PreVoteReply';
  const [noun, size] = [isPreVote ? 'pre-votes' : 'votes', membersOf(step).length];
  const hasWon = isPreVote ? startsElection(step) : after.role === 'leader' && before.role !== 'leader';
  if (hasWon) {
    const result = `${after.role === 'leader' ? 'the leader of' : 'a candidate in'} term ${after.currentTerm}`;
    const count = new Set([...before.votes, ...(reply.voteGranted ? voters : [])]).size;
    if (!isPreVote && reply.term < before.currentTerm)
      return `${node} counts a vote from term ${reply.term}, and becomes ${result}.`;
    // A learner's server can keep its votes anywhere.
    if (!before.votes.includes(node)) return `${node} becomes ${result}.`;
    return count >= majorityOf(size)
      ? `With its own, ${node} has ${count} of ${size} ${noun}, a majority, so it becomes ${result}.`
      : `${node} becomes ${result}, although it has only ${count} of ${size} ${noun}.`;
  }
  if (before.role === 'leader' && after.role === 'leader')
    return `${node} has already won, so the reply changes nothing.`;
  if (after.role !== (isPreVote ? 'pre-candidate' : 'candidate')) {
    if (after.currentTerm > before.currentTerm)
      return before.role === 'candidate' || before.role === 'leader'
        ? ''
        : `${node} learns of term ${after.currentTerm} from the reply.`;
    return `${node} is no longer collecting ${noun}.`;
  }
  if (!isPreVote && reply.term < after.currentTerm && after.votes.length === before.votes.length)
    return `${node} ignores this reply from term ${reply.term}: it’s now in term ${after.currentTerm}.`;
  const count = new Set(after.votes).size;
  if (!after.votes.includes(node)) return '';
  const answer = `${formatList(voters)} said ${reply.voteGranted ? 'yes' : 'no'}.`;
  return `${answer} With its own, ${node} has ${count} of ${size} ${noun}. A majority is ${majorityOf(size)}.`;
}

function explainAppend(
  step: RaftStep,
  who: Subject,
  leader: string,
  request: AppendEntries<unknown>,
): string {
  const { before, after } = step;
  const { name, it, its, verb } = who;
  const { term, prevLogIndex, prevLogTerm } = request;
  const isStale = term < before.currentTerm;
  if (sentField(step, 'success') === false) {
    const rejects = `${name} ${verb('rejects')} ${leader}’s message`;
    const ownTerm = termAt(before.log, prevLogIndex);
    if (isStale) return `${rejects}: ${it} ${verb('is', 'are')} already in term ${before.currentTerm}.`;
    if (prevLogIndex > lastIndex(before.log))
      return `${rejects}: ${its} log lacks entry ${prevLogIndex}, which must come first.`;
    return ownTerm === undefined || ownTerm === prevLogTerm
      ? `${rejects}.`
      : `${rejects}: ${its} entry ${prevLogIndex} is from term ${ownTerm}, and ${leader}’s from term ${prevLogTerm}.`;
  }
  const change = describeLogChange(step, who, leader);
  if (isStale && change) return `${leader}’s term ${term} is over, but its message is accepted. ${change}`;
  const isNewLeader = after.currentTerm > before.currentTerm || after.role !== before.role;
  const follows = `${name} ${verb('follows')} ${leader}, the leader of term ${term}.`;
  if (change || after.commitIndex > before.commitIndex) return change;
  if (isNewLeader && after.role === 'follower') return follows;
  return sentField(step, 'success') === true ? `${name} ${verb('has', 'have')} nothing new to store.` : '';
}

function explainAppendReply(step: RaftStep, follower: Subject, reply: AppendEntriesReply): string {
  const { node, before, after } = step;
  if (before.role !== 'leader')
    return after.currentTerm > before.currentTerm || after.role !== before.role
      ? ''
      : `${node} is no longer the leader, so the reply changes nothing.`;
  if (after.role !== 'leader' || after.commitIndex > before.commitIndex) return '';
  if (!reply.success)
    return sentField(step, 'kind') === undefined
      ? ''
      : `${node} goes back in its log, and sends ${follower.name} what comes earlier.`;
  const { matchIndex } = reply;
  if (!(matchIndex > after.commitIndex) || after.matchIndex === null || reply.term !== after.currentTerm)
    return `${follower.name} ${follower.verb('acknowledges')} ${node} as the leader of term ${reply.term}.`;
  const members = membersOf(step);
  const count = members.filter((each) => each === node || after.matchIndex![each]! >= matchIndex).length;
  const knows = `${node} knows that ${count} of ${members.length} servers ${count === 1 ? 'has' : 'have'} ${nameOfEntry(after.log, matchIndex)}`;
  if (count < majorityOf(members.length)) return `${knows}: not yet a majority.`;
  const term = termAt(after.log, matchIndex);
  return term !== undefined && term < after.currentTerm
    ? `${knows}, but doesn’t commit it: it’s from the earlier term ${term}.`
    : `${knows}.`;
}

function explainRequest(step: RaftStep, who: Subject): string {
  const { node, before, after } = step;
  if (lastIndex(after.log) > lastIndex(before.log)) {
    const appends = `appends ${nameOfEntry(after.log, lastIndex(after.log))} to its log`;
    return before.role === 'leader' ? `${node} is the leader, so it ${appends}.` : `${node} ${appends}.`;
  }
  switch (sentField(step, 'kind')) {
    case 'not-leader':
      return before.role === 'leader' ? '' : `${node} isn’t the leader, so it rejects the request.`;
    case 'AppendEntries': {
      const waits = `${node} appends nothing. Before it responds, it contacts its followers.`;
      return termAt(after.log, after.commitIndex) === after.currentTerm
        ? waits
        : `${waits} Until it commits an entry of its own term, its commit index may be out of date.`;
    }
    case 'done':
      return describeLogChange(step, who, node) || `${node} responds immediately, from its own state.`;
    default:
      return describeLogChange(step, who, node);
  }
}

function explainCommit(step: RaftStep, { name, verb }: Subject): string {
  const { node, before, after, input } = step;
  const { commitIndex, log } = after;
  if (commitIndex <= before.commitIndex || log.after.index > lastIndex(before.log)) return '';
  const entries = nameOfEntries(log, before.commitIndex + 1, commitIndex);
  const isOwnDecision = before.role === 'leader' && after.currentTerm === before.currentTerm;
  if (!isOwnDecision && after.role !== 'leader') {
    const source = input.kind === 'message' ? ` from ${formatList(input.from)}` : '';
    const are = commitIndex - before.commitIndex > 1 ? 'are' : 'is';
    return `${name} ${verb('learns')}${source} that ${entries} ${are} committed.`;
  }
  const members = membersOf(step);
  const term = termAt(log, commitIndex);
  const holders = members.filter((member) => {
    const other = readRaftState(step.stateOf(member))?.log;
    return other && (other.after.index > commitIndex || (term && termAt(other, commitIndex) === term));
  });
  const last = nameOfEntry(log, commitIndex);
  if (holders.length < majorityOf(members.length))
    return `${node} commits ${entries}, although only ${holders.length} of ${members.length} servers ${holders.length === 1 ? 'has' : 'have'} ${entries === last ? 'it' : last}.`;
  const majority = members.includes(node) ? 'a majority' : `a majority of ${formatList(members)}`;
  const commits = `${node} now knows that ${majority} has ${last}, so it commits ${entries === last ? 'it' : entries}`;
  if (term !== undefined && term < after.currentTerm)
    return `${commits}, although it’s from the earlier term ${term}.`;
  return after.role === 'follower' && !members.includes(node)
    ? `${commits}. ${node} is no longer a member, so it steps down.`
    : `${commits}.`;
}

function describeLogChange(
  { before, after }: RaftStep,
  { name, its, verb }: Subject,
  leader: string,
): string {
  const [old, log] = [before.log, after.log];
  if (log.after.index > lastIndex(old))
    return `${name} ${verb('installs')} ${leader}’s snapshot, which covers the log up to entry ${log.after.index}.`;
  let first = Math.max(old.after.index, log.after.index) + 1;
  while (entryAt(old, first) && termAt(old, first) === termAt(log, first)) first++;
  const added = first <= lastIndex(log) && nameOfEntries(log, first, lastIndex(log));
  if (first <= lastIndex(old)) {
    const deletes = `${name} ${verb('deletes')} ${nameOfEntries(old, first, lastIndex(old))}`;
    return added
      ? `${deletes} and ${verb('stores')} ${added} instead: ${its} log must match ${leader}’s.`
      : `${deletes}, although nothing replaces ${first === lastIndex(old) ? 'it' : 'them'}.`;
  }
  if (added) return `${name} ${verb('stores')} ${added}.`;
  return log.after.index > old.after.index
    ? `${name} ${verb('replaces')} ${its} log up to entry ${log.after.index} with a snapshot.`
    : '';
}

function nameOfEntry(log: Log<unknown>, index: LogIndex): string {
  const entry = entryAt(log, index);
  if (!entry) return `entry ${index}`;
  if (entry.kind === 'no-op') return `the no-op of term ${entry.term}`;
  return entry.kind === 'configuration' ? `the configuration ${entryLabel(entry)}` : `“${entryLabel(entry)}”`;
}

function nameOfEntries(log: Log<unknown>, first: LogIndex, last: LogIndex): string {
  if (first === last) return nameOfEntry(log, first);
  return last === first + 1
    ? `${nameOfEntry(log, first)} and ${nameOfEntry(log, last)}`
    : formatEntryRange(first, last);
}
