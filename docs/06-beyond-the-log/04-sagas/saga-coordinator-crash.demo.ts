import type { LaneCell } from '../../../src/figures/lanes/lanes.ts';
import { lanesFromTrace } from '../../../src/figures/lanes/from-trace.ts';
import { persist, send, setTimer, type Effect, type Program, type System } from '../../../src/sim/index.ts';
import { startRun } from '../../../src/figures/demos/start-run.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import precomputed from './saga-coordinator-crash.demo.json' with { type: 'json' };

interface Step {
  readonly id: string;
  readonly account: string;
  /** Negative for a debit. */
  readonly euros: number;
}
/** Ana's €30 for Ben. No shard rejects a step here, so there's no refund. */
interface Transfer {
  readonly phase: 'debit' | 'credit' | 'completed';
}
interface Shard {
  readonly balances: Readonly<Record<string, number>>;
  readonly appliedIds: readonly string[];
}
type Message = Step | { readonly id: string; readonly outcome: 'done' };
interface Coordinator {
  readonly transfer: Transfer | null;
}

const time = [1, 225] as const;
/** How often the coordinator resends the current step. */
const resendInterval = 50;
const outage = 30;

/** A coordinator moves money from one shard to another, and crashes between the two steps. */
export default {
  title: 'A coordinator crashes during a transfer',
  description:
    'A coordinator debits €30 from Ana’s account in Berlin, then credits it to Ben’s in Paris. It crashes once and restarts.',
  time,
  fault: {
    label: 'The coordinator crashes',
    instruction: 'Drag the crash to a time at which Ben gets his money.',
    sign: 'crash',
    on: 'Coordinator',
    start: 90,
    from: 55,
    to: 130,
    step: 5,
  },
  seedVariation: 'In those runs, a message takes 5 to 40 ms.',
  precomputed,
  play({ at, isFixed, seed }) {
    const program: Program<Coordinator, Message> = {
      init: () => ({ transfer: null }),
      step(state, input) {
        if (input.kind === 'start') return advance((input.disk['transfer'] as Transfer | undefined) ?? null);
        if (input.kind === 'timer') return advance(state.transfer);
        if (input.kind === 'request') return { state: { transfer: { phase: 'debit' } }, effects: [] };
        if (!state.transfer || !('outcome' in input.message)) return { state, effects: [] };
        const transfer = afterResponse(state.transfer, input.message.id);
        return { state: { transfer }, effects: [] };
      },
    };
    function advance(transfer: Transfer | null) {
      const effects: Effect<Message>[] = [setTimer('work', resendInterval)];
      const step = transfer && stepOf(transfer);
      if (step) runStep(transfer);
      return { state: { transfer }, effects };
      // BEGIN DISPLAYED CODE
      function runStep(transfer: Transfer) {
        if (isFixed) saveToDisk(transfer);
        sendStep(stepOf(transfer));
      }
      // END DISPLAYED CODE
      function saveToDisk(transfer: Transfer) {
        effects.push(persist('transfer', transfer));
      }
      function sendStep(step: Step | null) {
        if (step) effects.push(send(step.account === 'ana' ? 'berlin' : 'paris', step));
      }
    }
    const programs: Readonly<Record<string, unknown>> = {
      berlin: shardWith('ana'),
      program,
      paris: shardWith('ben'),
    };
    const system = { nodes: Object.keys(programs), program: (node: string) => programs[node] } as System;
    const script = `seed ${seed + 1}
      latency ${seed === 0 ? '15ms' : '5ms to 40ms'}
      latency 1ms on customer -> program
      at 0ms client customer sends transfer to program
      at ${at}ms crash program
      after ${outage}ms restart program`;
    const world = startRun(system, script);
    world.run({ until: 600 });
    const euros = (city: string, name: string) => (world.state(city) as Shard).balances[name]!;
    const isBroken = euros('berlin', 'ana') + euros('paris', 'ben') !== 200;
    return {
      isBroken,
      headline: isBroken ? 'Ana was debited €30, and Ben was never credited.' : 'Ben has received the €30.',
      why: isBroken
        ? 'The coordinator crashed after sending the debit and before sending the credit. The transfer existed only in its memory, so nothing resumes it after the restart.'
        : isFixed
          ? 'After a restart, the coordinator reads the transfer from its disk and resends the current step. Both shards ignore duplicates.'
          : 'The coordinator happened to send the credit before it crashed.',
      draw() {
        const { lanes, messages } = lanesFromTrace(world.trace(), {
          names: { berlin: 'Berlin', program: 'Coordinator', paris: 'Paris' },
          time,
          cellsOfState: (state) => cellOf(state, isBroken),
          labelMessage: (message) => labelOf(message as Message | string),
        });
        // The crash wipes the coordinator's memory.
        const bands = lanes[1]!.bands.flatMap((band) => {
          const parts = [
            { ...band, to: Math.min(band.to, at) },
            { ...band, from: Math.max(band.from, at + outage) },
          ];
          return parts.filter(({ from, to }) => from < to);
        });
        return { lanes: lanes.with(1, { ...lanes[1]!, bands }), messages };
      },
    };
  },
} satisfies Demo;

function stepOf({ phase }: Transfer): Step | null {
  if (phase === 'completed') return null;
  return phase === 'debit'
    ? { id: phase, account: 'ana', euros: -30 }
    : { id: phase, account: 'ben', euros: 30 };
}

/** Ignores a response to any step but the current one. */
function afterResponse(transfer: Transfer, stepId: string): Transfer {
  if (stepOf(transfer)?.id !== stepId) return transfer;
  return { phase: transfer.phase === 'debit' ? 'credit' : 'completed' };
}

/** A shard, modeled as one node. It applies each step once. */
const shardWith = (account: string): Program<Shard, Message> => ({
  init: () => ({ balances: { [account]: 100 }, appliedIds: [] }),
  step(state, input) {
    if (input.kind !== 'message' || 'outcome' in input.message) return { state, effects: [] };
    const { id, euros } = input.message;
    const effects = [send(input.from, { id, outcome: 'done' } as const)];
    if (state.appliedIds.includes(id)) return { state, effects };
    const balances = { [account]: state.balances[account]! + euros };
    return { state: { balances, appliedIds: [...state.appliedIds, id] }, effects };
  },
});

/** A shard's balance, or what the coordinator knows about the transfer. */
function cellOf(state: unknown, isBroken: boolean): string | LaneCell {
  const { balances, transfer } = state as Partial<Shard & Coordinator>;
  if (balances) {
    const euros = balances['ana'] ?? balances['ben'];
    return {
      words: `${'ana' in balances ? 'Ana' : 'Ben'}: €${euros}`,
      tone: euros === 100 ? undefined : 'filled',
    };
  }
  if (!transfer) return { words: 'transfer forgotten', tone: isBroken ? 'wrong' : undefined };
  return transfer.phase === 'completed' ? 'done' : 'transferring';
}

/** The label of a message. The customer's request, a string, isn't drawn. */
function labelOf(message: Message | string) {
  if (typeof message === 'string') return undefined;
  if ('euros' in message) return message.euros < 0 ? 'debit' : 'credit';
  return { words: 'OK', isReply: true };
}
