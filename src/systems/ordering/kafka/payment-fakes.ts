/** A fake database and Kafka client for the idempotent consumer exercise, shared by its suite and its simulation. */
import type {
  Database,
  Kafka,
  PaymentConsumer,
  PaymentRecord,
} from '#solution/total-ordering/idempotent-consumer';

type Offsets = Readonly<Record<number, number>>;

interface Tables {
  /** Every change to a balance, with the payment that was being handled. */
  readonly credits: readonly Pick<PaymentRecord, 'paymentId' | 'account' | 'cents'>[];
  readonly processedIds: readonly string[];
  readonly offsets: Offsets;
}

/** What survives a crash of the consumer. */
export interface PaymentStorage {
  readonly tables: Tables;
  /** The consumer group's offsets in Kafka. */
  readonly committedOffsets: Offsets;
}

export const emptyPaymentStorage: PaymentStorage = {
  tables: { credits: [], processedIds: [], offsets: {} },
  committedOffsets: {},
};

const sum = (credits: Tables['credits']) => credits.reduce((total, { cents }) => total + cents, 0);
const balanceIn = ({ credits }: Tables, account: string) =>
  sum(credits.filter((each) => each.account === account));

/** @param onCommit called after each durable write. A crash at that point would leave this storage behind. */
export function createPaymentFakes(initial: PaymentStorage, onCommit: (storage: PaymentStorage) => void) {
  let storage = initial;
  let uncommitted: Tables | undefined;
  let paymentId = '';
  const seeks = new Map<number, number>();

  const commit = (change: Partial<PaymentStorage>) => onCommit((storage = { ...storage, ...change }));
  const read = () => uncommitted ?? storage.tables;
  function write(change: Partial<Tables>): void {
    if (uncommitted) uncommitted = { ...uncommitted, ...change };
    else commit({ tables: { ...storage.tables, ...change } });
  }

  const db: Database = {
    transaction(work) {
      if (uncommitted) return work(db);
      uncommitted = storage.tables;
      try {
        rejectPromise(work(db));
        commit({ tables: uncommitted });
      } finally {
        uncommitted = undefined;
      }
    },
    getBalance: (account) => balanceIn(read(), account),
    credit: (account, cents) => write({ credits: [...read().credits, { paymentId, account, cents }] }),
    insertIfAbsent(id) {
      if (read().processedIds.includes(id)) return false;
      write({ processedIds: [...read().processedIds, id] });
      return true;
    },
    getOffset: (partition) => read().offsets[partition] ?? 0,
    saveOffset: (partition, offset) => write({ offsets: { ...read().offsets, [partition]: offset } }),
  };
  const kafka: Kafka = {
    commitSync: (partition, offset) =>
      commit({ committedOffsets: { ...storage.committedOffsets, [partition]: offset } }),
    seek: (partition, offset) => void seeks.set(partition, offset),
  };

  return {
    db,
    kafka,
    getStorage: () => storage,
    /** Returns the offset from which Kafka then delivers the partition. */
    assign(consumer: PaymentConsumer, partition: number): number {
      seeks.delete(partition);
      rejectPromise(consumer.onPartitionAssigned(partition));
      return seeks.get(partition) ?? storage.committedOffsets[partition] ?? 0;
    },
    deliver(consumer: PaymentConsumer, record: PaymentRecord): void {
      ({ paymentId } = record);
      rejectPromise(consumer.onRecord({ ...record }));
    },
  };
}

function rejectPromise(result: unknown): void {
  if (result instanceof Promise)
    throw new Error('Every call in this exercise is synchronous. Remove “async” and “await”.');
}

const euros = (cents: number) => `€${cents / 100}`;

/**
 * Describes the first payment in the log that has had the wrong effect on a balance.
 *
 * @param hasReadAll whether a payment that has had no effect yet is lost
 */
export function findWrongPayment(
  log: readonly PaymentRecord[],
  { tables }: PaymentStorage,
  hasReadAll: boolean,
): string | undefined {
  const balances = new Map<string, number>();
  const seen = new Set<string>();
  for (const { paymentId, account, cents } of log) {
    if (seen.has(paymentId)) continue;
    seen.add(paymentId);
    const balance = balances.get(account) ?? 0;
    const expected = balance + cents < 0 ? 0 : cents;
    balances.set(account, balance + expected);
    const actual = sum(
      tables.credits.filter((each) => each.paymentId === paymentId && each.account === account),
    );
    if (actual === expected || (actual === 0 && !hasReadAll)) continue;
    const payment = `${euros(Math.abs(cents))} (payment ${paymentId})`;
    if (expected === 0)
      return `${account}’s withdrawal of ${payment} took effect, although the balance was only ${euros(balance)} when it first arrived.`;
    const verb = cents > 0 ? 'paid' : 'debited';
    const times = actual / cents;
    if (times === 0) return `${account} was never ${verb} ${payment}.`;
    if (Number.isInteger(times) && times > 1)
      return `${account} was ${verb} ${payment} ${times === 2 ? 'twice' : `${times} times`}.`;
    return `${account} should have been ${verb} ${payment}, but was ${actual > 0 ? 'paid' : 'debited'} ${euros(Math.abs(actual))}.`;
  }
  const unexpected = tables.credits.find(({ account }) => !balances.has(account));
  return (
    unexpected &&
    `Payment ${unexpected.paymentId} changed the balance of an unknown account, “${unexpected.account}”.`
  );
}
