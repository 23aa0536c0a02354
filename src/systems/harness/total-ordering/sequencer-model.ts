import type { Entry } from '#solution/total-ordering/sequencer';
import type { ReplicaState, SequencerMessage, SequencerState } from '../../ordering/index.ts';
import type { GlobalState } from '../../../sim/model-check/global-state.ts';
import type { NodeId, Program, System } from '../../../sim/index.ts';
import type { ModelInstance } from '../model-spec.ts';
import {
  requestSenderProgram,
  withRequestMessages,
  withInitialDisk,
  globalStateAsWorld,
} from '../model-adapters.ts';

type SequencerProgram = Program<SequencerState, SequencerMessage, string, never>;

const entry = (sequence: number): Entry => ({
  sequence,
  client: 'Cleo',
  id: sequence,
  command: `deposit ${sequence}`,
});

/** Two commands are equal on purpose: they're separate requests that must not be deduplicated. */
const commands = ['deposit 5', 'deposit 5', 'withdraw 1'];

interface SequencerModelOptions extends Partial<ModelInstance> {
  /** The sequence numbers already in the sequencer's journal, which no replica has received yet. */
  readonly journal?: readonly number[];
  /** How many requests each client sends. */
  readonly requestCounts: Readonly<Record<NodeId, number>>;
}

/**
 * Builds a bounded model of a sequenced system, with an initial journal and clients whose request IDs
 * overlap.
 */
export function sequencerModel(
  { nodes, program, invariant }: System,
  { journal = [], requestCounts, ...rest }: SequencerModelOptions,
): ModelInstance {
  return {
    nodes: {
      ...Object.fromEntries(nodes.map((name) => [name, withRequestMessages(program(name), nodes)])),
      sequencer: withRequestMessages(
        withInitialDisk({ journal: journal.map(entry) }, program('sequencer') as SequencerProgram),
        nodes,
      ),
      ...Object.fromEntries(
        Object.entries(requestCounts).map(([name, count]) => [
          name,
          requestSenderProgram('sequencer', ...commands.slice(0, count)),
        ]),
      ),
    },
    violation: (state) => invariant!(globalStateAsWorld(state)) ?? null,
    ...rest,
  };
}

/**
 * Reports a request that a replica hasn't applied after all messages were delivered. Valid only without
 * message loss.
 */
export function findUnappliedRequest(
  { nodes, packets }: GlobalState,
  replica: NodeId,
  requestCounts: Readonly<Record<NodeId, number>>,
): string | null {
  if (packets.length > 0) return null;
  const { received, applied } = nodes[replica]!.state as ReplicaState<unknown, unknown>;
  for (const [client, requests] of Object.entries(requestCounts))
    for (let id = 1; id <= requests; id++) {
      const entry = received.find((each) => each.client === client && each.id === id);
      if (!applied.some(({ sequence, command }) => sequence === entry?.sequence && command === entry.command))
        return `All messages were delivered, but ${replica} hasn’t applied ${client}’s request ${id}, “${commands[id - 1]}”.`;
    }
  return null;
}

/** Reports a sequence number that was assigned twice. */
export function findDuplicateSequenceNumber({ nodes }: GlobalState): string | null {
  const { entries } = (nodes['sequencer']!.state as SequencerState).sequencer;
  const numbers = entries.map(({ sequence }) => sequence);
  const duplicate = numbers.find((number, index) => numbers.indexOf(number) < index);
  return duplicate === undefined
    ? null
    : `The sequencer assigned sequence number ${duplicate} to two requests.`;
}
