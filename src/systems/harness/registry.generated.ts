// npm run maintain -- stubs writes this list of what exercises bring for their answers to run in.
import type { ModelCheckSpec } from './model-spec.ts';
import type { AnswerSystem } from './exercise-system.ts';
import { system as aeronClusterAuctionServiceSystem } from '../../../test/exercises/aeron-cluster/auction-service/system.ts';
import { system as aeronClusterAuctionTimersSystem } from '../../../test/exercises/aeron-cluster/auction-timers/system.ts';
import { system as aeronClusterServiceSnapshotSystem } from '../../../test/exercises/aeron-cluster/service-snapshot/system.ts';
import { system as capstoneUnderTheStormSystem } from '../../../test/exercises/capstone/under-the-storm/system.ts';
import { system as eventsCommandJournalSystem } from '../../../test/exercises/events/command-journal/system.ts';
import { system as eventsLocalCopySystem } from '../../../test/exercises/events/local-copy/system.ts';
import { system as eventsOrderShippingSystem } from '../../../test/exercises/events/order-shipping/system.ts';
import { system as eventsProjectionSystem } from '../../../test/exercises/events/projection/system.ts';
import { system as eventsReadYourWritesSystem } from '../../../test/exercises/events/read-your-writes/system.ts';
import { system as paymentsHoldsSystem } from '../../../test/exercises/payments/holds/system.ts';
import { system as raftAdvanceCommitSystem } from '../../../test/exercises/raft/advance-commit/system.ts';
import { system as raftAppendEntriesSystem } from '../../../test/exercises/raft/append-entries/system.ts';
import { system as raftGrantVoteSystem } from '../../../test/exercises/raft/grant-vote/system.ts';
import { system as raftRepairLogSystem } from '../../../test/exercises/raft/repair-log/system.ts';
import { system as stateMachinesBankAccountSystem } from '../../../test/exercises/state-machines/bank-account/system.ts';
import { system as stateMachinesMajorityVoteSystem } from '../../../test/exercises/state-machines/majority-vote/system.ts';
import { system as stateMachinesSnapshotRestoreSystem } from '../../../test/exercises/state-machines/snapshot-restore/system.ts';
import { system as totalOrderingIdempotentConsumerSystem } from '../../../test/exercises/total-ordering/idempotent-consumer/system.ts';
import { system as totalOrderingInOrderDeliverySystem } from '../../../test/exercises/total-ordering/in-order-delivery/system.ts';
import { system as totalOrderingPartitionedLogSystem } from '../../../test/exercises/total-ordering/partitioned-log/system.ts';
import { system as totalOrderingQuorumCommitSystem } from '../../../test/exercises/total-ordering/quorum-commit/system.ts';
import { system as totalOrderingSequencerSystem } from '../../../test/exercises/total-ordering/sequencer/system.ts';
import { orders as inProductionFencingOrders } from '../../../test/exercises/in-production/fencing/orders.ts';
import { orders as raftAppendEntriesOrders } from '../../../test/exercises/raft/append-entries/orders.ts';
import { orders as raftExactlyOnceOrders } from '../../../test/exercises/raft/exactly-once/orders.ts';
import { orders as raftGrantVoteOrders } from '../../../test/exercises/raft/grant-vote/orders.ts';
import { orders as raftPersistBeforeReplyOrders } from '../../../test/exercises/raft/persist-before-reply/orders.ts';
import { orders as raftRunElectionOrders } from '../../../test/exercises/raft/run-election/orders.ts';
import { orders as totalOrderingIdempotentConsumerOrders } from '../../../test/exercises/total-ordering/idempotent-consumer/orders.ts';
import { orders as totalOrderingInOrderDeliveryOrders } from '../../../test/exercises/total-ordering/in-order-delivery/orders.ts';
import { orders as totalOrderingSequencerOrders } from '../../../test/exercises/total-ordering/sequencer/orders.ts';

export const systems: readonly AnswerSystem[] = [
  { exercise: 'aeron-cluster/auction-service', ...aeronClusterAuctionServiceSystem },
  { exercise: 'aeron-cluster/auction-timers', ...aeronClusterAuctionTimersSystem },
  { exercise: 'aeron-cluster/service-snapshot', ...aeronClusterServiceSnapshotSystem },
  { exercise: 'capstone/under-the-storm', ...capstoneUnderTheStormSystem },
  { exercise: 'events/command-journal', ...eventsCommandJournalSystem },
  { exercise: 'events/local-copy', ...eventsLocalCopySystem },
  { exercise: 'events/order-shipping', ...eventsOrderShippingSystem },
  { exercise: 'events/projection', ...eventsProjectionSystem },
  { exercise: 'events/read-your-writes', ...eventsReadYourWritesSystem },
  { exercise: 'payments/holds', ...paymentsHoldsSystem },
  { exercise: 'raft/advance-commit', ...raftAdvanceCommitSystem },
  { exercise: 'raft/append-entries', ...raftAppendEntriesSystem },
  { exercise: 'raft/grant-vote', ...raftGrantVoteSystem },
  { exercise: 'raft/repair-log', ...raftRepairLogSystem },
  { exercise: 'state-machines/bank-account', ...stateMachinesBankAccountSystem },
  { exercise: 'state-machines/majority-vote', ...stateMachinesMajorityVoteSystem },
  { exercise: 'state-machines/snapshot-restore', ...stateMachinesSnapshotRestoreSystem },
  { exercise: 'total-ordering/idempotent-consumer', ...totalOrderingIdempotentConsumerSystem },
  { exercise: 'total-ordering/in-order-delivery', ...totalOrderingInOrderDeliverySystem },
  { exercise: 'total-ordering/partitioned-log', ...totalOrderingPartitionedLogSystem },
  { exercise: 'total-ordering/quorum-commit', ...totalOrderingQuorumCommitSystem },
  { exercise: 'total-ordering/sequencer', ...totalOrderingSequencerSystem },
];

export const everyOrder: readonly ModelCheckSpec[] = [
  { exercise: 'in-production/fencing', ...inProductionFencingOrders },
  { exercise: 'raft/append-entries', ...raftAppendEntriesOrders },
  { exercise: 'raft/exactly-once', ...raftExactlyOnceOrders },
  { exercise: 'raft/grant-vote', ...raftGrantVoteOrders },
  { exercise: 'raft/persist-before-reply', ...raftPersistBeforeReplyOrders },
  { exercise: 'raft/run-election', ...raftRunElectionOrders },
  { exercise: 'total-ordering/idempotent-consumer', ...totalOrderingIdempotentConsumerOrders },
  { exercise: 'total-ordering/in-order-delivery', ...totalOrderingInOrderDeliveryOrders },
  { exercise: 'total-ordering/sequencer', ...totalOrderingSequencerOrders },
];
