import type { PaymentRecord } from '#solution/total-ordering/idempotent-consumer';
import type { ExerciseModelCheck } from '#systems/harness/model-spec';
import { globalStateAsWorld } from '#systems/harness/model-adapters';
import { system, type ConsumerState } from './system.ts';

const record = (partition: number, offset: number, paymentId: string, cents: number): PaymentRecord => ({
  partition,
  offset,
  paymentId,
  account: ['Ben', 'Cleo'][partition]!,
  cents,
});

/** One payment is rejected, and two are retried as new records. */
const records: readonly PaymentRecord[] = [
  record(1, 0, 'p1', 3000),
  record(0, 0, 'p2', -9000),
  record(0, 1, 'p3', 9000),
  record(0, 3, 'p2', -9000),
  record(1, 1, 'p4', -3000),
  record(1, 2, 'p1', 3000),
];

export const modelCheckSpec: ExerciseModelCheck = {
  subject: 'six log records',
  bounds: 'two partitions, four reads, one crash, one duplicated message',
  models(own, onFallback) {
    const { program, invariant, finalCheck } = system.build(own, onFallback);
    return [
      {
        nodes: { log: { ...program('log'), init: () => records }, consumer: program('consumer') },
        canCrashMidStep: true,
        faults: { timeouts: { 'consumer fetch': 3 }, crashes: { consumer: 1 }, copies: 1 },
        violation(at) {
          const world = globalStateAsWorld(at);
          const { offsets } = at.nodes['consumer']!.state as ConsumerState;
          const hasReadAll = records.every(({ partition, offset }) => offset < offsets[partition]!);
          const end = hasReadAll ? finalCheck!({} as never, world) : undefined;
          return invariant!(world) ?? (end?.kind === 'violated' ? end.message : null);
        },
      },
    ];
  },
};
