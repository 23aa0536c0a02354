import { bandsFrom } from '../../../src/figures/lanes/bands.ts';
import type { LaneCell } from '../../../src/figures/lanes/lanes.ts';
import { lanesFromTrace } from '../../../src/figures/lanes/from-trace.ts';
import { startRun } from '../../../src/figures/demos/start-run.ts';
import { cqrsSystem as shop } from '../../../src/systems/shop/cqrs.ts';
import type { ShopReply } from '../../../src/systems/shop/protocol.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import type { ReaderState } from '../../../src/systems/shop/cqrs/reader.ts';
import type { WriteSideState } from '../../../src/systems/shop/cqrs/write-side.ts';
import type { ServiceNodeState } from '../../../src/systems/shop/service-runtime.ts';
import precomputed from './read-model-lag.demo.json' with { type: 'json' };

const page = 'Browser';
type Done = ShopReply & { readonly kind: 'done' };
const savedAt = 120;
const time = [85, 255] as const;

/** A client queries an asynchronously updated read model right after its own write. */
export default {
  title: 'A query right after a write',
  description:
    'Ana changes her address from Berlin to Bonn. The write model saves it and sends an event to the read model, which serves the page that she loads next.',
  time,
  prediction: {
    id: 'one-database',
    question:
      'Ana’s browser has received “saved”, and now queries the read model. Can the response still say Berlin?',
    at: 140,
    answers: [
      {
        id: 'yes-even-then',
        answer: 'Yes, even after “saved”',
        reason: '“Saved” means that the write model has the change. The read model is updated separately.',
        isRight: true,
        on: 'Read model',
      },
      {
        id: 'no-the-new-address-is-in-the-same',
        answer: 'No, because the new address has been saved',
        reason: 'It’s saved in the write model. The query goes to the read model, which has its own copy.',
        on: 'Write model',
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
    start: 140,
    from: 125,
    to: 200,
    step: 5,
  },
  seedVariation: 'In those runs, the event takes 20 to 115 ms to reach the read model.',
  precomputed,
  play({ at, isFixed, seed }) {
    const script = `seed ${seed + 1}
      latency 10ms
      at 50ms client ana sends create ana in Berlin, DE to users
      at 75ms latency ${seed === 0 ? '60ms' : '20ms to 115ms'} on users -> user-list
      at 100ms client ana sends move ana to Bonn to users`;
    const world = startRun(shop, script);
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
          ? 'The query reached the read model before the event did, so the read model responded from its old copy.'
          : isFixed
            ? `The write returned position ${done.position}. The query includes it, so the read model responds only once it has reached that position.`
            : `The browser waited ${waited} ms after “saved”, so the event reached the read model before the query did.`,
      draw() {
        const labels: Readonly<Record<string, string>> = {
          'move-user': 'move',
          'list-users': 'query',
          done: '',
          events: 'event',
          result: '',
        };
        const { lanes, messages } = lanesFromTrace(world.trace(), {
          names: { ana: page, users: 'Write model', 'user-list': 'Read model' },
          time,
          cellsOfState: (state) => storedCity(state as ServiceNodeState<Model>),
          labelMessage: (message) => labels[(message as { readonly kind: string }).kind],
        });
        const shown = { words: `shows ${city}`, tone: city === 'Bonn' ? 'good' : 'wrong' } as const;
        return {
          lanes: [
            {
              name: page,
              bands: bandsFrom(time, [
                [savedAt, 'saved'],
                [shownAt, shown],
              ]),
            },
            ...lanes.slice(1),
          ],
          messages,
        };
      },
    };
  },
} satisfies Demo;

/** The address in a list of one user: `ana: Bonn, DE`. */
const cityIn = (reply: unknown): string | undefined =>
  /: (\w+)/.exec((reply as { readonly lines?: readonly string[] }).lines?.[0] ?? '')?.[1];

type Model = WriteSideState | ReaderState;

function storedCity({ state }: ServiceNodeState<Model>): string | LaneCell {
  const users = 'tables' in state ? state.tables.rows : state.subscription.sources['users']?.view;
  const city = users?.['ana']?.address ?? '';
  return city === 'Bonn' ? { words: city, tone: 'filled' } : city;
}
