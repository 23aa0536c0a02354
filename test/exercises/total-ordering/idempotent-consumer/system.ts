import { PaymentConsumer, type PaymentRecord } from '#solution/total-ordering/idempotent-consumer';
import {
  createPaymentFakes,
  emptyPaymentStorage,
  findWrongPayment,
  type PaymentStorage,
} from '#course/ordering';
import { toCheckResult, persist, reply, send, setTimer, type Program, type World } from '#course/sim';
import { withReferenceFallback } from '#systems/harness/reference-fallback';
import type { ExerciseSystem, LearnerExports } from '#systems/harness/exercise-system';
import {
  effectsOf,
  wrong,
  type Caption,
  type ObservedStep,
  type SystemDescription,
} from '../../../../src/sim/trace/description.ts';
import { formatList } from '../../../../src/lib/text/format-list.ts';

type Message =
  | { readonly kind: 'fetch'; readonly offsets: readonly number[] }
  | { readonly kind: 'fetched'; readonly offsets: readonly number[]; readonly records: Log };
type Payment = Pick<PaymentRecord, 'account' | 'cents'>;
type Log = readonly PaymentRecord[];

/** Each account has a partition of its own. A payment that is sent again becomes a new record. */
const accounts = ['Ben', 'Cleo'];

const log: Program<Log, Message, Payment, { readonly offset: number }> = {
  init: () => [],
  step(records, input) {
    if (input.kind === 'request') {
      const { client, request, command } = input;
      const partition = accounts.indexOf(command.account);
      const offset = records.filter((record) => record.partition === partition).length;
      const record = { partition, offset, paymentId: `${client}-${request}`, ...command };
      return { state: [...records, record], effects: [reply(input, { offset })] };
    }
    if (input.kind !== 'message' || input.message.kind !== 'fetch') return { state: records, effects: [] };
    const { offsets } = input.message;
    const next = records.filter(({ partition, offset }) => offset >= offsets[partition]!).slice(0, 2);
    return {
      state: records,
      effects: next.length === 0 ? [] : [send(input.from, { kind: 'fetched', offsets, records: next })],
    };
  },
};

/** A node's state must be plain data, so it has what the consumer was given since its start, and no instance. */
export interface ConsumerState {
  readonly atStart: PaymentStorage;
  readonly delivered: Log;
  /** The storage after each durable write since the start. */
  readonly commits: readonly PaymentStorage[];
  /** The next offset to fetch from each partition. */
  readonly offsets: readonly number[];
}

/** Starts a new consumer, and delivers the records to it. */
const runWith =
  (Consumer: typeof PaymentConsumer) =>
  (atStart: PaymentStorage, delivered: Log): ConsumerState => {
    const commits: PaymentStorage[] = [];
    const { db, kafka, assign, deliver } = createPaymentFakes(atStart, (storage) => commits.push(storage));
    const consumer = new Consumer(db, kafka);
    const offsets = accounts.map((_, partition) => assign(consumer, partition));
    for (const record of delivered) {
      deliver(consumer, record);
      offsets[record.partition] = record.offset + 1;
    }
    return { atStart, delivered, commits, offsets };
  };

function consumerWith(
  own: LearnerExports,
  onFallback: (name: string) => void,
): Program<ConsumerState, Message, Payment, never> {
  const Learner = own['PaymentConsumer'] as typeof PaymentConsumer | undefined;
  const { PaymentConsumer: run } = withReferenceFallback(
    { PaymentConsumer: Learner && runWith(Learner) },
    { PaymentConsumer: runWith(PaymentConsumer) },
    onFallback,
  );
  const fetch = ({ offsets }: ConsumerState) => [
    send('log', { kind: 'fetch', offsets } as const),
    setTimer('fetch', 50),
  ];
  return {
    init: () => ({ atStart: emptyPaymentStorage, delivered: [], commits: [], offsets: [0, 0] }),
    step(before, input) {
      const writes = ({ commits }: ConsumerState) =>
        commits.slice(before.commits.length).map((storage) => persist('storage', storage));
      if (input.kind === 'start') {
        const state = run((input.disk['storage'] as PaymentStorage | undefined) ?? emptyPaymentStorage, []);
        return { state, effects: [...writes(state), ...fetch(state)] };
      }
      if (input.kind !== 'message' || input.message.kind !== 'fetched')
        return { state: before, effects: fetch(before) };
      // Like Kafka's client, it discards the response to a fetch from another position.
      if (String(input.message.offsets) !== String(before.offsets)) return { state: before, effects: [] };
      const state = run(before.atStart, [...before.delivered, ...input.message.records]);
      return { state, effects: writes(state) };
    },
  };
}

const paymentLabel = ({ account, cents }: Payment) =>
  `${account} ${cents < 0 ? '−' : '+'}€${Math.abs(cents) / 100}`;
const recordLabel = (record: PaymentRecord) => `${paymentLabel(record)} (${record.paymentId})`;
const balanceOf = ({ tables }: PaymentStorage, account: string) =>
  tables.credits.reduce((sum, each) => sum + (each.account === account ? each.cents : 0), 0) / 100;

const description: SystemDescription<Log | ConsumerState, Message, Payment> = {
  legend:
    'A record has its payment ID in parentheses. Each account has its own partition. The consumer’s column has the balances and offsets that it has saved.',
  names: { log: 'Kafka', consumer: 'the consumer' },
  request: paymentLabel,
  response: () => ({ text: 'stored' }),
  message: (message) =>
    message.kind === 'fetch'
      ? { text: 'fetch', visibility: 'never' }
      : { text: message.records.map(recordLabel).join(', ') },
  state(state, _, { storage = emptyPaymentStorage }) {
    if (!('commits' in state)) return { cells: state.map((record) => ({ label: recordLabel(record) })) };
    const saved = storage as PaymentStorage;
    const rows = accounts.map((account, partition) => {
      const offset = saved.tables.offsets[partition] ?? saved.committedOffsets[partition] ?? 0;
      return `${account}:\u00a0€${balanceOf(saved, account)}, offset\u00a0${offset}`;
    });
    return { text: rows.join('; ') };
  },
  caption(step) {
    if ('commits' in step.after)
      return explainConsumer(step as ObservedStep<ConsumerState>, (step.states['log'] ?? []) as Log);
    const record = step.input.kind === 'request' && step.after.at(-1);
    return record && `Kafka appends it at offset ${record.offset}, with the payment ID ${record.paymentId}.`;
  },
};

/** Lists the writes that became durable, which aren't all of a step's writes if the consumer crashes. */
function explainConsumer(step: ObservedStep<ConsumerState>, records: Log): Caption {
  const { input, before, after, previous } = step;
  if (input.kind === 'start') {
    const { credits } = after.atStart.tables;
    const skipped = records.find(
      ({ partition, offset, paymentId, cents }) =>
        cents > 0 &&
        offset < after.offsets[partition]! &&
        !credits.some((each) => each.paymentId === paymentId),
    );
    return (
      previous && [
        `It resumes ${accounts.map((account, partition) => `${account}’s partition at offset ${after.offsets[partition]}`).join(', and ')}.`,
        skipped &&
          wrong(
            `skips ${skipped.paymentId}`,
            `That’s after ${recordLabel(skipped)}, which it has never applied.`,
          ),
      ]
    );
  }
  const writes = effectsOf(step, 'write').map(({ value }) => value as PaymentStorage);
  const wrongPaymentIn = ({ offsets, commits, atStart }: ConsumerState, hasReadAll: boolean) =>
    findWrongPayment(
      records.filter(({ partition, offset }) => offset < offsets[partition]!),
      commits.at(-1) ?? atStart,
      hasReadAll,
    );
  const isComplete = writes.length === after.commits.length - before.commits.length;
  const unapplied =
    isComplete &&
    !wrongPaymentIn(before, true) &&
    !wrongPaymentIn(after, false) &&
    wrongPaymentIn(after, true);
  const sentences = writes.map((storage, at) => {
    const old = writes[at - 1] ?? before.commits.at(-1) ?? before.atStart;
    const credits = storage.tables.credits.slice(old.tables.credits.length);
    const changed = (from: Record<number, number>, to: Record<number, number>) =>
      Object.entries(to).flatMap(([key, offset]) => (from[+key] === offset ? [] : offset));
    const problem = !findWrongPayment(records, old, false) && findWrongPayment(records, storage, false);
    const actions = [
      ...storage.tables.processedIds
        .slice(old.tables.processedIds.length)
        .map((id) => `records “${id}” as processed`),
      ...credits.map((credit) => `applies ${paymentLabel(credit)}`),
      ...changed(old.tables.offsets, storage.tables.offsets).map((offset) => `saves offset ${offset}`),
      ...changed(old.committedOffsets, storage.committedOffsets).map(
        (offset) => `commits offset ${offset} to Kafka`,
      ),
    ];
    return [
      actions.length > 0 &&
        `${at === 0 ? 'The consumer' : 'In a separate write, it then'} ${formatList(actions)}${actions.length > 1 ? ', in one transaction' : ''}.`,
      credits.map(({ paymentId, account }) =>
        old.tables.credits.some((each) => each.paymentId === paymentId)
          ? wrong(`${paymentId} applied twice`, `It had already applied payment ${paymentId}.`)
          : problem && wrong(`${account}: €${balanceOf(storage, account)}`, problem),
      ),
    ];
  });
  return [
    sentences,
    unapplied &&
      wrong('not applied', `The consumer moves past a valid payment without applying it: ${unapplied}`),
  ];
}

export const system: ExerciseSystem = {
  about: 'Two phones write payments to a log, and your consumer applies them.',
  description,
  scenario: `seed 2
at 10ms client Ana sends Ben 2000 to log
at 20ms client Dev sends Cleo 3000 to log
at 110ms client Ana sends Ben -9000 to log
at 120ms client Dev sends Cleo -1100 to log
at 210ms client Ana sends Ben 10000 to log
at 310ms client Dev sends Cleo -1900 to log
at 410ms client Ana sends Ben -1300 to log
at 420ms client Dev sends Cleo 400 to log
until 2s`,
  faults: [
    {
      name: 'Crash the consumer after it has committed a write',
      lines: `at 60ms crash consumer after persist
at 200ms restart consumer
at 400ms crash consumer after persist
at 500ms restart consumer
at 1s restart consumer`,
      on: true,
    },
    {
      name: 'Drop half of the responses to the phones',
      lines: 'at 0ms loss 50% on log -> Ana\nloss 50% on log -> Dev\nat 1s loss 0%',
      on: true,
    },
    { name: 'Deliver messages twice and late', lines: 'at 0ms duplication 50%\nreordering 50%' },
  ],
  build(own, onFallback) {
    const consumer = consumerWith(own, onFallback);
    return {
      nodes: ['log', 'consumer'],
      program: (node) => (node === 'log' ? log : consumer) as Program<unknown, unknown>,
      clients: { retryAfter: 100, retriesSameNode: true, maxAttempts: 40 },
      readCommand(text) {
        const [account = '', cents] = text.split(' ');
        return { account, cents: Number(cents) };
      },
      invariant: (world) => wrongPayment(world, false),
      finalCheck: (_, world) => toCheckResult(wrongPayment(world, true)),
    };
  },
};

function wrongPayment(world: World, hasReadAll: boolean): string | undefined {
  const { atStart, commits } = world.state('consumer') as ConsumerState;
  return findWrongPayment(world.state('log') as Log, commits.at(-1) ?? atStart, hasReadAll);
}
