import type { PaymentRecord, Saved } from '#solution/total-ordering/idempotent-consumer';
import { WorldError, type Program } from '#course/sim';
import type { ExerciseModelCheck, ModelInstance } from '#systems/harness/model-spec';
import { globalStateAsWorld } from '#systems/harness/model-adapters';
import { system } from './system.ts';

const record = (partition: number, offset: number, paymentId: string, cents: number): PaymentRecord => ({
  partition,
  offset,
  paymentId,
  account: ['ana', 'bob'][partition]!,
  cents,
});

/** One payment is rejected, and two are redelivered as new records. */
const records: readonly PaymentRecord[] = [
  record(1, 0, 'Bob 1', 300),
  record(0, 0, 'Ana 1', -900),
  record(0, 1, 'Ana 2', 900),
  record(0, 3, 'Ana 1', -900),
  record(1, 1, 'Bob 2', -300),
  record(1, 2, 'Bob 1', 300),
  record(1, 3, 'Bob 1', 300),
];

export const modelCheckSpec: ExerciseModelCheck = {
  of: 'seven log records',
  within: 'two partitions, four reads, one crash, one duplicated message',
  worlds(own, onFallback) {
    const { program, always, inTheEnd } = system.build(own, onFallback);
    const world = (faults: ModelInstance['faults']): ModelInstance => ({
      nodes: {
        log: { ...program('log'), init: () => records },
        consumer: withOffsetCheck(program('consumer') as Program<Consumer, Fetched>) as Program<
          unknown,
          unknown
        >,
      },
      canCrashMidStep: true,
      faults,
      broken(at) {
        const world = globalStateAsWorld(at);
        const { offsets } = (at.nodes['consumer']!.state as Consumer).saved;
        const hasReadAll = records.every(({ partition, offset }) => offset < (offsets[partition] ?? 0));
        const end = hasReadAll ? inTheEnd!({} as never, world) : undefined;
        return always!(world) ?? (end?.kind === 'broken' ? end.sentence : null);
      },
    });
    return [world({ timeouts: { 'consumer fetch': 3 }, crashes: { consumer: 1 }, copies: 1 })];
  },
};

interface Consumer {
  readonly saved: Saved;
}
interface Fetched {
  readonly kind: string;
  readonly records?: readonly PaymentRecord[];
}

/** Checks that the consumer saves the next offset after each record, and never moves it back. */
const withOffsetCheck = ({ init, step }: Program<Consumer, Fetched>): Program<Consumer, Fetched> => ({
  init,
  step(before, input) {
    const next = step(before, input);
    const read = input.kind === 'message' ? (input.message.records ?? []) : [];
    for (const { partition } of read) {
      const offsets = read.flatMap((each) => (each.partition === partition ? [each.offset + 1] : []));
      const expected = Math.max(before.saved.offsets[partition] ?? 0, ...offsets);
      const saved = next.state.saved.offsets[partition];
      if (saved !== expected)
        throw new WorldError(
          `The next offset of partition ${partition} is ${expected}, but the consumer saved ${saved ?? 'none'}.`,
        );
    }
    return next;
  },
});
