import { lanesFromTrace } from '../../../src/figures/lanes/from-trace.ts';
import { parseScenario, startScenario } from '../../../src/sim/index.ts';
import { cqrs } from '../../../src/systems/shop/cqrs.ts';
import type { ShopReply } from '../../../src/systems/shop/protocol.ts';
import type { Demo } from '../../../src/demos/demo.ts';
import precomputed from './read-model-lag.demo.json' with { type: 'json' };

const shop = cqrs.system({ release: 1 });
const page = 'browser';
type Done = ShopReply & { readonly kind: 'done' };
const savedAt = 120;
const end = 245;

/** A client queries an asynchronously updated read model right after its own write. */
export default {
  title: 'A query right after a write',
  description:
    'Ana changes her address from Berlin to Bonn. The write model saves it and sends an event to the read model, which serves the page that she loads next.',
  time: [90, end],
  prediction: {
    id: 'one-database',
    question:
      'Ana’s browser has received “saved”, and now queries the read model. Can the response still say Berlin?',
    at: 124,
    answers: [
      {
        id: 'yes-even-then',
        answer: 'Yes, even after “saved”',
        reason: '“Saved” means that the write model has the change. The read model is updated separately.',
        isRight: true,
        on: 'read model',
      },
      {
        id: 'no-the-new-address-is-in-the-same',
        answer: 'No, because the new address has been saved',
        reason: 'It’s saved in the write model. The query goes to the read model, which has its own copy.',
        on: 'write model',
      },
      {
        id: 'only-if-two-requests-overtake-each-other',
        answer: 'Only if the query overtakes the command',
        reason: 'The query is sent after the command has completed, so it can’t overtake it.',
      },
    ],
  },
  fault: {
    label: 'Browser sends the query',
    instruction: 'Drag the query to a time at which the page says Bonn.',
    sign: 'request',
    on: page,
    start: 125,
    from: 125,
    to: 200,
    step: 5,
  },
  seedVariation: 'In those runs, the event takes 20 to 115 ms to reach the read model.',
  precomputed,
  play({ at, isFixed, seed }) {
    const world = startScenario(
      shop,
      parseScenario(
        `seed ${seed + 1}
        latency 10ms
        at 50ms client ana sends create ana in Berlin, DE to users
        at 75ms latency ${seed === 0 ? '60ms' : '20ms to 115ms'} on users -> user-list
        at 100ms client ana sends move ana to Bonn to users`,
        shop,
      ),
      { checks: false },
    );
    const lastResponse = () => {
      const last = world.trace().events.findLast(({ kind }) => kind === 'return');
      return last as { readonly at: number; readonly reply: ShopReply };
    };
    // BEGIN DISPLAYED CODE
    function buildQuery(saved: Done) {
      let query = 'list users';
      if (isFixed) query += ` from position ${saved.position}`;
      return query;
    }
    // END DISPLAYED CODE
    world.run({ until: at });
    const done = lastResponse().reply as Done;
    world.do({ kind: 'request', client: 'ana', to: 'user-list', command: buildQuery(done) });
    world.run({ until: 330 });
    const { at: shownAt, reply } = lastResponse();
    const city = cityIn(reply)!;
    const waited = at - savedAt;
    return {
      isBroken: city !== 'Bonn',
      headline: city === 'Bonn' ? 'The page says Bonn.' : `Stale read: the page still says ${city}.`,
      why:
        city !== 'Bonn'
          ? 'The read model responded before it had received the event.'
          : isFixed
            ? `The write returned position ${done.position}. The query includes it, so the read model responds only once it has reached that position.`
            : `The browser waited ${waited} ms after “saved”, which was long enough in this run.`,
      draw: () =>
        lanesFromTrace(world.trace(), {
          names: { ana: page, users: 'write model', 'user-list': 'read model' },
          time: [90, Math.max(end, shownAt + 10)],
          labelMessage(_, { role, from, to }) {
            if (role === 'message') return from === 'users' ? 'event' : undefined;
            if (to === 'users') return 'Bonn';
            if (role === 'request') return isFixed ? `query ≥ ${done.position}` : 'query';
            if (from !== 'users') return '';
            return isFixed ? `saved: ${done.position}` : 'saved';
          },
          cellOfReply: (reply) => {
            const words = cityIn(reply);
            return words === 'Berlin' ? { words, tone: 'wrong' } : words;
          },
        }),
    };
  },
} satisfies Demo;

/** The address in a list of one user: `ana: Bonn, DE`. */
const cityIn = (reply: unknown): string | undefined =>
  /: (\w+)/.exec((reply as { readonly lines?: readonly string[] }).lines?.[0] ?? '')?.[1];
