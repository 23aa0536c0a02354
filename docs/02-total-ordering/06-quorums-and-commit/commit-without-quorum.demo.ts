import { lanesFromTrace } from '../../../src/figures/lanes/from-trace.ts';
import { startRun } from '../../../src/figures/demos/start-run.ts';
import { quorumSolution, quorumSystem, type QuorumMemberState } from '../../../src/systems/ordering/index.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import { quorumDescription } from '../../../src/systems/ordering/quorum/description.ts';
import precomputed from './commit-without-quorum.demo.json' with { type: 'json' };

const replicas = ['n1', 'n2', 'n3'];
const [startAt, end] = [90, 255];
const withdrawal = '−80';
/** When the withdrawal reaches n1. */
const arrivesAt = 120;

const hasWithdrawal = (state: unknown) =>
  (state as QuorumMemberState<unknown, string, unknown>).log.some(({ command }) => command === withdrawal);

type Leader = Parameters<typeof quorumSolution.append>[0];

/** A leader commits an entry that only it has stored, and is then lost for good. */
export default {
  title: 'Responding before an entry is replicated',
  description:
    'Three replicas keep a bank’s log, and n3 is down. The leader, n1, receives an €80 withdrawal from an ATM and is then destroyed. n3 restarts and takes over.',
  simplification:
    'Without the fix, the leader responds as soon as it has stored an entry itself. With it, the leader waits for a majority.',
  time: [startAt, end],
  fault: {
    label: 'n1 crashes',
    instruction: 'Drag the handle to find a crash time at which the withdrawal survives.',
    sign: 'crash',
    on: 'n1',
    start: 135,
    from: 125,
    to: 185,
    step: 5,
  },
  seedVariation: 'In those runs, a message from n1 to n2 takes 5 to 100 ms.',
  precomputed,
  play({ at, isFixed, seed }) {
    const total = replicas.length;
    // BEGIN DISPLAYED CODE
    function isCommitted(copies: number) {
      if (isFixed && copies <= total / 2) return false;
      return copies > 0;
    }
    // END DISPLAYED CODE
    const withCommitIndex = (leader: Leader, previous: number): Leader => {
      const { self, members, end, acknowledged } = leader;
      const copiesOf = (entry: number) =>
        members.filter((member) => (member === self ? end : (acknowledged[member] ?? 0)) >= entry).length;
      let commit = end;
      while (commit > previous && !isCommitted(copiesOf(commit))) commit--;
      return { ...leader, commit };
    };
    const { newLeader, append, acknowledge } = quorumSolution;
    const system = quorumSystem(replicas, {
      solution: {
        newLeader,
        append: (leader, entries) => withCommitIndex(append(leader, entries), leader.commit),
        acknowledge: (leader, from, position) =>
          withCommitIndex(acknowledge(leader, from, position), leader.commit),
      },
    });
    const script = `seed ${seed + 1}
      latency 10ms
      at 10ms client payroll sends +100 to n1
      at 80ms crash n3
      latency ${seed === 0 ? '30ms' : '5ms to 100ms'} on n1 -> n2
      at ${arrivesAt - 10}ms client atm sends ${withdrawal} to n1
      at ${at}ms crash n1
      cut n1 -> n2
      cut n1 -> n3
      restart n3
      after 5ms fire election of n3`;
    const world = startRun(system, script);
    world.run({ until: end });
    const trace = world.trace();
    const isPaid = trace.events.some((event) => event.kind === 'return' && event.node === 'atm');
    const isStored = hasWithdrawal(world.state('n3'));
    return {
      isBroken: isPaid && !isStored,
      ...(isStored
        ? {
            headline: 'The new leader has the withdrawal.',
            why: 'n3 missed the entry, but n2 had stored it, and n3 read n2’s log before taking over.',
          }
        : isPaid
          ? {
              headline: 'The cash is paid, and the withdrawal is lost.',
              why: 'n1 responded while it had the only copy of the entry, and then crashed.',
            }
          : {
              headline: 'Nothing was paid, so nothing is lost.',
              why: 'Only n1 had the entry, so it hadn’t responded. The ATM can safely retry with the new leader.',
            }),
      draw: () => {
        const figure = lanesFromTrace(trace, {
          names: { atm: 'ATM', n1: 'n1', n2: 'n2', n3: 'n3' },
          time: [startAt, end],
          roles: quorumDescription,
          labelMessage(message, { role, from, to, sentAt, changesLane }) {
            if (role !== 'message') return role === 'request' ? 'withdraw' : changesLane ? 'OK' : undefined;
            const { kind } = message as { readonly kind: string };
            if (kind === 'store' && from === 'n1' && to === 'n2' && sentAt === arrivesAt) return 'copy';
            return kind === 'promise' && changesLane ? { words: 'my log', isReply: true } : undefined;
          },
          cellsOfState: (state) => (hasWithdrawal(state) ? 'has the withdrawal' : ''),
          cellOfReply: () => ({
            words: 'pays out €80',
            tone: isStored ? 'good' : 'wrong',
          }),
        });
        // The links are cut only to drop what n1 had in flight when it crashed, so they aren't drawn as a partition.
        return {
          ...figure,
          lanes: figure.lanes.map((lane) => ({ ...lane, cuts: [] })),
        };
      },
    };
  },
} satisfies Demo;
