import { bandsFrom, stackRows, type LaneChange } from '../../../src/figures/lanes/bands.ts';
import type { LaneMessage, Lanes } from '../../../src/figures/lanes/lanes.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import type { Time } from '../../../src/sim/time.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import precomputed from './outbox-polling-gap.demo.json' with { type: 'json' };

/** The IDs of the committed rows, and of the uncommitted ones. */
type Table = Readonly<Record<'committed' | 'open', readonly number[]>>;

const time = [0, 170] as const;
const [anaInsertsAt, benCommitsAt] = [0, 20];
const pollInterval = 80;
/** How long a message takes. */
const delay = 10;

/** A polling relay skips a row whose transaction commits after that of a higher ID. */
export default {
  title: 'Polling an outbox table',
  description:
    "Ana's payment inserts outbox row 1, and Ben's inserts row 2. A relay polls for committed rows above the highest ID that it has published, and sends them to the shop.",
  time,
  legend: { pending: 'not committed yet' },
  prediction: {
    id: 'row-one-comes-late',
    question:
      "Ana's row 1 commits now, after Ben's row 2 was published. When does the shop receive her event?",
    at: 85,
    answers: [
      {
        id: 'when-the-relay-looks-again',
        answer: 'After the next poll',
        reason: 'The next poll selects IDs above 2, because the relay has already published row 2.',
        on: 'Relay',
      },
      {
        id: 'never',
        answer: 'Never',
        reason: 'From now on, the relay selects only IDs above 2, and hers is 1.',
        isRight: true,
        on: 'Shop',
      },
    ],
  },
  fault: {
    label: "Ana's transaction commits",
    instruction: "Drag Ana's commit to a time at which the shop receives her event.",
    sign: 'event',
    on: 'Outbox',
    start: 85,
    from: 30,
    to: 100,
    step: 5,
  },
  seedVariation: 'In those runs, the relay’s first poll reaches the table at 22 to 62 ms.',
  precomputed,
  play({ at, isFixed, seed }) {
    const firstPollAt = seed === 0 ? 47 : 22 + seededRandom(seed).integer(41);
    // BEGIN DISPLAYED CODE
    function newRows(table: Table, lastId: number) {
      const minOpen = Math.min(...table.open);
      let ids = table.committed.filter((n) => n > lastId);
      if (isFixed) ids = ids.filter((n) => n < minOpen);
      return ids;
    }
    // END DISPLAYED CODE
    let lastId = 0;
    const polls = [firstPollAt, firstPollAt + pollInterval].map((now): Poll => {
      const table = now < at ? { committed: [2], open: [1] } : { committed: [1, 2], open: [] };
      const poll = { at: now, lastId, ids: newRows(table, lastId) };
      lastId = Math.max(lastId, ...poll.ids);
      return poll;
    });
    const isBroken = !polls.some(({ ids }) => ids.includes(1));
    return {
      isBroken,
      headline: isBroken ? "The shop never receives Ana's event." : 'The shop receives both events.',
      why: isBroken
        ? 'The relay published row 2 before row 1 committed, and now polls only for higher IDs.'
        : isFixed
          ? 'The relay publishes a row only when no lower ID is still uncommitted.'
          : 'Row 1 committed before the relay first saw row 2.',
      draw: () => lanesOf(polls, at),
    };
  },
} satisfies Demo;

interface Poll {
  /** When the query reads the table. */
  readonly at: Time;
  readonly lastId: number;
  readonly ids: readonly number[];
}

function lanesOf(polls: readonly Poll[], anaCommitsAt: Time): Lanes {
  const published = polls.filter(({ ids }) => ids.length > 0);
  const rows = (ids: readonly number[]) => `${ids.length > 1 ? 'rows' : 'row'} ${ids.join(', ')}`;
  const outbox = stackRows(
    bandsFrom(time, [
      [anaInsertsAt, { words: 'row 1', isPending: true }],
      [anaCommitsAt, { words: 'row 1 committed', tone: 'filled' }],
    ]),
    bandsFrom(time, [[benCommitsAt, { words: 'row 2 committed', tone: 'filled' }]]),
  );
  const checkpoints = published.map(({ at, ids }): LaneChange => [
    at + delay,
    `last ID: ${Math.max(...ids)}`,
  ]);
  const received = published.map(({ at, ids }): LaneChange => [
    at + 2 * delay,
    ids.includes(1) ? 'both events' : 'only Ben’s event',
  ]);
  return {
    lanes: [
      { name: 'Outbox', bands: outbox },
      { name: 'Relay', bands: bandsFrom(time, [[0, 'last ID: 0'], ...checkpoints]) },
      { name: 'Shop', bands: bandsFrom(time, received) },
    ],
    messages: [
      ...polls.flatMap(({ at, lastId, ids }): LaneMessage[] => [
        { from: 'Relay', to: 'Outbox', at: [at - delay, at], words: `ID > ${lastId}?` },
        {
          from: 'Outbox',
          to: 'Relay',
          at: [at, at + delay],
          words: ids.length > 0 ? rows(ids) : 'none',
          isReply: true,
        },
      ]),
      ...published.map(({ at, ids }): LaneMessage => ({
        from: 'Relay',
        to: 'Shop',
        at: [at + delay, at + 2 * delay],
        words: rows(ids),
      })),
    ],
  };
}
