/** The captions of an election. A faulty server's state can be wrong, so votes are counted from its messages. */
import { capitalize } from '../../../lib/text/capitalize.ts';
import { formatList } from '../../../lib/text/format-list.ts';
import type { Subject } from '../../../lib/text/subject.ts';
import type { NodeId } from '../../../sim/index.ts';
import { earlierSteps, wrong, type Caption } from '../../../sim/trace/description.ts';
import { majorityOf } from '../../ordering/quorum/majority.ts';
import { isUpToDate } from '../election.ts';
import { lastIndex, lastTerm } from '../log.ts';
import type { VoteRequest, Term, VoteReply } from '../types.ts';
import { membersOf, readRaftState, received, sentMessage, type RaftStep } from './server-state.ts';

export const startsElection = ({ before, after }: RaftStep): boolean =>
  (after.role === 'candidate' || after.role === 'leader') && after.currentTerm > before.currentTerm;

export function explainElectionTimeout(step: RaftStep, { name, it, its, verb }: Subject): Caption {
  const { node, before, after } = step;
  const timerText = `election ${verb('timer fires', 'timers fire')}`;
  if (before.role === 'leader' && after.role === 'follower') {
    const recent = earlierSteps(step, ({ input }) => input.kind !== 'timer' || input.timer !== 'election');
    const repliers = new Set(recent.flatMap((each) => received(each, 'AppendEntriesReply')?.from ?? []));
    return repliers.size + 1 < majorityOf(membersOf(step).length)
      ? `${name} ${verb('has', 'have')} had no reply from a majority for an election timeout, so ${it} ${verb('steps')} down.`
      : `${name}’s ${timerText}, and ${it} ${verb('steps')} down.`;
  }
  const isPreVote = sentMessage(step, 'PreVote');
  if (!isPreVote && !startsElection(step)) return '';
  const action = isPreVote
    ? `${verb('asks')} for pre-votes`
    : `${verb('becomes')} ${after.role === 'leader' ? 'the leader of' : verb('a candidate in', 'candidates in')} term ${after.currentTerm}`;
  const lastContact = earlierSteps(step, (each) => readRaftState(each.after)?.role !== 'leader').find(
    (each) =>
      (received(each, 'AppendEntries', 'InstallSnapshot')?.term ?? -1) >=
      readRaftState(each.before)!.currentTerm,
  );
  const cause =
    before.role === 'candidate'
      ? `${verb('hasn’t', 'haven’t')} won term ${before.currentTerm}`
      : lastContact && `last heard from a leader at ${lastContact.at} ms`;
  const ownVote =
    !isPreVote && after.votedFor === node ? ` and ${verb('votes for itself', 'vote for themselves')}` : '';
  const oldVotes = formatList(after.votes.filter((voter) => voter !== node));
  const requestTerm = sentMessage(step, 'RequestVote')?.term ?? after.currentTerm;
  return [
    `${cause ? `${name} ${cause}. ${capitalize(its)}` : `${name}’s`} ${timerText}, so ${it} ${action}${ownVote}.`,
    !isPreVote &&
      after.votedFor !== node &&
      wrong('no vote for itself', `${node} doesn’t record a vote for itself.`),
    requestTerm !== after.currentTerm &&
      wrong(
        `asks in term ${requestTerm}`,
        `${node} sends RequestVote with term ${requestTerm}, although it’s in term ${after.currentTerm}.`,
      ),
    oldVotes &&
      wrong(
        `keeps vote of ${oldVotes}`,
        `${node} still counts the vote of ${oldVotes} from an earlier election.`,
      ),
  ];
}

export function explainVote(
  step: RaftStep,
  subject: Subject,
  candidate: NodeId,
  request: VoteRequest,
): Caption {
  const { name, it, its, verb } = subject;
  const reply = sentMessage(step, 'RequestVoteReply', 'PreVoteReply');
  if (!reply) return '';
  const isPreVote = reply.kind === 'PreVoteReply';
  const denyReason = reasonToDeny(step, subject, candidate, request, isPreVote);
  const { log } = step.before;
  const winsByTerm = request.lastLogTerm > lastTerm(log) && request.lastLogIndex <= lastIndex(log);
  const grantReason = `${isPreVote ? '' : `${it} hadn’t voted for anyone else, and `}${candidate}’s log ${winsByTerm ? `ends in a later term, ${request.lastLogTerm}` : 'is up to date'}`;
  if (reply.voteGranted) {
    const voteText = `${name} ${isPreVote ? 'would vote' : verb('votes')} for ${candidate}`;
    if (denyReason) return wrong(`votes for ${candidate}`, `${voteText}, although ${denyReason}.`);
    if (!isPreVote && reply.term !== request.term)
      return wrong(
        `replies with term ${reply.term}`,
        `${voteText} in term ${request.term}, but ${its} reply says term ${reply.term}.`,
      );
    return isPreVote || step.after.votedFor === candidate
      ? `${voteText}: ${grantReason}.`
      : wrong('vote not recorded', `${voteText}, but ${verb('doesn’t', 'don’t')} record that in votedFor.`);
  }
  const { role, leader, votedFor } = step.after;
  const leaderReason =
    role === 'leader' ? 'it’s the leader' : leader && `${it} still ${verb('follows')} ${leader}`;
  const reason = denyReason ?? (isPreVote && leaderReason);
  const denyText = `${name} ${verb('denies', 'deny')} the ${isPreVote ? 'pre-vote' : 'vote'}`;
  if (reason || isPreVote) return `${denyText}${reason ? `: ${reason}` : ''}.`;
  return [
    wrong('vote denied', `${denyText}, although in term ${request.term} ${grantReason}.`),
    votedFor !== null && `${capitalize(its)} votedFor is ${votedFor}.`,
  ];
}

/** The rule of the RequestVote receiver that forbids this vote, as a clause. */
function reasonToDeny(
  step: RaftStep,
  { it, its, verb }: Subject,
  candidate: NodeId,
  request: VoteRequest,
  isPreVote: boolean,
): string | undefined {
  const { currentTerm, log } = step.before;
  if (request.term < currentTerm || (isPreVote && request.term === currentTerm))
    return `${it} ${verb('is', 'are')} already in term ${currentTerm}`;
  const other = !isPreVote && earlierVotes(step, request.term).find((each) => each !== candidate);
  if (other)
    return `${it} already voted for ${other === step.node ? verb('itself', 'themselves') : other} in term ${request.term}`;
  if (isUpToDate(request, log)) return undefined;
  return request.lastLogTerm === lastTerm(log)
    ? `${its} log is longer than ${candidate}’s`
    : `${its} log ends in term ${lastTerm(log)}, and ${candidate}’s ${request.lastLogIndex === 0 ? 'is empty' : `only in term ${request.lastLogTerm}`}`;
}

/** Whom the server has voted for in a term, even if it has forgotten that since. */
const earlierVotes = (step: RaftStep, term: Term): readonly NodeId[] =>
  earlierSteps(step).flatMap((each) => {
    // A server can persist a vote, and crash before it replies.
    const recovered = each.input.kind === 'start' && readRaftState(each.after);
    if (recovered) return recovered.currentTerm === term ? (recovered.votedFor ?? []) : [];
    if (sentMessage(each, 'RequestVote') && readRaftState(each.after)?.currentTerm === term) return each.node;
    const reply = sentMessage(each, 'RequestVoteReply');
    return reply?.voteGranted && (received(each, 'RequestVote') ?? reply).term === term ? reply.to : [];
  });

export function explainVoteCount(step: RaftStep, voters: readonly NodeId[], reply: VoteReply): Caption {
  const { node, before, after } = step;
  const isPreVote = reply.kind === 'PreVoteReply';
  const [noun, members] = [isPreVote ? 'pre-votes' : 'votes', membersOf(step)];
  const granted = isPreVote
    ? [...before.votes, ...(reply.voteGranted ? voters : [])]
    : [step, ...earlierSteps(step)].flatMap((each) => {
        const vote = received(each, 'RequestVoteReply');
        return vote?.voteGranted && vote.term === after.currentTerm ? vote.from : [];
      });
  const hasOwnVote = isPreVote || before.votedFor === node || after.votedFor === node;
  const ownVoteText = hasOwnVote ? 'With its own' : 'Without its own';
  const count = members.filter((member) => (member === node ? hasOwnVote : granted.includes(member))).length;
  const [tally, majority] = [`${count} of ${members.length} ${noun}`, majorityOf(members.length)];
  const isStale = !isPreVote && reply.term < before.currentTerm;
  if (isPreVote ? startsElection(step) : after.role === 'leader' && before.role !== 'leader') {
    const roleText = `becomes ${after.role === 'leader' ? 'the leader of' : 'a candidate in'} term ${after.currentTerm}`;
    if (isStale)
      return wrong(
        `vote from term ${reply.term}`,
        `${node} counts a vote from term ${reply.term}, and ${roleText}.`,
      );
    return count >= majority
      ? `${ownVoteText}, ${node} has ${tally}, a majority, so it ${roleText}.`
      : wrong(
          `only ${tally}`,
          `${node} ${roleText}, although it has only ${tally}${isPreVote ? '' : ' from this term'}.`,
        );
  }
  if (before.role === 'leader' && after.role === 'leader')
    return `${node} has already won, so the reply changes nothing.`;
  if (after.role !== (isPreVote ? 'pre-candidate' : 'candidate')) {
    if (before.role !== after.role && before.role !== 'pre-candidate') return '';
    return after.currentTerm > before.currentTerm
      ? `${node} learns of term ${after.currentTerm} from the reply.`
      : `${node} is no longer collecting ${noun}.`;
  }
  if (isStale && after.votes.length === before.votes.length)
    return `${node} ignores this reply from term ${reply.term}: it’s now in term ${after.currentTerm}.`;
  const tallyText = `${formatList(voters)} said ${reply.voteGranted ? 'yes' : 'no'}. ${ownVoteText}, ${node} has ${tally}`;
  const recordedVoters = after.votes.length < count && formatList(after.votes);
  return count < majority || step.effects.some(({ kind }) => kind === 'syncing')
    ? `${tallyText}. A majority is ${majority}.`
    : wrong(
        'not leader',
        `${tallyText}, a majority, but it ${recordedVoters ? `has recorded only ${recordedVoters} as voting for it, and ` : ''}remains a candidate.`,
      );
}
