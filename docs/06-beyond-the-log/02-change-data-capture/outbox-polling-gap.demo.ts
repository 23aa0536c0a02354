import { lanesFromTrace } from '../../../src/figures/lanes/from-trace.ts';
import {
  parseScenario,
  send,
  setTimer,
  startScenario,
  type Program,
  type System,
} from '../../../src/sim/index.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import type { Demo } from '../../../src/demos/demo.ts';
import precomputed from './outbox-polling-gap.demo.json' with { type: 'json' };

/** Row ID → the customer, or `open` until the transaction commits. */
type Rows = Readonly<Record<number, string>>;
/** The IDs of the committed rows, and of the uncommitted ones. */
type Table = Readonly<Record<'committed' | 'open', readonly number[]>>;
interface Relay {
  /** The highest row ID that it has published. */
  readonly sent: number;
}
type Message =
  | { readonly kind: 'poll'; readonly after: number }
  | { readonly kind: 'rows'; readonly rows: readonly number[]; readonly who: readonly string[] };

const start = 80;
const end = 180;

/** A polling relay skips a row whose transaction commits after that of a higher ID. */
export default {
  title: 'Polling an outbox table',
  description:
    "Ana's payment inserts outbox row 1, and Ben's inserts row 2. A relay polls for committed rows above the highest ID that it has published, and sends them to the shop.",
  time: [0, end],
  prediction: {
    id: 'row-one-comes-late',
    question: "Ana's row 1 commits after Ben's row 2 was published. When does the shop receive her event?",
    at: 70,
    answers: [
      {
        id: 'when-the-relay-looks-again',
        answer: 'After the next poll',
        reason: 'The next poll selects IDs above 2, because the relay has already published row 2.',
        on: 'relay',
      },
      {
        id: 'never',
        answer: 'Never',
        reason: 'From now on, the relay selects only IDs above 2, and hers is 1.',
        isRight: true,
        on: 'shop',
      },
    ],
  },
  fault: {
    label: "Ana's transaction commits",
    instruction: "Drag Ana's commit to a time at which the shop receives her event.",
    sign: 'event',
    on: 'outbox',
    start,
    from: 30,
    to: 110,
    step: 5,
  },
  seedVariation: 'In those runs, the relay polls every 15 to 60 ms over a faster connection.',
  precomputed,
  play({ at, isFixed, seed }) {
    const interval = seed === 0 ? 60 : 15 + seededRandom(seed).integer(46);
    // BEGIN DISPLAYED CODE
    function newRows(table: Table, lastId: number) {
      const minOpen = Math.min(...table.open);
      let ids = table.committed.filter((n) => n > lastId);
      if (isFixed) ids = ids.filter((n) => n < minOpen);
      return ids;
    }
    // END DISPLAYED CODE
    const bank: Program<Rows, Message> = {
      init: () => ({}),
      step(rows, input) {
        if (input.kind === 'start')
          return {
            state: rows,
            effects: [setTimer('1 open', 10), setTimer('2 Ben', 25), setTimer('1 Ana', at)],
          };
        if (input.kind === 'timer') {
          const [number, who = ''] = input.timer.split(' ');
          return { state: { ...rows, [Number(number)]: who }, effects: [] };
        }
        if (input.kind !== 'message' || input.message.kind !== 'poll') return { state: rows, effects: [] };
        const numbers = Object.keys(rows).map(Number);
        const isOpen = (number: number) => rows[number] === 'open';
        const table = {
          committed: numbers.filter((number) => !isOpen(number)),
          open: numbers.filter(isOpen),
        };
        const found = newRows(table, input.message.after);
        const who = found.map((number) => rows[number]!);
        return { state: rows, effects: [send(input.from, { kind: 'rows', rows: found, who } as const)] };
      },
    };
    const relay: Program<Relay, Message> = {
      init: () => ({ sent: 0 }),
      step(state, input) {
        if (input.kind === 'start') return { state, effects: [setTimer('poll', Math.floor(interval / 2))] };
        if (input.kind === 'timer')
          return {
            state,
            effects: [send('bank', { kind: 'poll', after: state.sent } as const), setTimer('poll', interval)],
          };
        if (input.kind !== 'message' || input.message.kind !== 'rows') return { state, effects: [] };
        const { rows } = input.message;
        if (rows.length === 0) return { state, effects: [] };
        return { state: { sent: Math.max(state.sent, ...rows) }, effects: [send('shop', input.message)] };
      },
    };
    const shop: Program<readonly string[], Message> = {
      init: () => [],
      step: (received, input) => ({
        state:
          input.kind === 'message' && input.message.kind === 'rows'
            ? [...received, ...input.message.who]
            : received,
        effects: [],
      }),
    };
    const programs: Readonly<Record<string, unknown>> = { bank, relay, shop };
    const system = { nodes: Object.keys(programs), program: (node: string) => programs[node] } as System;
    const world = startScenario(
      system,
      parseScenario(
        `seed ${seed + 1}
        latency 10ms
        at 0ms latency ${seed === 0 ? '20ms' : '2ms'} on relay -> bank`,
        system,
      ),
      { checks: false },
    );
    world.run({ until: 600 });
    const received = world.state('shop') as readonly string[];
    const isBroken = !received.includes('Ana');
    return {
      isBroken,
      headline: isBroken ? "The shop never receives Ana's event." : 'The shop receives both events.',
      why: isBroken
        ? 'The relay published row 2 before row 1 committed, and now polls only for higher IDs.'
        : isFixed
          ? 'The relay publishes a row only when no lower ID is still uncommitted.'
          : 'Row 1 committed before the relay first saw row 2.',
      draw: () =>
        lanesFromTrace(world.trace(), {
          names: { bank: 'outbox', relay: 'relay', shop: 'shop' },
          time: [0, end],
          labelMessage: labelOf,
          cellsOfState: cellsOf,
          roles: 'none',
        }),
    };
  },
} satisfies Demo;

function labelOf(sent: unknown): string {
  const message = sent as Message;
  if (message.kind === 'poll') return `id > ${message.after}`;
  return message.rows.length === 0 ? 'none' : `row ${message.rows.join(', ')}`;
}

/** The labels on a lane: the shop's events, the relay's checkpoint or the outbox's rows. */
function cellsOf(state: unknown) {
  if (Array.isArray(state)) return state.map((customer) => `${customer} paid`);
  const { sent } = state as Partial<Relay>;
  if (sent !== undefined) return `last ID ${sent}`;
  return Object.entries(state as Rows).map(([id, customer]) =>
    customer === 'open' ? { words: `${id}: uncommitted` } : `${id}: ${customer} paid`,
  );
}
