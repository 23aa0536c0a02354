import { formatEntryRange } from '../../../lib/text/format-entry-range.ts';
import { formatList } from '../../../lib/text/format-list.ts';
import { subjectOf, type Subject } from '../../../lib/text/subject.ts';
import type { NodeId } from '../../../sim/index.ts';
import {
  captionText,
  effectsOf,
  wrong,
  type Caption,
  type ObservedStep,
} from '../../../sim/trace/description.ts';
import { majorityOf } from '../../ordering/quorum/majority.ts';
import { entryAt, lastIndex, termAt } from '../log.ts';
import type { AppendEntries, AppendEntriesReply, Log, LogIndex, Reply, Server } from '../types.ts';
import { explainElectionTimeout, explainVote, explainVoteCount, startsElection } from './elections.ts';
import {
  entryLabel,
  membersOf,
  readRaftState,
  readRaftStep,
  received,
  sentMessage,
  type RaftStep,
} from './server-state.ts';

/**
 * Says what a Raft server did in a step, and why. It gives a reason only if the trace confirms it: for a server
 * that breaks a rule, “because” turns into “although”.
 */
export function explainRaftStep(observed: ObservedStep, subject: Subject): Caption {
  const step = readRaftStep(observed);
  if (!step) return '';
  if (step.input.kind === 'start') return explainRestart(step);
  return [
    explainStepDown(step, subject),
    checkTermAndVote(step),
    explainInput(step, subject),
    explainCommit(step, subject),
    checkSessions(step, subject),
    checkNewLeader(step),
    checkSentEntries(step),
  ];
}

function explainInput(step: RaftStep, subject: Subject): Caption {
  const { input } = step;
  if (input.kind === 'timer') return input.timer === 'election' && explainElectionTimeout(step, subject);
  if (input.kind === 'request') return explainRequest(step, subject);
  if (input.kind !== 'message') return describeLogChange(step, subject, 'the leader');
  const [message, sender] = [input.message, formatList(input.from)];
  switch (message.kind) {
    case 'RequestVote':
    case 'PreVote':
      return [explainVote(step, subject, sender, message), describeLogChange(step, subject, sender)];
    case 'RequestVoteReply':
    case 'PreVoteReply':
      return explainVoteCount(step, input.from, message);
    case 'AppendEntries':
      return [explainAppend(step, subject, sender, message), explainTimerReset(step, subject, sender)];
    case 'AppendEntriesReply':
      return explainAppendReply(step, subjectOf(input.from), message);
    case 'TimeoutNow':
      return (
        startsElection(step) &&
        `${sender} hands over its leadership, so ${subject.name} starts an election for term ${step.after.currentTerm} immediately.`
      );
    default:
      return describeLogChange(step, subject, sender);
  }
}

function explainRestart(step: RaftStep): Caption {
  const { node, before, after, previous } = step;
  const first = firstDifference(before.log, after.log);
  const losses = formatList(
    [
      after.currentTerm < before.currentTerm && `term ${before.currentTerm}`,
      before.votedFor !== null && after.votedFor === null && `a record of ${voteOf(step)}`,
      first <= lastIndex(before.log) && nameOfEntries(before.log, first, lastIndex(before.log)),
    ].filter((loss) => loss !== false),
  );
  const lossText = `${node} had ${losses} before the crash, but doesn’t get that back from its disk.`;
  const last = nameOfEntry(after.log, after.commitIndex);
  // A server can safely lose the changes of a step that it never told anyone about.
  const published = previous?.sent.length === 0 ? readRaftState(previous.before)! : before;
  const isSafe =
    (after.currentTerm > published.currentTerm ||
      (after.currentTerm === published.currentTerm &&
        (published.votedFor === null || published.votedFor === after.votedFor))) &&
    firstDifference(published.log, after.log) >= firstDifference(published.log, before.log);
  return [
    after.commitIndex > Math.max(before.commitIndex, after.log.base.index) &&
      wrong(
        `commits ${last}`,
        `${node} now treats ${last} as committed, although it didn’t before the crash.`,
      ),
    after.lastApplied > after.commitIndex &&
      wrong(
        `lastApplied ${after.lastApplied}`,
        `${node} treats entry ${after.lastApplied} as applied, although its commit index is ${after.commitIndex}.`,
      ),
    losses && (isSafe ? lossText : wrong('state lost', lossText)),
    first <= lastIndex(before.log) &&
      first <= lastIndex(after.log) &&
      `From entry ${first} on, its disk has ${formatList(after.log.entries.slice(first - after.log.base.index - 1).map((entry) => `“${entryLabel(entry)}”`))}.`,
  ];
}

const voteOf = ({ node, before }: RaftStep) =>
  `its vote for ${before.votedFor === node ? 'itself' : before.votedFor}`;

function checkTermAndVote(step: RaftStep): Caption {
  const { node, before, after } = step;
  if (after.currentTerm < before.currentTerm)
    return wrong(
      `term ${after.currentTerm}`,
      `${node} goes back from term ${before.currentTerm} to term ${after.currentTerm}.`,
    );
  const isCleared =
    after.currentTerm === before.currentTerm && before.votedFor !== null && after.votedFor === null;
  return isCleared && wrong('vote forgotten', `${node} clears ${voteOf(step)} within the same term.`);
}

function explainStepDown({ before, after, input }: RaftStep, { name, it, its, verb }: Subject): Caption {
  if (before.role === 'follower' || after.role !== 'follower' || input.kind !== 'message') return '';
  if (before.role === 'pre-candidate') return '';
  const action =
    before.role === 'leader' ? `${verb('steps')} down` : verb('becomes a follower', 'become followers');
  if (after.currentTerm > before.currentTerm)
    return `${name} ${verb('sees')} term ${after.currentTerm}, which is higher than ${before.currentTerm}, so ${it} ${action}.`;
  return (
    input.message.kind.startsWith('RequestVote') &&
    input.message.term <= before.currentTerm &&
    `${name} ${action}, although the message’s term, ${input.message.term}, isn’t higher than ${its} own.`
  );
}

function explainAppend(
  step: RaftStep,
  subject: Subject,
  leader: NodeId,
  request: AppendEntries<unknown>,
): Caption {
  const { before, after } = step;
  const { name, it, its, verb } = subject;
  const { term, prevLogIndex, prevLogTerm, entries } = request;
  const ownTerm = termAt(before.log, prevLogIndex);
  const rejectReason = [
    term < before.currentTerm && `${it} ${verb('is', 'are')} already in term ${before.currentTerm}`,
    prevLogIndex > lastIndex(before.log) && `${its} log lacks entry ${prevLogIndex}, which must come first`,
    ownTerm !== undefined &&
      ownTerm !== prevLogTerm &&
      `${its} entry ${prevLogIndex} is from term ${ownTerm}, and ${leader}’s from term ${prevLogTerm}`,
  ].find(Boolean);
  const success = sentMessage(step, 'AppendEntriesReply')?.success;
  const change = describeLogChange(step, subject, leader);
  if (success === false) {
    const rejectText = `${name} ${verb('rejects')} ${leader}’s message`;
    return [
      rejectReason || ownTerm === undefined
        ? `${rejectText}${rejectReason ? `: ${rejectReason}` : ''}.`
        : wrong(
            'rejected',
            `${rejectText}, although ${prevLogIndex === 0 ? 'no entry has to come first' : `${its} entry ${prevLogIndex} matches`}.`,
          ),
      // A follower can safely delete an entry that doesn't match the current leader's right away.
      rejectReason && term >= before.currentTerm && firstDifference(before.log, after.log) >= prevLogIndex
        ? captionText(change)
        : change,
    ];
  }
  if (rejectReason && (success || change))
    return [
      wrong('accepted', `${name} ${verb('accepts')} ${leader}’s message, although ${rejectReason}.`),
      change,
    ];
  const [conflict, end] = [firstDifference(before.log, after.log), prevLogIndex + entries.length];
  if (conflict <= Math.min(end, lastIndex(before.log)) && lastIndex(after.log) > end) {
    const staleTail = nameOfEntries(after.log, end + 1, lastIndex(after.log));
    return wrong(
      `keeps ${staleTail}`,
      `${name} ${verb('replaces')} ${nameOfEntry(before.log, conflict)} with ${nameOfEntry(after.log, conflict)}, but ${verb('keeps')} ${staleTail} after it.`,
    );
  }
  if (lastIndex(after.log) > Math.max(end, lastIndex(before.log)))
    return [
      change,
      wrong(
        'extra entries',
        `The message ends at entry ${end}, but ${its} log has grown to ${lastIndex(after.log)} entries.`,
      ),
    ];
  const missing = entries.findIndex(
    (entry, offset) => !hasEntry(after.log, prevLogIndex + offset + 1, entry.term),
  );
  const index = prevLogIndex + missing + 1;
  const stored = missing >= 0 && index >= conflict && entryAt(after.log, index);
  if (success && stored && entryLabel(stored) === entryLabel(entries[missing]!))
    return [
      change,
      wrong(
        `stored with term ${stored.term}`,
        `${name} ${verb('gives')} entry ${index} the term ${stored.term}, although the message has it with term ${entries[missing]!.term}.`,
      ),
    ];
  if (success && missing >= 0)
    return [
      change,
      wrong(
        'not stored',
        `${name} ${verb('acknowledges')} ${leader}’s entry ${index}, although ${its} log doesn’t have it there.`,
      ),
    ];
  if (change || after.commitIndex > before.commitIndex) return change;
  const isNewLeader = after.currentTerm > before.currentTerm || after.role !== before.role;
  if (isNewLeader && after.role === 'follower')
    return `${name} ${verb('follows')} ${leader} as the leader of term ${term}.`;
  return success && `${name} ${verb('has', 'have')} nothing new to store.`;
}

/** Says why a cluster without a leader holds no election. */
function explainTimerReset(step: RaftStep, { name, it, its, verb }: Subject, sender: NodeId): Caption {
  return (
    readRaftState(step.states[sender])?.role === 'follower' &&
    effectsOf(step, 'set-timer').some(({ timer }) => timer === 'election') &&
    `${name} ${verb('resets')} ${its} election timer, so ${it} ${verb('starts')} no election yet.`
  );
}

function explainAppendReply(step: RaftStep, follower: Subject, reply: AppendEntriesReply): Caption {
  const { node, before, after } = step;
  if (
    after.commitIndex > before.commitIndex ||
    after.role !== before.role ||
    after.currentTerm > before.currentTerm
  )
    return '';
  if (after.role !== 'leader') return `${node} is no longer the leader, so the reply changes nothing.`;
  if (!reply.success) {
    const retry = sentMessage(step, 'AppendEntries');
    return retry && `${node} tries ${follower.name} again, starting at entry ${retry.prevLogIndex + 1}.`;
  }
  const { matchIndex } = reply;
  if (!(matchIndex > after.commitIndex) || after.matchIndex === null || reply.term !== after.currentTerm)
    return `${follower.name} ${follower.verb('acknowledges')} ${node} as the leader of term ${reply.term}.`;
  const members = membersOf(step);
  const count = replicasOf(step, matchIndex).filter(
    (each) => each === node || after.matchIndex![each]! >= matchIndex,
  ).length;
  const progressText = `${node} knows that ${count} of ${members.length} servers ${count === 1 ? 'has' : 'have'} ${nameOfEntry(after.log, matchIndex)}`;
  if (count < majorityOf(members.length)) return `${progressText}: not yet a majority.`;
  const term = termAt(after.log, matchIndex);
  const oldestTerm = termAt(after.log, after.commitIndex + 1);
  const oldTermNote =
    oldestTerm === term
      ? ''
      : ` A commit would include entry ${after.commitIndex + 1}, from the earlier term ${oldestTerm}.`;
  return term !== undefined && term < after.currentTerm
    ? `${progressText}, but doesn’t commit it: it’s from the earlier term ${term}.`
    : wrong(
        'no commit',
        `${progressText}: itself and ${count - 1} of its ${members.length - 1} followers. That’s a majority, but it leaves its commit index at ${after.commitIndex}, so the entry can’t be applied.${oldTermNote}`,
      );
}

function explainRequest(step: RaftStep, subject: Subject): Caption {
  const { node, input, before, after, states } = step;
  const reply = effectsOf(step, 'send').find(({ role }) => role === 'reply')?.message as Reply | undefined;
  if (lastIndex(after.log) > lastIndex(before.log)) {
    const appendText = `appends ${nameOfEntry(after.log, lastIndex(after.log))} to its log as entry ${lastIndex(after.log)}`;
    const pending =
      before.log.base.index + 1 + before.log.entries.findLastIndex(({ kind }) => kind === 'configuration');
    return [
      before.role === 'leader' ? `${node} is the leader, so it ${appendText}.` : `${node} ${appendText}.`,
      after.log.entries.at(-1)?.kind === 'configuration' &&
        pending > before.commitIndex &&
        wrong(
          'two changes at once',
          `It starts this change although ${nameOfEntry(before.log, pending)} isn’t committed yet.`,
        ),
      reply?.kind === 'done' &&
        after.commitIndex < lastIndex(after.log) &&
        wrong('responds early', 'It responds, although the entry isn’t committed.'),
    ];
  }
  if (reply?.kind === 'not-leader')
    return before.role !== 'leader' && `${node} isn’t the leader, so it rejects the request.`;
  if (reply?.kind === 'done') {
    const newerServer = Object.keys(states).find(
      (other) => (readRaftState(states[other])?.commitIndex ?? 0) > after.commitIndex,
    );
    return [
      `${node} responds immediately, from its own state.`,
      newerServer &&
        input.kind === 'request' &&
        String(input.command).startsWith('get ') &&
        wrong(
          'stale state',
          `It doesn’t first confirm that it’s the leader, and ${newerServer} has committed more entries.`,
        ),
    ];
  }
  return !reply && sentMessage(step, 'AppendEntries')
    ? `${node} appends nothing, and doesn’t respond in this step. It sends AppendEntries to its followers.`
    : describeLogChange(step, subject, node);
}

function explainCommit(step: RaftStep, { name, verb }: Subject): Caption {
  const { node, before, after, input } = step;
  const { commitIndex, log } = after;
  if (commitIndex < before.commitIndex)
    return wrong(
      `commit index ${commitIndex}`,
      `${node}’s commit index goes back from ${before.commitIndex} to ${commitIndex}.`,
    );
  if (commitIndex === before.commitIndex || log.base.index > lastIndex(before.log)) return '';
  const entries = nameOfEntries(log, before.commitIndex + 1, commitIndex);
  const last = nameOfEntry(log, commitIndex);
  const isLeaderCommit = before.role === 'leader' && after.currentTerm === before.currentTerm;
  if (!isLeaderCommit && after.role !== 'leader') {
    const request = received(step, 'AppendEntries');
    const confirmedIndex =
      request && Math.min(request.leaderCommit, request.prevLogIndex + request.entries.length);
    const commitText = `${name} ${verb('commits')} ${entries}`;
    if (sentMessage(step, 'AppendEntriesReply')?.success === false)
      return wrong(`commits ${last}`, `${commitText} anyway.`);
    if (request && commitIndex > confirmedIndex!)
      return wrong(
        `commits ${last}`,
        `${commitText}, up to entry ${commitIndex}, although ${request.from[0]}’s message confirms the log only up to entry ${confirmedIndex}.`,
      );
    if (input.kind !== 'message' || !replicasOf(step, commitIndex, input.from).length)
      return `${commitText}.`;
    return `${name} ${verb('learns')} from ${formatList(input.from)} that ${entries} ${commitIndex - before.commitIndex > 1 ? 'are' : 'is'} committed.`;
  }
  const [members, replicas, term] = [
    membersOf(step),
    replicasOf(step, commitIndex),
    termAt(log, commitIndex),
  ];
  if (replicas.length < majorityOf(members.length))
    return wrong(
      `commits ${last}`,
      `${node} commits ${entries}, although only ${replicas.length} of ${members.length} servers ${replicas.length === 1 ? 'has' : 'have'} ${entries === last ? 'it' : last}.`,
    );
  const majority = members.includes(node) ? 'A majority' : `A majority of ${formatList(members)}`;
  const commitText = `${majority} has ${last}, so ${node} commits ${entries === last ? 'it' : entries}`;
  if (term !== undefined && term < after.currentTerm)
    return wrong(
      `commits an entry of term ${term}`,
      `${commitText}, although it’s from the earlier term ${term}.`,
    );
  return [
    `${commitText}.`,
    after.role === 'follower' &&
      !members.includes(node) &&
      `${node} is no longer a member, so it steps down.`,
  ];
}

/** A server without client sessions, such as a learner's, is expected to execute a retry again. */
function checkSessions(step: RaftStep, { name, verb }: Subject): Caption {
  const { node, before, after, states } = step;
  const { sessions } = states[node] as Partial<Server<unknown, unknown>>;
  if (!sessions) return '';
  const snapshot = after.lastApplied > before.lastApplied && received(step, 'InstallSnapshot')?.snapshot;
  if (snapshot && snapshot.sessions.length > sessions.length)
    return wrong(
      'sessions lost',
      `${name} ${verb('doesn’t', 'don’t')} get the client sessions from it, which record the executed requests.`,
    );
  return effectsOf(step, 'apply').map(({ position }) => {
    const entry = entryAt(after.log, position);
    const isRetry = Object.values(states)
      .map(readRaftState)
      .some((other) =>
        other?.log.entries.some(
          (each, offset) =>
            each.kind === 'command' &&
            entry?.kind === 'command' &&
            each.client === entry.client &&
            each.request === entry.request &&
            other.log.base.index + offset < Math.min(position - 1, other.commitIndex),
        ),
      );
    return (
      isRetry &&
      wrong(
        'executed twice',
        `${name} ${verb('executes')} entry ${position}, although it’s a retry of a request that already took effect.`,
      )
    );
  });
}

function checkNewLeader({ node, before, after, states }: RaftStep): Caption {
  if (before.role === 'leader' || after.role !== 'leader') return '';
  for (const [name, state] of Object.entries(states)) {
    const other = readRaftState(state);
    if (!other || name === node || other.currentTerm > after.currentTerm) continue;
    const { role, currentTerm, log, commitIndex } = other;
    if (role === 'leader' && currentTerm === after.currentTerm)
      return wrong('second leader', `${name} has already won that term.`);
    const entry = nameOfEntry(log, commitIndex);
    if (!hasEntry(after.log, commitIndex, termAt(log, commitIndex)))
      return wrong(
        `lacks ${entry}`,
        `Its log lacks ${entry}, which ${name} committed as entry ${commitIndex}.`,
      );
  }
  return '';
}

function checkSentEntries(step: RaftStep): Caption {
  const { node, input, before, after } = step;
  const request = sentMessage(step, 'AppendEntries');
  if (!request) return '';
  const sender = input.kind === 'timer' ? `${node}’s ${input.timer} timer fires, and it` : node;
  if (before.role !== 'leader' && after.role !== 'leader')
    return wrong(
      'acts as leader',
      `${sender} sends ${request.entries.length > 0 ? 'entries' : 'heartbeats'} for term ${request.term}, although it’s a ${after.role}.`,
    );
  const { prevLogIndex, prevLogTerm } = request;
  const ownTerm = termAt(after.log, prevLogIndex) ?? prevLogTerm;
  if (ownTerm !== prevLogTerm)
    return wrong(
      `prevLogTerm ${prevLogTerm}`,
      `${sender} sends prevLogTerm ${prevLogTerm}, although its log has term ${ownTerm} at prevLogIndex ${prevLogIndex}.`,
    );
  const index = prevLogIndex + 1;
  const [sent, stored] = [request.entries[0], entryAt(after.log, index)].map(
    (entry) => entry && entryLabel(entry),
  );
  return (
    sent &&
    stored &&
    sent !== stored &&
    wrong(
      `sends ${sent} as entry ${index}`,
      `${sender} sends “${sent}” as entry ${index}, although its own entry ${index} is “${stored}”.`,
    )
  );
}

function describeLogChange(
  { before, after }: RaftStep,
  { name, its, verb }: Subject,
  leader: string,
): Caption {
  const [old, log] = [before.log, after.log];
  if (log.base.index > lastIndex(old))
    return `${name} ${verb('installs')} ${leader}’s snapshot, which covers the log up to entry ${log.base.index}.`;
  const first = firstDifference(old, log);
  const added = first <= lastIndex(log) && nameOfEntries(log, first, lastIndex(log));
  if (first <= lastIndex(old)) {
    const deleted = nameOfEntries(old, first, lastIndex(old));
    const deleteText = `${name} ${verb('deletes')} ${deleted}`;
    return added
      ? `${deleteText}, and ${verb('stores')} ${added} from ${leader} instead.`
      : wrong(
          `deletes ${deleted}`,
          `${deleteText}, although nothing replaces ${first === lastIndex(old) ? 'it' : 'them'}.`,
        );
  }
  if (added) return `${name} ${verb('stores')} ${added}.`;
  return (
    log.base.index > old.base.index &&
    `${name} ${verb('replaces')} ${its} log up to entry ${log.base.index} with a snapshot.`
  );
}

/** The first index at which `log` lacks the entry of `old`, or the one after the end of `old`. */
function firstDifference(old: Log<unknown>, log: Log<unknown>): LogIndex {
  let first = Math.max(old.base.index, log.base.index) + 1;
  while (entryAt(old, first) && termAt(old, first) === termAt(log, first)) first++;
  return first;
}

const hasEntry = (log: Log<unknown>, index: LogIndex, term: number | undefined): boolean =>
  log.base.index > index || (term !== undefined && termAt(log, index) === term);

/** The servers whose logs really have this server's entry, whatever it believes. */
const replicasOf = (step: RaftStep, index: LogIndex, servers = membersOf(step)): readonly NodeId[] =>
  servers.filter((server) => {
    // A model check can leave a server out, and give the leader its acknowledgments.
    if (!(server in step.states)) return (step.after.matchIndex?.[server] ?? 0) >= index;
    const log = readRaftState(step.states[server])?.log;
    return log && hasEntry(log, index, termAt(step.after.log, index));
  });

function nameOfEntry(log: Log<unknown>, index: LogIndex): string {
  const entry = entryAt(log, index);
  if (!entry) return `entry ${index}`;
  if (entry.kind === 'no-op') return `the no-op of term ${entry.term}`;
  return entry.kind === 'configuration' ? `the configuration ${entryLabel(entry)}` : `“${entryLabel(entry)}”`;
}

function nameOfEntries(log: Log<unknown>, first: LogIndex, last: LogIndex): string {
  if (first === last) return nameOfEntry(log, first);
  return last === first + 1 && nameOfEntry(log, first) !== nameOfEntry(log, last)
    ? `${nameOfEntry(log, first)} and ${nameOfEntry(log, last)}`
    : formatEntryRange(first, last);
}
