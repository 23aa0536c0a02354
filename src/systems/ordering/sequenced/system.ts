import type { NodeId, System } from '../../../sim/index.ts';
import { redirectTarget, type ClientReply, type RedirectReply } from '../request.ts';
import { journal } from '../journal-machine.ts';
import { totalOrderCheck } from '../request-outcomes.ts';
import type { SequencerMessage } from './messages.ts';
import { receiverSolution, sequencedReplica, type ReceiverSolution, type ReplicaState } from './replica.ts';
import { sequencer, sequencerSolution, type SequencerSolution, type SequencerState } from './sequencer.ts';
import { standby, type StandbyState } from './standby.ts';

export interface SequencedOptions {
  /** Adds a node `standby`. Promote it with `fire promote of standby`. */
  readonly standby?: boolean;
  /** Publishes only entries that the standby has. End this with `fire ungate of sequencer`. */
  readonly gating?: boolean;
  readonly replicas?: readonly NodeId[];
  /** The replicas that respond to clients. The default is all of them. */
  readonly responders?: readonly NodeId[];
  /** What the sequencer and the replicas run, instead of the reference solutions. */
  readonly sequencer?: SequencerSolution;
  readonly receiver?: ReceiverSolution;
}

type State = SequencerState | StandbyState | ReplicaState<readonly string[], number>;

/** A sequencer, its standby if it has one, and replicas that apply its entries. Commands are text. */
export function sequencedSystem({
  gating = false,
  standby: hasStandby = gating,
  replicas = ['r1', 'r2', 'r3'],
  responders = replicas,
  sequencer: sequencerLogic = sequencerSolution,
  receiver = receiverSolution,
}: SequencedOptions = {}): System<State, SequencerMessage, string, ClientReply<number> | RedirectReply> {
  const standbys = hasStandby ? ['standby'] : [];
  return {
    nodes: ['sequencer', ...standbys, ...replicas],
    program(node) {
      if (replicas.includes(node)) return sequencedReplica(journal, receiver, responders.includes(node));
      return node === 'standby'
        ? standby(sequencer({ receivers: replicas }))
        : sequencer({ receivers: replicas, standby: standbys[0], gating }, sequencerLogic);
    },
    clients: { retryAfter: 150, maxAttempts: 40, redirect: redirectTarget },
    readCommand: (text) => text,
    finalCheck: totalOrderCheck(replicas),
  };
}
