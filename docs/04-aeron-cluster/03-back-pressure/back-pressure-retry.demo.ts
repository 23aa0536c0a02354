import { bandsFrom, type LaneChange } from '../../../src/figures/lanes/bands.ts';
import type { LaneMessage, Lanes } from '../../../src/figures/lanes/lanes.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import type { Time } from '../../../src/sim/time.ts';
import { BACK_PRESSURED, CLOSED } from '../../../src/systems/aeron/index.ts';
import { createPublication } from '../../../src/systems/aeron/publication.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import precomputed from './back-pressure-retry.demo.json' with { type: 'json' };

const end = 200;
const time = [0, end] as const;
/** Network latency, in ms. */
const delay = 10;
/** The pause between two attempts. */
const idleTime = 20;
const responseLength = 33;
const bids = [
  { bidder: 'Ben', at: 15 },
  { bidder: 'Ana', at: 40 },
] as const;

/** How many times the service offers a response, once the fix is in. */
const maxAttempts = 3;

/** A client stops reading but stays connected, so every offer to it returns `BACK_PRESSURED`. */
export default {
  title: 'Retrying under back-pressure',
  description:
    'Ben and then Ana bid in an auction. Ben’s client reads slowly, so its buffer has no room for the leader’s response. While the leader retries, the client stops reading altogether, but stays connected.',
  time,
  fault: {
    label: 'Ben’s client stops reading',
    instruction: 'Drag the handle to find a time at which Ana gets a response.',
    sign: 'cut',
    on: 'Ben',
    start: 65,
    from: 40,
    to: 160,
    step: 5,
  },
  seedVariation: 'In those runs, Ben’s client frees its buffer up to 70 milliseconds later.',
  precomputed,
  play({ at, isFixed, seed }) {
    const readsAt = 90 + (seed === 0 ? 0 : seededRandom(seed).integer(71));
    const outcome = run(at, readsAt, isFixed);
    const isBroken = outcome.Ana === undefined;
    return {
      isBroken,
      headline: isBroken ? 'Ana’s bid gets no response.' : 'Ana gets her response.',
      why: isBroken
        ? 'Ben’s buffer stays full, so the leader retries his response forever. It handles one bid at a time, and never gets to Ana’s.'
        : outcome.Ben === undefined
          ? 'After three attempts, the leader drops Ben’s response and is free for Ana’s bid.'
          : 'Ben’s client freed its buffer before it stopped reading, so the leader could respond to him and move on.',
      draw: () => draw(at, readsAt, outcome),
    };
  },
} satisfies Demo;

interface ResponseTimes {
  /** When each response was sent. */
  Ben?: Time;
  Ana?: Time;
  /** When the leader stopped retrying Ben’s response, or the end of the run. */
  retriesUntil: Time;
}

/**
 * The leader handles one bid after the other.
 *
 * @param stops when Ben’s client stops reading
 * @param reads when it would free its buffer
 */
function run(stopsAt: Time, readsAt: Time, isFixed: boolean): ResponseTimes {
  const outcome: ResponseTimes = { retriesUntil: end };
  let now = 0;
  const idle = () => void (now = Math.min(now + idleTime, end));
  for (const { bidder, at } of bids) {
    now = Math.max(now, at + delay);
    const stream = createPublication(() => bidder === 'Ben' && (now < readsAt || stopsAt <= readsAt));
    // The end of the run is the only way out of the unbounded loop.
    const offer = () => (now >= end ? CLOSED : stream.claim(responseLength));
    // BEGIN DISPLAYED CODE
    function respond() {
      for (let attempt = 1; ; attempt++) {
        const result = offer();
        if (result !== BACK_PRESSURED) return result;
        if (isFixed && attempt === maxAttempts) return result;
        idle();
      }
    }
    // END DISPLAYED CODE
    if (respond() > 0) outcome[bidder] = now;
    if (bidder === 'Ben') outcome.retriesUntil = now;
  }
  return outcome;
}

function draw(stopsAt: Time, readsAt: Time, { Ben, Ana, retriesUntil }: ResponseTimes): Lanes {
  const [bensBid, anasBid] = bids.map(({ at }) => at + delay) as [Time, Time];
  const buffer: LaneChange[] = [
    [0, 'buffer full, reads slowly'],
    readsAt < stopsAt
      ? [readsAt, 'buffer has room']
      : [stopsAt, { words: 'buffer stays full', tone: 'filled' }],
  ];
  const leader: LaneChange[] = [
    [bensBid, Ana ? 'retries' : { words: 'retries its response to Ben', tone: 'wrong' }],
    [retriesUntil, Ben ? 'free' : 'gives up, and is free'],
  ];
  const ana: LaneChange[] = [
    [anasBid - delay, { words: 'waits', isPending: true }],
    [Ana ? Ana + delay : end, { words: 'accepted', tone: 'good' }],
  ];
  const response = (to: string, at: Time | undefined): LaneMessage[] =>
    at ? [{ from: 'Leader', to, at: [at, at + delay], isReply: true }] : [];
  return {
    lanes: [
      { name: 'Ben', bands: bandsFrom(time, buffer) },
      { name: 'Leader', bands: bandsFrom(time, leader) },
      { name: 'Ana', bands: bandsFrom(time, ana) },
    ],
    messages: [
      { from: 'Ben', to: 'Leader', at: [bensBid - delay, bensBid], words: 'bid' },
      { from: 'Ana', to: 'Leader', at: [anasBid - delay, anasBid], words: 'bid' },
      ...response('Ben', Ben),
      ...response('Ana', Ana),
    ],
  };
}
