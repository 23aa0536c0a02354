import { formatList } from '../../../lib/text/format-list.ts';
import type { Subject } from '../../../lib/text/subject.ts';
import {
  earlierSteps,
  literalLabel,
  wrong,
  type Caption,
  type ObservedStep,
  type SystemDescription,
} from '../../../sim/trace/description.ts';
import { responseLabel, sameRequest } from '../request.ts';
import { majorityOf } from './majority.ts';
import type { QuorumReplicationState } from './member.ts';
import type { QuorumLog, QuorumMessage } from './messages.ts';

type Step = ObservedStep<QuorumReplicationState, QuorumMessage>;

const quote = (entries: QuorumLog<string>) => formatList(entries.map(({ command }) => `“${command}”`));

export const quorumDescription: SystemDescription<QuorumReplicationState, QuorumMessage> = {
  legend: 'A replica’s boxes are its log. Each new leader has a higher term.',
  message(message) {
    switch (message.kind) {
      case 'store':
        return message.entries.length > 0
          ? { text: `store ${message.entries.map(({ command }) => command).join(', ')}` }
          : { text: 'heartbeat', visibility: 'routine' };
      case 'stored':
        return { text: 'ack', isReply: true, visibility: 'routine' };
      case 'prepare':
        return { text: `follow me in term ${message.term}` };
      case 'promise':
        return { text: 'yes, here’s my log', isReply: true, visibility: 'always' };
    }
  },
  response: responseLabel,
  state: ({ role, term, log, commit }) => ({
    role: role.kind,
    term,
    cells: log.map(({ command }, index) => ({
      label: literalLabel(command),
      index: index + 1,
      isCommitted: index < commit,
    })),
  }),
  caption(step, subject) {
    const { input, before, after } = step;
    const { name, it, verb } = subject;
    if (input.kind === 'start') return '';
    if (after.role.kind === 'candidate')
      return (
        after.term > before.term &&
        `${name} ${verb('has', 'have')} heard from no leader, so ${it} ${verb('tries', 'try')} to take over in term ${after.term}.`
      );
    if (after.role.kind === 'follower') return explainFollower(step, subject);
    const added = quote(after.log.slice(before.log.length));
    return [
      before.role.kind === 'leader'
        ? added && `${name} appends it to its log.`
        : `${name} has enough replies to become the leader, and continues from the most recent log among them and its own.`,
      explainCommit(step),
    ];
  },
};

function explainFollower({ input, before, after }: Step, { name, verb }: Subject): Caption {
  if (input.kind !== 'message') return '';
  const onlyIn = (log: QuorumLog<string>, other: QuorumLog<string>) =>
    log.filter((entry, index) => !other[index] || !sameRequest(entry, other[index]));
  const [deleted, added] = [quote(onlyIn(before.log, after.log)), quote(onlyIn(after.log, before.log))];
  const lost = quote(onlyIn(before.log.slice(0, before.commit), after.log));
  const committed = quote(after.log.slice(before.commit, after.commit));
  const deletionText = `${name} ${verb('deletes')} ${deleted}, which the new leader’s log doesn’t have.`;
  return [
    after.term > before.term && `${name} ${verb('moves')} to ${input.from[0]}’s term ${after.term}.`,
    lost ? wrong(`loses ${lost}`, deletionText) : deleted && deletionText,
    added && `${name} ${verb('stores')} ${added}.`,
    committed && `${name} ${verb('learns')} that the leader has committed ${committed}.`,
  ];
}

/** A learner's code does the leader's counting, so this counts the acknowledgments in the trace. */
function explainCommit(step: Step): Caption {
  const { node, input, before, after } = step;
  const { members, log, commit, term } = after;
  const isCommit = commit > before.commit;
  const position = isCommit
    ? commit
    : input.kind === 'message' && input.message.kind === 'stored'
      ? input.message.position
      : 0;
  if (position <= before.commit) return '';
  const countAcks = (steps: readonly Step[]) =>
    1 +
    new Set(
      steps.flatMap(({ input }) =>
        input.kind === 'message' &&
        input.message.kind === 'stored' &&
        input.message.term === term &&
        input.message.position >= position
          ? input.from
          : [],
      ),
    ).size;
  const earlier = earlierSteps(step);
  const count = countAcks([step, ...earlier]);
  if (!isCommit && count === countAcks(earlier)) return '';
  const tally = `${count} of ${members.length}`;
  const ackSummary = `Counting ${node}, ${tally} replicas ${count === 1 ? 'has' : 'have'} acknowledged ${quote(log.slice(position - 1, position)) || `position ${position}`}`;
  if (count < majorityOf(members.length))
    return isCommit
      ? wrong(`only ${tally}`, `${ackSummary}. ${node} commits it, although that’s not a majority.`)
      : `${ackSummary}: not yet a majority.`;
  return isCommit
    ? `${ackSummary}, so ${node} commits it.`
    : wrong('no commit', `${ackSummary}. That’s a majority, but ${node} doesn’t commit it.`);
}
