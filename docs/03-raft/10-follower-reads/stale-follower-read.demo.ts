import { lanesFromTrace } from '../../../src/figures/lanes/from-trace.ts';
import { reply, setTimer, type Request } from '../../../src/sim/index.ts';
import { startRun } from '../../../src/figures/demos/start-run.ts';
import { raftSystem, type Cluster } from '../../../src/systems/raft/index.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import { raftDescription } from '../../../src/systems/raft/description/index.ts';
import precomputed from './stale-follower-read.demo.json' with { type: 'json' };

const clientLane = 'Ana';
const confirmedAt = 440;
const end = 540;
const wait = 'wait';
type RaftServer = ReturnType<Cluster['program']>;
type State = ReturnType<RaftServer['init']>;

/** A follower serves a read from its own state, to a client that has already seen a newer one. */
export default {
  title: 'A stale read from a follower',
  description:
    'Ana spends €30 of her €100, and the leader, n1, confirms a balance of €70. Her browser then reads the balance from n3, a follower that is farther away.',
  time: [412, end],
  fault: {
    label: 'Ana reads from n3',
    instruction: 'Drag the read to a time at which n3 returns €70.',
    sign: 'request',
    on: clientLane,
    start: 455,
    from: 445,
    to: 490,
    step: 5,
  },
  seedVariation: 'In those runs, a message between n1 and n3 takes 10 to 90 ms.',
  precomputed,
  play({ at, isFixed, seed }) {
    const raft = raftSystem();
    let minIndex = 0;
    // BEGIN DISPLAYED CODE
    function readBalance(follower: State) {
      if (isFixed && follower.lastApplied < minIndex) return wait;
      return follower.machine['ana'];
    }
    // END DISPLAYED CODE
    const system: Cluster = {
      ...raft,
      program: (node) => withFollowerReads(raft.program(node), readBalance),
    };
    const script = `seed ${seed + 1}
      latency 10ms
      latency 40ms on n1 <-> n3
      fire election of n1
      at 200ms client ana sends set ana 100 to n1
      ${seed === 0 ? '' : 'at 390ms latency 10ms to 90ms on n1 <-> n3'}
      at 400ms client ana sends set ana 70 to n1`;
    const world = startRun(system, script);
    world.run({ until: at });
    minIndex = (world.state('n1') as State).lastApplied;
    world.do({ kind: 'request', client: 'ana', to: 'n3', command: 'get ana' });
    world.run({ until: 900 });
    const response = world.trace().events.findLast(({ kind }) => kind === 'return');
    const lastReply = (response as { readonly reply: unknown }).reply;
    const balance = balanceIn(lastReply);
    const isStale = balance !== '€70';
    return {
      isBroken: isStale,
      headline: isStale ? `Ana sees €70, and then ${balance} again.` : 'Both servers return €70.',
      why: isStale
        ? 'n3 served the read before it learned that the payment was committed.'
        : isFixed
          ? `n1 returned log index ${minIndex} with the balance. The read carries that index, and n3 responds only once it has applied that entry.`
          : `The read was sent ${at - confirmedAt} ms after the confirmation, and n3 happened to have applied the payment when it arrived.`,
      draw: () =>
        lanesFromTrace(world.trace(), {
          names: { n1: 'n1', n3: 'n3', ana: clientLane },
          time: [412, end],
          labelMessage(_, { role, from, to, changesLane }) {
            if (role === 'request') return 'read';
            if (role === 'reply') return from === 'n1' ? 'paid' : '';
            return to === 'n3' && changesLane ? 'it’s committed' : undefined;
          },
          cellOfReply: (reply) =>
            isStale && reply === lastReply ? { words: balance, tone: 'wrong' } : balanceIn(reply),
          roles: raftDescription,
          cellsOfState: (state) => [euros((state as State).machine['ana'])],
        }),
    };
  },
} satisfies Demo;

const euros = (amount: unknown): string => `€${String(amount)}`;
const balanceIn = (reply: unknown): string => euros((reply as { readonly output?: unknown }).output);

/** A standard Raft follower would redirect the client. This one serves the read, or checks its state again after a millisecond. */
const withFollowerReads = (
  server: RaftServer,
  read: (state: State) => number | typeof wait | undefined,
): RaftServer => ({
  ...server,
  step(state, input) {
    const request = readRequestIn(input);
    if (!request) return server.step(state, input);
    const output = read(state);
    const checkAgain = setTimer(`${readTimerPrefix}${JSON.stringify(request)}`, 1);
    return { state, effects: [output === wait ? checkAgain : reply(request, { kind: 'done', output })] };
  },
});

const readTimerPrefix = 'read ';

function readRequestIn(
  input: Parameters<RaftServer['step']>[1],
): Pick<Request<unknown>, 'client' | 'request'> | undefined {
  if (input.kind === 'timer' && input.timer.startsWith(readTimerPrefix))
    return JSON.parse(input.timer.slice(readTimerPrefix.length)) as Request<unknown>;
  return input.kind === 'request' && input.command === 'get ana' ? input : undefined;
}
