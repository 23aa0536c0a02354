import { lanesFromTrace } from '../../../src/figures/lanes/from-trace.ts';
import { parseScenario, send, startScenario, type Program, type System } from '../../../src/sim/index.ts';
import type { Demo } from '../../../src/demos/demo.ts';
import precomputed from './write-skew.demo.json' with { type: 'json' };

/** Account → euros. */
type Rows = Readonly<Record<'checking' | 'savings', number>>;
type Name = keyof Rows;
type Message =
  | { readonly kind: 'read' | 'paid' | 'conflict' }
  | { readonly kind: 'rows'; readonly rows: Rows }
  | { readonly kind: 'write'; readonly from: Name; readonly seen: Rows };

const costs = 150;
const start = 15;
const end = 140;
const sumOf = ({ checking, savings }: Rows) => checking + savings;

/** Write skew: two withdrawals read the same two accounts, and each writes a different one. */
export default {
  title: 'Two concurrent withdrawals',
  description:
    'Ana has €100 in each of two accounts, and their total must not go below zero. An ATM withdraws €150 from one while her €150 rent is paid from the other. Each reads both balances first.',
  time: [0, end],
  prediction: {
    id: 'with-a-version',
    question: 'A write is rejected if its account has changed since it was read. Which withdrawal fails?',
    at: 50,
    answers: [
      {
        id: 'the-cash-machine',
        answer: 'The ATM withdrawal',
        reason: 'It writes first, so nothing has changed since its read.',
        on: 'ATM',
      },
      {
        id: 'the-rent',
        answer: 'The rent payment',
        reason: "The ATM changed one account. The rent comes from the other, which hasn't changed.",
        on: 'rent',
      },
      {
        id: 'neither-both-are-paid',
        answer: 'Neither: both succeed',
        reason: 'Each writes a row that the other only read, so neither detects a conflict.',
        isRight: true,
        on: 'database',
      },
    ],
  },
  fault: {
    label: 'Rent reads the balances',
    instruction: "Drag the rent's read to a time at which it sees the ATM withdrawal.",
    sign: 'request',
    on: 'rent',
    start,
    from: start,
    to: 75,
    step: 5,
  },
  seedVariation: 'In those runs, each message takes 5 to 40 ms.',
  precomputed,
  play({ at, isFixed, seed }) {
    // BEGIN DISPLAYED CODE
    function canCommit(from: Name, old: Rows, now: Rows) {
      let checked: Name[] = [from];
      if (isFixed) checked = ['checking', 'savings'];
      return checked.every((r) => now[r] === old[r]);
    }
    // END DISPLAYED CODE
    const accounts: Program<Rows, Message> = {
      init: () => ({ checking: 100, savings: 100 }),
      step(rows, input) {
        if (input.kind !== 'message') return { state: rows, effects: [] };
        const { message, from: client } = input;
        if (message.kind !== 'write')
          return { state: rows, effects: [send(client, { kind: 'rows', rows } as const)] };
        const { from, seen } = message;
        return canCommit(from, seen, rows)
          ? {
              state: { ...rows, [from]: rows[from] - costs },
              effects: [send(client, { kind: 'paid' } as const)],
            }
          : { state: rows, effects: [send(client, { kind: 'conflict' } as const)] };
      },
    };
    const withdrawal = (from: Name): Program<string | null, Message> => ({
      init: () => null,
      step(state, input) {
        if (input.kind === 'timer' || (input.kind === 'message' && input.message.kind === 'conflict'))
          return { state, effects: [send('accounts', { kind: 'read' } as const)] };
        if (input.kind !== 'message') return { state, effects: [] };
        if (input.message.kind !== 'rows') return { state: input.message.kind, effects: [] };
        const { rows } = input.message;
        const effects =
          sumOf(rows) < costs ? [] : [send('accounts', { kind: 'write', from, seen: rows } as const)];
        return { state: `read €${sumOf(rows)}`, effects };
      },
    });
    const system = {
      nodes: ['machine', 'accounts', 'rent'],
      program: (node: string) =>
        node === 'accounts' ? accounts : withdrawal(node === 'machine' ? 'checking' : 'savings'),
    } as unknown as System;
    const world = startScenario(
      system,
      parseScenario(
        `seed ${seed + 1}
        latency ${seed === 0 ? '15ms' : '5ms to 40ms'}
        at 10ms fire read of machine
        at ${at}ms fire read of rent`,
        system,
      ),
      { checks: false },
    );
    world.run({ until: 600 });
    const total = sumOf(world.state('accounts') as Rows);
    const isBroken = total < 0;
    const hasRetried = world
      .trace()
      .events.some((event) => event.kind === 'send' && (event.message as Message).kind === 'conflict');
    return {
      isBroken,
      headline: isBroken
        ? `Both succeed, and Ana's total is −€${-total}.`
        : `One withdrawal succeeds, and €${total} is left.`,
      why: isBroken
        ? "Both read a total of €200, and each withdrew €150 from an account that the other didn't write."
        : hasRetried
          ? 'A row that the second withdrawal had read changed, so it retried and found too little money.'
          : 'The second withdrawal read the balances after the first had committed.',
      draw: () =>
        lanesFromTrace(world.trace(), {
          names: { machine: 'ATM', accounts: 'database', rent: 'rent' },
          time: [0, end],
          labelMessage(message) {
            const { kind } = message as Message;
            if (kind === 'write') return `−${costs}`;
            return kind === 'read' ? undefined : { words: '', isReply: true };
          },
        }),
    };
  },
} satisfies Demo;
