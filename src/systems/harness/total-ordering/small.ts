import type { Entry } from '#solution/total-ordering/sequencer';
import type { ReplicaState, SequencerMessage, SequencerState } from '../../ordering/index.ts';
import type { GlobalState } from '../../../sim/model-check/global-state.ts';
import type { NodeId, Program, System } from '../../../sim/index.ts';
import type { ModelInstance } from '../model-spec.ts';
import { client, served, startingFrom, worldIn } from '../small-model.ts';

type Sequencing = Program<SequencerState, SequencerMessage, string, never>;

const entry = (sequence: number): Entry => ({
  sequence,
  client: 'Cleo',
  id: sequence,
  command: `deposit ${sequence}`,
});

/** Two of them are equal: these are different requests. */
const commands = ['deposit 5', 'deposit 5', 'withdraw 1'];

interface SmallOrder extends Partial<ModelInstance> {
  /** The numbers of the entries in the sequencer's journal, which nobody has heard yet. */
  readonly journal?: readonly number[];
  /** How many requests each client sends. */
  readonly asks: Readonly<Record<NodeId, number>>;
}

/** A sequencer with entries in its journal, which nobody has heard, and two clients with the same numbers of requests. */
export function sequencedOrders(
  { nodes, program, always }: System,
  { journal = [], asks, ...rest }: SmallOrder,
): ModelInstance {
  return {
    nodes: {
      ...Object.fromEntries(nodes.map((name) => [name, served(program(name), nodes)])),
      sequencer: served(
        startingFrom({ journal: journal.map(entry) }, program('sequencer') as Sequencing),
        nodes,
      ),
      ...Object.fromEntries(
        Object.entries(asks).map(([name, many]) => [name, client('sequencer', ...commands.slice(0, many))]),
      ),
    },
    broken: (at) => always!(worldIn(at)) ?? null,
    ...rest,
  };
}

/** Whether all messages have arrived, and a replica has not applied every request. It must not happen if nothing is lost. */
export function neverApplied(
  { nodes, packets }: GlobalState,
  replica: NodeId,
  asks: Readonly<Record<NodeId, number>>,
): string | null {
  if (packets.length > 0) return null;
  const { heard, applied } = nodes[replica]!.state as ReplicaState<unknown, unknown>;
  for (const [client, requests] of Object.entries(asks))
    for (let id = 1; id <= requests; id++) {
      const entry = heard.find((each) => each.client === client && each.id === id);
      if (!applied.some(({ sequence, command }) => sequence === entry?.sequence && command === entry.command))
        return `All messages were delivered, but ${replica} hasn’t applied request ${id} of ${client}.`;
    }
  return null;
}

/** Whether the sequencer has given a number that was taken. */
export function takenNumber({ nodes }: GlobalState): string | null {
  const { entries } = (nodes['sequencer']!.state as SequencerState).sequencer;
  const numbers = entries.map(({ sequence }) => sequence);
  const twice = numbers.find((number, at) => numbers.indexOf(number) < at);
  return twice === undefined ? null : `The sequencer assigned sequence number ${twice} to two requests.`;
}
