import type { Lanes } from '../../../src/figures/lanes/lanes.ts';
import { sampleExponential } from '../../../src/sim/latency.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import type { Time } from '../../../src/sim/time.ts';
import type { Demo } from '../../../src/demos/demo.ts';
import precomputed from './retry-storm.demo.json' with { type: 'json' };

const pauseAt = 1_000;
/** The time axis ends here. Whether the server has recovered is decided at `end`. */
const axisEnd = 4_000;
const end = 8_000;
const step = 100;

/** A server pauses briefly, and its clients’ retries keep it overloaded. */
export default {
  title: 'A short pause under steady load',
  description:
    '71 customers per second request a ticket from a server that can handle 100. A client times out after 200 ms and retries, for up to five attempts. At 1 s, the server pauses.',
  time: [0, axisEnd],
  legend: { off: 'paused', pending: 'few or no tickets sold' },
  prediction: {
    id: 'longest-pause',
    question: 'Which of these is the longest pause that the server can recover from by itself?',
    at: pauseAt,
    answers: [
      {
        id: '0-2-seconds',
        answer: '0.2 seconds',
        reason:
          'Even the half-second pause in this run is too long. Clients time out, and their retries exceed the server’s capacity.',
        isRight: true,
        on: 'server',
      },
      ...[1, 2].map((seconds) => ({
        id: seconds === 1 ? '1-second' : `${seconds}-seconds`,
        answer: `${seconds} ${seconds === 1 ? 'second' : 'seconds'}`,
        reason: 'It would recover if clients didn’t retry. With retries, even half a second is too long.',
        on: 'server',
      })),
    ],
  },
  fault: {
    label: 'Server resumes',
    instruction: 'Drag the end of the pause to a time from which the server recovers.',
    sign: 'event',
    on: 'server',
    start: 1_500,
    from: 1_100,
    to: 1_700,
    step: 50,
  },
  seedVariation: 'In those runs, customers arrive at the same average rate, but at random times.',
  precomputed,
  play({ at, isFixed, seed }) {
    const { parts: intervals, waits: queueLengths } = sell(at, isFixed, seed);
    const isBroken = intervals.at(-1)!.inTime < 10;
    const pause = `a pause of ${at - pauseAt} ms`;
    return {
      isBroken,
      headline: isBroken ? 'The server never recovers, and sells no more tickets.' : 'The server recovers.',
      why: isBroken
        ? `After ${pause}, the server is as fast as before, but spends all its time on requests that have already timed out.`
        : isFixed
          ? 'The server drops requests whose deadline has passed, and serves the rest in time.'
          : `After ${pause}, the server catches up before retries overload it.`,
      draw: () => lanesOf(at, intervals, queueLengths),
    };
  },
} satisfies Demo;

/** Requests sent and served in time during half a second. */
interface Interval {
  readonly asked: number;
  readonly inTime: number;
}

/** Mirrors the lesson’s example, without the restart. */
function sell(resume: Time, isFixed: boolean, seed: number) {
  interface Request {
    readonly deadline: Time;
    readonly attempt: number;
    isAnswered: boolean;
  }
  const random = seededRandom(seed);
  const next = () => (seed === 0 ? 14 : Math.max(1, Math.round(14 * sampleExponential(random))));
  const queue: Request[] = [];
  const pending: Request[] = [];
  const intervals: Interval[] = [];
  const queueLengths: number[] = [];
  let [asked, inTime, timedOutCount, nextArrival] = [0, 0, 0, next()];
  let now = 1;
  const sendRequest = (attempt: number) => {
    const request = { deadline: now + 200, attempt, isAnswered: false };
    queue.push(request);
    pending.push(request);
    asked++;
  };
  const isExpired = (request: Request | undefined) => request !== undefined && request.deadline <= now;
  // BEGIN DISPLAYED CODE
  function nextRequest() {
    while (isFixed && isExpired(queue[0])) queue.shift();
    return queue.shift();
  }
  // END DISPLAYED CODE
  for (; now <= end; now++) {
    for (; nextArrival <= now; nextArrival += next()) sendRequest(1);
    for (; pending[timedOutCount] && pending[timedOutCount]!.deadline <= now; timedOutCount++) {
      const { isAnswered, attempt } = pending[timedOutCount]!;
      if (!isAnswered && attempt < 5) sendRequest(attempt + 1);
    }
    const request = now % 10 === 0 && (now <= pauseAt || now > resume) ? nextRequest() : undefined;
    if (request && request.deadline > now) {
      request.isAnswered = true;
      inTime++;
    }
    if (now % step === 0) queueLengths.push(queue.length);
    if (now % 500 > 0) continue;
    intervals.push({ asked, inTime });
    [asked, inTime] = [0, 0];
  }
  return { parts: intervals, waits: queueLengths };
}

/** An interval’s rates are shown once it has ended. */
const labelTimeOf = (index: number): Time => (index === 0 ? 0 : (index + 1) * 500);

const axisMax = { asked: 200, waits: 750 };

function lanesOf(resume: Time, intervals: readonly Interval[], queueLengths: readonly number[]): Lanes {
  const visible = intervals.slice(0, axisEnd / 500);
  return {
    messages: [],
    lanes: [
      {
        name: 'clients',
        bands: [],
        level: {
          name: 'request rate',
          at: visible.flatMap(({ asked }, index) =>
            [index, index + 1].map((part) => [part * 500, asked / axisMax.asked] as const),
          ),
        },
        statuses: visible.map(({ asked }, index) => ({
          at: labelTimeOf(index),
          words: `${asked * 2} requests/s`,
        })),
      },
      {
        name: 'server',
        bands: [],
        downtime: [[pauseAt, resume]],
        level: {
          name: 'queue length',
          tone: queueLengths.at(-1)! > 100 ? 'wrong' : undefined,
          at: queueLengths
            .slice(0, axisEnd / step)
            .map((count, index) => [(index + 1) * step, Math.min(1, count / axisMax.waits)] as const),
        },
        statuses: queueLengths
          .slice(0, axisEnd / step)
          .map((count, index) => ({ at: (index + 1) * step, words: `${count.toLocaleString('en')} queued` })),
      },
      {
        name: 'tickets',
        bands: visible.flatMap((part, index) => {
          if (index % 2 > 0) return [];
          const count = part.inTime + visible[index + 1]!.inTime;
          return [
            {
              from: index * 500,
              to: index * 500 + 1_000,
              words: `${count} sold`,
              tone: count < 20 ? 'wrong' : 'good',
              isUnsure: count < 20,
            } as const,
          ];
        }),
        statuses: visible.map(({ inTime }, index) => ({
          at: labelTimeOf(index),
          words: `${inTime * 2} sold/s`,
        })),
      },
    ],
  };
}
