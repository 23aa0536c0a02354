import { bandsFrom } from '../../../src/figures/lanes/bands.ts';
import type { Lane, Lanes } from '../../../src/figures/lanes/lanes.ts';
import { sampleExponential } from '../../../src/sim/latency.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import type { Time } from '../../../src/sim/time.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import precomputed from './retry-storm.demo.json' with { type: 'json' };

const pauseAt = 1_000;
/** Whether the server has recovered is decided later, at `end`. */
const time = [0, 3_500] as const;
const end = 8_000;
/** The figure shows one number for each interval of this length. */
const interval = 500;

/** A server pauses briefly, and its clients’ retries keep it overloaded. */
export default {
  title: 'A short pause under steady load',
  description:
    'About 70 customers per second request a ticket from a server that can handle 100. A client times out after 200 ms and retries, for up to five attempts. At 1 s, the server pauses.',
  time,
  legend: { off: 'paused' },
  prediction: {
    id: 'longest-pause',
    question: 'Which of these is the longest pause that the server can recover from by itself?',
    at: 1_500,
    answers: [
      {
        id: '0-2-seconds',
        answer: '0.2 seconds',
        reason:
          'Even the half-second pause in this run is too long. Clients time out, and their retries exceed the server’s capacity.',
        isRight: true,
        on: 'Server',
      },
      ...[1, 2].map((seconds) => ({
        id: seconds === 1 ? '1-second' : `${seconds}-seconds`,
        answer: `${seconds} ${seconds === 1 ? 'second' : 'seconds'}`,
        reason: 'It would recover if clients didn’t retry. With retries, even half a second is too long.',
        on: 'Server',
      })),
    ],
  },
  fault: {
    label: 'Server resumes',
    instruction: 'Drag the end of the pause to a time from which the server recovers.',
    sign: 'event',
    on: 'Server',
    start: 1_500,
    from: 1_100,
    to: 1_700,
    step: 50,
  },
  seedVariation: 'In those runs, customers arrive at the same average rate, but at random times.',
  precomputed,
  play({ at, isFixed, seed }) {
    const intervals = simulate(at, isFixed, seed);
    const isBroken = intervals.at(-1)!.goodput < 10;
    const pause = `a pause of ${at - pauseAt} ms`;
    return {
      isBroken,
      headline: isBroken ? 'The server never recovers, and sells no more tickets.' : 'The server recovers.',
      why: isBroken
        ? `After ${pause}, the server is as fast as before. But clients retry, so the queue keeps growing, and every request has timed out by the time it’s served.`
        : isFixed
          ? 'The server drops requests whose deadline has passed, and serves the rest in time.'
          : `After ${pause}, the server catches up before retries overload it.`,
      draw: () => lanesOf(at, intervals),
    };
  },
} satisfies Demo;

/** Requests sent and served in time during half a second. */
interface Interval {
  readonly sent: number;
  readonly goodput: number;
  /** The length of the queue at the end. */
  readonly queued: number;
}

/** Mirrors the lesson’s example, without the restart. */
function simulate(resumeAt: Time, isFixed: boolean, seed: number) {
  interface Request {
    readonly deadline: Time;
    readonly attempt: number;
    succeeded: boolean;
  }
  const random = seededRandom(seed);
  const nextGap = () => (seed === 0 ? 14 : Math.max(1, Math.round(14 * sampleExponential(random))));
  const queue: Request[] = [];
  const pending: Request[] = [];
  const intervals: Interval[] = [];
  let [sent, goodput, timedOutCount, nextArrival] = [0, 0, 0, nextGap()];
  let now = 1;
  const sendRequest = (attempt: number) => {
    const request = { deadline: now + 200, attempt, succeeded: false };
    queue.push(request);
    pending.push(request);
    sent++;
  };
  const isExpired = (request: Request | undefined) => request !== undefined && request.deadline <= now;
  // BEGIN DISPLAYED CODE
  function nextRequest() {
    while (isFixed && isExpired(queue[0])) queue.shift();
    return queue.shift();
  }
  // END DISPLAYED CODE
  for (; now <= end; now++) {
    for (; nextArrival <= now; nextArrival += nextGap()) sendRequest(1);
    for (; pending[timedOutCount] && pending[timedOutCount]!.deadline <= now; timedOutCount++) {
      const { succeeded, attempt } = pending[timedOutCount]!;
      if (!succeeded && attempt < 5) sendRequest(attempt + 1);
    }
    const request = now % 10 === 0 && (now <= pauseAt || now > resumeAt) ? nextRequest() : undefined;
    if (request && request.deadline > now) {
      request.succeeded = true;
      goodput++;
    }
    if (now % interval > 0) continue;
    intervals.push({ sent, goodput, queued: queue.length });
    [sent, goodput] = [0, 0];
  }
  return intervals;
}

function lanesOf(resumeAt: Time, intervals: readonly Interval[]): Lanes {
  const perSecond = (count: number) => (count * 1_000) / interval;
  const laneOf = (
    name: string,
    scale: NonNullable<Lane['scale']>,
    amountOf: (interval: Interval) => number,
    isWrong?: (amount: number) => boolean,
  ): Lane => ({
    name,
    scale,
    bands: bandsFrom(
      time,
      intervals
        .map(amountOf)
        .map((amount, index) => [
          index * interval,
          { words: String(amount), amount, tone: isWrong?.(amount) ? 'wrong' : undefined },
        ]),
    ),
  });
  const running = 'handles 100 per second';
  return {
    messages: [],
    lanes: [
      {
        name: 'Server',
        downtime: [[pauseAt, resumeAt]],
        bands: bandsFrom(time, [
          [0, running],
          [pauseAt, undefined],
          [resumeAt, running],
        ]),
      },
      laneOf(
        'Requests per second, including retries',
        { max: 450, limit: { amount: 100, words: 'capacity: 100' } },
        ({ sent }) => perSecond(sent),
      ),
      laneOf('Requests in the queue', { max: 700 }, ({ queued }) => queued),
      laneOf(
        'Tickets sold per second',
        { max: 120 },
        ({ goodput }) => perSecond(goodput),
        (sold) => sold < 20,
      ),
    ],
  };
}
