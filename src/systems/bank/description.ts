import { RETENTION_DAYS } from '#solution/capstone/idempotency-keys';
import { formatList } from '../../lib/text/format-list.ts';
import { wrong, type Caption, type SystemDescription } from '../../sim/trace/description.ts';
import { raftDescription } from '../raft/description/index.ts';
import { readRaftState, readRaftStep, type RaftStep } from '../raft/description/server-state.ts';
import { formatEntry } from '../raft/server-view.ts';
import type { Reply } from '../raft/types.ts';
import { toBankMachine } from './components.ts';
import { feeRules, formatMoney } from './fees.ts';
import { balanceOf, referenceBank } from './reference.ts';
import type { AuditTrailMessage } from './statement-node.ts';
import type { BankSnapshot } from './types.ts';

/** The bank as the leader has it. The bugs of this exercise are in the state machine, so Raft is left out. */
export const bankDescription: SystemDescription<unknown, AuditTrailMessage, string, Reply> = {
  legend: `A request starts with its idempotency key, such as a1. To recognize a retry, the bank must keep a record of each key for ${RETENTION_DAYS} more days. Transfers are free under fee rule 1, until a command selects rule 2. Only the leader’s bank is shown, without Raft’s messages.`,
  names: {
    statement: 'the read model',
    clock: 'the clock',
    office: 'the office',
    'Ana-phone': 'Ana’s phone',
    'Ana-laptop': 'Ana’s laptop',
    'Ben-phone': 'Ben’s phone',
  },
  message: ({ kind }) => ({ text: kind, visibility: 'never' }),
  response: (reply) =>
    reply.kind === 'done' ? { text: String(reply.output) } : raftDescription.response(reply),
  state(state) {
    const server = readRaftState(state);
    if (server?.role !== 'leader') return server ? { role: 'follower' } : {};
    const { accounts } = server.machine as BankSnapshot;
    return {
      role: 'leader',
      text: Object.entries(accounts)
        .map(([name, { balance }]) => `${name}:\u00a0${formatMoney(balance)}`)
        .join(', '),
    };
  },
  caption(observed) {
    const step = readRaftStep(observed);
    if (!step || step.input.kind === 'start') return '';
    if (observed.input.kind === 'message' && observed.input.message.kind === 'TrailRequest')
      return checkBatches(step, observed.input.message.position, observed.sent);
    const [wasLeader, isLeader] = [step.before.role === 'leader', step.after.role === 'leader'];
    if (wasLeader !== isLeader)
      return `${step.node} ${isLeader ? 'is elected as the leader' : 'steps down'}.`;
    if (!isLeader) return step.input.kind === 'request' && `${step.node} isn’t the leader.`;
    return explainApply(step);
  },
};

function checkBatches(
  { node, after }: RaftStep,
  position: number,
  sent: readonly AuditTrailMessage[],
): Caption {
  const next = (after.machine as BankSnapshot).trail.find((entry) => entry.position === position + 1);
  const entries = sent.flatMap((message) => (message.kind === 'TrailBatch' ? message.entries : []));
  return (
    next &&
    !entries.some((entry) => entry.position === next.position) &&
    wrong(
      `omits ${next.key}`,
      `The read model asks for the audit trail after position ${position}. ${node} leaves out entry ${next.position}, which is ${next.key} from day ${next.day}.`,
    )
  );
}

/** Compares a command's effect with the one that the rules of the bank require. */
function checkEffect(old: BankSnapshot, bank: BankSnapshot, command: string): Caption {
  const expected = toBankMachine(referenceBank, feeRules).apply(old, command).state;
  const name = Object.keys(bank.accounts).findLast(
    (each) => balanceOf(bank.accounts, each) !== balanceOf(expected.accounts, each),
  );
  const deletedEarly = Object.keys(old.records).filter(
    (key) => key in expected.records && !(key in bank.records),
  );
  return [
    deletedEarly.length > 0 &&
      wrong('records deleted', `On day ${bank.today}, ${formatList(deletedEarly)} can still be retried.`),
    name &&
      wrong(
        `${name}’s balance`,
        `Under fee rule ${old.feeRule} (${old.feeRule === 1 ? 'no fee' : 'a fee of 1%'}), ${name} should now have ${formatMoney(balanceOf(expected.accounts, name))}, and the fees account ${formatMoney(balanceOf(expected.accounts, 'fees'))}. Instead, they have ${formatMoney(balanceOf(bank.accounts, name))} and ${formatMoney(balanceOf(bank.accounts, 'fees'))}.`,
      ),
    bank.feeRule !== expected.feeRule &&
      wrong(
        `fee rule ${bank.feeRule}`,
        `The bank’s feeRule is ${bank.feeRule}, but should be ${expected.feeRule}.`,
      ),
    bank.trail.length < old.trail.length &&
      wrong('entries deleted', 'The bank deletes entries of its audit trail.'),
  ];
}

function explainApply({ node, before, after }: RaftStep): Caption {
  const commands = after.log.entries
    .slice(before.lastApplied - after.log.base.index, after.lastApplied - after.log.base.index)
    .flatMap((entry) => (entry.kind === 'no-op' ? [] : formatEntry(entry)));
  if (commands.length === 0) return '';
  const [old, bank] = [before.machine, after.machine] as [BankSnapshot, BankSnapshot];
  const keysOnlyIn = (one: BankSnapshot, other: BankSnapshot) =>
    formatList(Object.keys(one.records).filter((key) => !(key in other.records)));
  const [recorded, deleted] = [keysOnlyIn(bank, old), keysOnlyIn(old, bank)];
  const entry = bank.trail[old.trail.length];
  const keys = formatList(commands.flatMap((command) => /^\S+(?= on day)/.exec(command) ?? []));
  const isRetry =
    commands.length === 1 &&
    after.log.entries
      .slice(0, before.lastApplied - after.log.base.index)
      .some((each) => formatEntry(each) === commands[0]);
  return [
    `${node} commits and applies ${formatList(commands.map((command) => `“${command}”`))}.`,
    deleted && `The bank deletes its record of ${deleted}.`,
    isRetry &&
      (recorded || entry) &&
      wrong(
        'executed twice',
        `It’s a retry, but the bank ${keys in old.records ? '' : `has no record under the key ${keys}, and `}executes it again.`,
      ),
    recorded &&
      `It records the outcome under the key ${recorded}${commands.length === 1 && recorded !== keys ? `, instead of the request’s own key, ${keys}` : ''}.`,
    commands.length === 1 && !isRetry && checkEffect(old, bank, commands[0]!),
    entry &&
      entry.day !== old.today &&
      entry.day !== bank.today &&
      wrong(
        `dated day ${entry.day}`,
        `The bank’s day is ${bank.today}, but it dates the audit trail’s entry day ${entry.day}.`,
      ),
  ];
}
