import {
  nothingSaved,
  onRecord,
  resumeAt,
  type PaymentRecord,
  type Saved,
} from '#solution/total-ordering/idempotent-consumer';
import {
  keptUnless,
  persist,
  reply,
  send,
  setTimer,
  type NodeId,
  type Program,
  type World,
} from '#course/sim';
import { withReferenceFallback } from '#systems/harness/reference-fallback';
import type { ExerciseSystem } from '#systems/harness/exercise-system';

const reference = { resumeAt, onRecord };

type Message =
  | { readonly kind: 'fetch'; readonly offsets: readonly number[] }
  | { readonly kind: 'fetched'; readonly records: readonly PaymentRecord[] };
type Payment = Pick<PaymentRecord, 'account' | 'cents'>;
type Log = readonly PaymentRecord[];

/** Each account has a partition of its own. A payment that is sent again becomes a new record. */
const accounts = ['ana', 'bob'];

const log: Program<Log, Message, Payment, { readonly offset: number }> = {
  init: () => [],
  step(records, input) {
    if (input.kind === 'request') {
      const { client, request, command } = input;
      const partition = accounts.indexOf(command.account);
      const offset = records.filter((record) => record.partition === partition).length;
      const record = { partition, offset, paymentId: `${client} ${request}`, ...command };
      return { state: [...records, record], effects: [reply(input, { offset })] };
    }
    if (input.kind !== 'message' || input.message.kind !== 'fetch') return { state: records, effects: [] };
    const { offsets } = input.message;
    const next = records.filter(({ partition, offset }) => offset >= offsets[partition]!).slice(0, 2);
    return {
      state: records,
      effects: next.length === 0 ? [] : [send(input.from, { kind: 'fetched', records: next })],
    };
  },
};

/** What is on the disk. */
interface Consumer {
  readonly saved: Saved;
  /** The payments that changed a balance, in order. The solution doesn't see this list. */
  readonly paid: readonly string[];
}

/** Returns the disk's contents after each save that the solution requests. */
function applyRecord({ onRecord }: typeof reference, before: Consumer, record: PaymentRecord): Consumer[] {
  const { account, paymentId } = record;
  let { saved, paid } = before;
  return onRecord(saved, record).map(({ fields }) => {
    const after = { ...saved, ...fields };
    if (after.balances[account] !== saved.balances[account]) paid = [...paid, paymentId];
    saved = after;
    return { saved, paid };
  });
}

const newConsumer: Consumer = { saved: nothingSaved, paid: [] };

const consumerWith = (part: typeof reference): Program<Consumer, Message, Payment, never> => {
  const fetch = ({ saved }: Consumer) => [
    send('log', {
      kind: 'fetch',
      offsets: accounts.map((_, partition) => part.resumeAt(saved, partition)),
    } as const),
    setTimer('fetch', 50),
  ];
  return {
    init: () => newConsumer,
    step(before, input) {
      if (input.kind === 'start') {
        const state = (input.disk['consumer'] as Consumer | undefined) ?? before;
        return { state, effects: fetch(state) };
      }
      if (input.kind !== 'message' || input.message.kind !== 'fetched')
        return { state: before, effects: fetch(before) };
      let state = before;
      const effects = input.message.records.flatMap((record) => {
        const states = applyRecord(part, state, record);
        state = states.at(-1) ?? state;
        return states.map((each) => persist('consumer', each));
      });
      return { state, effects };
    },
  };
};

export const system: ExerciseSystem = {
  about: 'Two applications write payments into a log, and your consumer applies them.',
  runsOn: ['consumer'],
  does: 'applies each payment once',
  scenario: `seed 2
at 10ms client Ana sends ana 500 to log
at 20ms client Bob sends bob 300 to log
at 110ms client Ana sends ana -900 to log
at 120ms client Bob sends bob -110 to log
at 210ms client Ana sends ana 1000 to log
at 310ms client Bob sends bob -190 to log
at 410ms client Ana sends ana -130 to log
at 420ms client Bob sends bob 40 to log
until 2s`,
  faults: [
    {
      name: 'Crash the consumer after it has written to its disk',
      lines: `at 60ms crash consumer after persist
at 200ms restart consumer
at 400ms crash consumer after persist
at 500ms restart consumer
at 1s restart consumer`,
      on: true,
    },
    {
      name: 'Drop half of the responses to the applications',
      lines: 'at 0ms loss 50% on log -> Ana\nloss 50% on log -> Bob\nat 1s loss 0%',
      on: true,
    },
    { name: 'Deliver records twice and late', lines: 'at 0ms duplication 50%\nreordering 50%' },
  ],
  build(own, onFallback) {
    const programs: Readonly<Record<NodeId, unknown>> = {
      log,
      consumer: consumerWith(withReferenceFallback(own, reference, onFallback)),
    };
    return {
      nodes: ['log', 'consumer'],
      program: (node) => programs[node] as Program<unknown, unknown>,
      clients: { retryAfter: 100, insists: true, tries: 40 },
      readCommand(text) {
        const [account = '', cents] = text.split(' ');
        return { account, cents: Number(cents) };
      },
      always: wrongPayment,
      inTheEnd: (_, world) => keptUnless(wrongBalance(world)),
    };
  },
};

function wrongPayment(world: World): string | undefined {
  const { saved, paid } = world.state('consumer') as Consumer;
  const twice = paid.find((payment, at) => paid.indexOf(payment) < at);
  if (twice !== undefined) return `Payment ${twice} took effect twice.`;
  const overdrawn = accounts.find((account) => saved.balances[account]! < 0);
  return overdrawn && `The balance of ${overdrawn} is ${saved.balances[overdrawn]} cents.`;
}

/** Compares the consumer with one that reads the log without a crash. */
function wrongBalance(world: World): string | undefined {
  const { saved, paid } = world.state('consumer') as Consumer;
  const expected = (world.state('log') as Log).reduce(
    (before, record) => applyRecord(reference, before, record).at(-1) ?? before,
    newConsumer,
  );
  const lost = expected.paid.find((payment) => !paid.includes(payment));
  if (lost !== undefined) return `Payment ${lost} never took effect.`;
  const wrong = accounts.find((account) => saved.balances[account] !== expected.saved.balances[account]);
  return (
    wrong &&
    `${wrong} has ${saved.balances[wrong]} cents, but the payments add up to ${expected.saved.balances[wrong]}.`
  );
}
