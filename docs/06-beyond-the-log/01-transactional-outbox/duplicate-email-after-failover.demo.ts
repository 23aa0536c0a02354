import { lanesFromTrace } from '../../../src/figures/lanes/from-trace.ts';
import { send, type Program, type System, type Time } from '../../../src/sim/index.ts';
import { startRun } from '../../../src/figures/demos/start-run.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import { isRead, keyValueStore, retryingClients, raftServer } from '../../../src/systems/raft/index.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import { raftDescription } from '../../../src/systems/raft/description/index.ts';
import precomputed from './duplicate-email-after-failover.demo.json' with { type: 'json' };

const members = ['n1', 'n2', 'n3'];
const raft = raftServer(keyValueStore, { members, isRead });
type Member = Parameters<typeof raft.step>[0];
/** The ID is the order’s log index, and serves as the idempotency key. */
interface Email {
  readonly id: number;
}

const time = [0, 540] as const;

/** Only the leader sends email. It crashes, and its successor can’t tell what it sent. */
export default {
  title: 'A failover right after an email is sent',
  description:
    'Three Raft servers apply Ana’s order, and whichever is the leader at that moment sends her a confirmation email. The leader, n1, crashes. The figure shows n1 and its successor.',
  time,
  fault: {
    label: 'n1 crashes',
    instruction: 'Drag the crash to a time at which Ana gets exactly one email.',
    sign: 'crash',
    on: 'n1',
    start: 120,
    from: 92,
    to: 176,
    step: 4,
  },
  seedVariation: 'In those runs, Ana orders up to 100 ms later.',
  precomputed,
  play({ at, isFixed, seed }) {
    const mailServer: Program<readonly Email[], Email> = {
      init: () => [],
      step(delivered, input) {
        if (input.kind !== 'message') return { state: delivered, effects: [] };
        return { state: receive(input.message), effects: [] };
        // BEGIN DISPLAYED CODE
        function receive(email: Email) {
          if (isFixed && hasSeen(email.id)) return delivered;
          return [...delivered, email];
        }
        // END DISPLAYED CODE
        function hasSeen(id: number) {
          return delivered.some((email) => email.id === id);
        }
      },
    };
    const system = {
      nodes: [...members, 'mail'],
      program: (node: string) => (node === 'mail' ? mailServer : member),
      clients: retryingClients,
    } as unknown as System;
    const world = startRun(system, scriptOf(at, seed));
    world.run({ until: 1_500 });
    const trace = world.trace();
    const count = (world.state('mail') as readonly Email[]).length;
    const [first, second] = trace.events.flatMap((event) =>
      event.kind === 'send' && event.to === 'mail' && members.includes(event.node) ? [event.node] : [],
    );
    const successor = (world.state('n2') as Member).role.kind === 'leader' ? 'n2' : 'n3';
    return {
      isBroken: count !== 1,
      headline: count === 1 ? 'Ana gets one email.' : `Ana gets ${count} emails.`,
      why: second
        ? count > 1
          ? `${first} sent the email, but crashed before telling its followers that the order was committed. So ${second} applies the order only as the new leader, and sends the email again.`
          : `${second} resends the email with the same idempotency key, and the provider drops the duplicate.`
        : first === 'n1'
          ? 'The followers applied the order before one of them became leader, so the new leader sends nothing.'
          : `n1 crashed before sending the email, so only ${first} sends it.`,
      draw() {
        const { lanes, messages } = lanesFromTrace(trace, {
          names: { n1: 'n1', mail: 'Ana’s inbox', [successor]: successor },
          time,
          roles: raftDescription,
          labelMessage: (_, { to }) => (to === 'mail' ? 'email' : undefined),
          cellsOfState: (state) => (isMember(state) ? stageOf(state) : mailsIn(state as readonly Email[])),
        });
        // n1 has the order too briefly for a label, so its lane shows only its role.
        const roles = lanes[0]!.bands.flatMap(({ layer: _, ...band }) => (band.tone ? [band] : []));
        return { lanes: lanes.with(0, { ...lanes[0]!, bands: roles }), messages };
      },
    };
  },
} satisfies Demo;

/** Applies the orders in the log. The leader also sends the email. */
const member: Program<Member, Email> = {
  init: (self) => raft.init(self, members),
  step(state, input) {
    const { state: after, effects } = raft.step(state, input as never);
    const mails = effects.flatMap((effect) =>
      effect.kind === 'apply' && effect.command && after.role.kind === 'leader'
        ? [send('mail', { id: effect.position })]
        : [],
    );
    return { state: after, effects: [...effects, ...mails] as never };
  },
};

const isMember = (state: unknown): state is Member => 'log' in (state as object);

/** What a member has done with the order. */
const stageOf = ({ log, machine }: Member): string =>
  'lamp' in machine
    ? 'applied'
    : log.entries.some(({ kind }) => kind === 'command')
      ? 'order not applied'
      : '';

const mailsIn = ({ length }: readonly Email[]) =>
  length === 0 ? '' : length === 1 ? '1 email' : { words: `${length} emails`, tone: 'wrong' as const };

const scriptOf = (crashAt: Time, seed: number): string => `
  seed ${seed + 1}
  latency 10ms
  fire election of n1
  at ${60 + (seed === 0 ? 0 : seededRandom(seed).integer(101))}ms client ana sends add lamp 1 to n1
  at ${crashAt}ms crash n1`;
