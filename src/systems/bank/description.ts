import { formatList } from '../../lib/text/format-list.ts';
import { wrong, type Caption, type SystemDescription } from '../../sim/trace/description.ts';
import { raftDescription } from '../raft/description/index.ts';
import { readRaftState, readRaftStep, type RaftStep } from '../raft/description/server-state.ts';
import { formatEntry } from '../raft/server-view.ts';
import type { Reply } from '../raft/types.ts';
import { formatMoney } from './fees.ts';
import type { AuditTrailMessage } from './statement-node.ts';
import type { BankSnapshot } from './types.ts';

/** The bank as the leader has it. The bugs of this exercise are in the state machine, so Raft is left out. */
export const bankDescription: SystemDescription<unknown, AuditTrailMessage, string, Reply> = {
  legend:
    'A request starts with its idempotency key, such as a1. Only the leader’s bank is shown, without Raft’s messages.',
  names: {
    statement: 'the read model',
    clock: 'the clock',
    office: 'the office',
    'Ana-phone': 'Ana’s phone',
    'Ana-laptop': 'Ana’s laptop',
    'Ben-phone': 'Ben’s phone',
  },
  message: ({ kind }) => ({ text: kind, drawn: 'never' }),
  response: (reply) =>
    reply.kind === 'done' ? { text: String(reply.output) } : raftDescription.response(reply),
  state(state) {
    const server = readRaftState(state);
    if (server?.role !== 'leader') return server ? { role: 'follower' } : {};
    const { accounts } = server.machine as BankSnapshot;
    return {
      role: 'leader',
      text: Object.entries(accounts)
        .map(([name, { balance }]) => `${name}: ${formatMoney(balance)}`)
        .join(', '),
    };
  },
  caption(observed) {
    const step = readRaftStep(observed);
    if (!step || step.input.kind === 'start') return '';
    const [wasLeader, isLeader] = [step.before.role === 'leader', step.after.role === 'leader'];
    if (wasLeader !== isLeader)
      return `${step.node} ${isLeader ? 'is elected as the leader' : 'steps down'}.`;
    if (!isLeader) return step.input.kind === 'request' && `${step.node} isn’t the leader.`;
    return explainApply(step);
  },
};

function explainApply({ node, before, after }: RaftStep): Caption {
  const commands = after.log.entries
    .slice(before.lastApplied - after.log.after.index, after.lastApplied - after.log.after.index)
    .flatMap((entry) => (entry.kind === 'no-op' ? [] : `“${formatEntry(entry)}”`));
  if (commands.length === 0) return '';
  const [old, bank] = [before.machine, after.machine] as [BankSnapshot, BankSnapshot];
  const onlyIn = (one: BankSnapshot, other: BankSnapshot) =>
    formatList(Object.keys(one.records).filter((key) => !(key in other.records)));
  const [recorded, forgotten] = [onlyIn(bank, old), onlyIn(old, bank)];
  const entry = bank.trail[old.trail.length];
  const isRetry =
    commands.length === 1 &&
    after.log.entries
      .slice(0, before.lastApplied - after.log.after.index)
      .some((each) => `“${formatEntry(each)}”` === commands[0]);
  return [
    `${node} commits and applies ${formatList(commands)}.`,
    forgotten && `The bank deletes its record of ${forgotten}.`,
    isRetry &&
      (recorded || entry) &&
      wrong('executed twice', 'The same request is earlier in the log, but the bank executes it again.'),
    recorded && `It records the outcome under the key ${recorded}.`,
    entry &&
      entry.day !== old.today &&
      entry.day !== bank.today &&
      wrong(
        `dated day ${entry.day}`,
        `The bank’s day is ${bank.today}, but it dates the audit trail’s entry day ${entry.day}.`,
      ),
  ];
}
