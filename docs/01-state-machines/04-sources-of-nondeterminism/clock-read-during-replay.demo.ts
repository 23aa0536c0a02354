import { bandsFrom, eventsFrom, type LaneChange } from '../../../src/figures/lanes/bands.ts';
import type { Lanes } from '../../../src/figures/lanes/lanes.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import type { Time } from '../../../src/sim/time.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import precomputed from './clock-read-during-replay.demo.json' with { type: 'json' };

/** In minutes after 20:00. */
const time = [-3, 21] as const;

interface Command {
  readonly customer: string;
  readonly timestamp: Time;
}

const payAt = 17;

interface Clock {
  now(): Time;
}

interface Hold {
  readonly customer: string;
  readonly until: Time;
}

const clockTime = (at: Time) => (at < 0 ? `19:${60 + at}` : `20:${String(at).padStart(2, '0')}`);

/** A booking service that reads the clock, even while it replays its log. */
export default {
  title: 'Replaying a log with the current time',
  description:
    'Ana reserves a seat for ten minutes and leaves. After her hold expires, Ben reserves the seat, and he pays at 20:17. Whenever the server restarts, it rebuilds its state by applying the logged commands again.',
  time,
  timeOf: clockTime,
  fault: {
    label: 'Server restarts and replays',
    instruction: 'Drag the handle to find a restart time at which Ben keeps his seat.',
    sign: 'event',
    on: 'Seat is held for',
    start: 13,
    from: -1,
    to: 16,
    step: 1,
  },
  seedVariation: 'In those runs, Ana reserves between 19:57 and 20:01, and Ben 11 minutes after her.',
  precomputed,
  play({ at, isFixed, seed }) {
    const first = seed === 0 ? 0 : seededRandom(seed).integer(5) - 3;
    const log = [
      { customer: 'Ana', timestamp: first },
      { customer: 'Ben', timestamp: first + 11 },
    ];
    // BEGIN DISPLAYED CODE
    function timeOf(command: Command, clock: Clock) {
      if (isFixed) return command.timestamp;
      return clock.now();
    }
    // END DISPLAYED CODE
    const history = runWithRestart(log, at, timeOf);
    const hasLostSeat = history.at(-1)!.hold?.customer !== 'Ben';
    return {
      isBroken: hasLostSeat,
      headline: hasLostSeat ? 'Ben loses his seat to Ana’s expired hold.' : 'Ben keeps his seat.',
      why: hasLostSeat
        ? `The server replayed Ana’s command at ${clockTime(at)} and read the clock, so her ten minutes started again. Ben’s reservation then found the seat taken.`
        : isFixed
          ? 'The server reads the same timestamps from the log before and after the restart.'
          : at < first
            ? 'The server restarted before Ana reserved, so it had nothing to replay.'
            : 'The restart was early enough that Ana’s hold still expired before Ben arrived.',
      draw: () => lanesOf(log, history),
    };
  },
} satisfies Demo;

interface SeatState {
  readonly at: Time;
  readonly hold: Hold | undefined;
}

/** Runs the logic of the lesson's seats.ts, with one restart. */
function runWithRestart(
  log: readonly Command[],
  restart: Time,
  timeOf: (command: Command, clock: Clock) => Time,
): readonly SeatState[] {
  const apply = (hold: Hold | undefined, command: Command, at: Time): Hold => {
    const now = timeOf(command, { now: () => at });
    return hold && now < hold.until ? hold : { customer: command.customer, until: now + 10 };
  };
  const history: SeatState[] = [{ at: time[0], hold: undefined }];
  const applyLive = (command: Command) =>
    history.push({ at: command.timestamp, hold: apply(history.at(-1)!.hold, command, command.timestamp) });
  const before = log.filter(({ timestamp }) => timestamp <= restart);
  before.forEach(applyLive);
  const replayed = before.reduce<Hold | undefined>(
    (hold, command) => apply(hold, command, restart),
    undefined,
  );
  history.push({ at: restart, hold: replayed });
  log.slice(before.length).forEach(applyLive);
  return history;
}

function lanesOf(log: readonly Command[], history: readonly SeatState[]): Lanes {
  const holds = history.flatMap(({ at, hold }, index): LaneChange[] => {
    if (!hold || hold.until <= at) return [[at, undefined]];
    const isExtended = hold.customer === 'Ana' && hold.until > log[1]!.timestamp;
    const words = hold.customer === 'Ana' ? `Ana, until ${clockTime(hold.until)}` : hold.customer;
    const holdStart: LaneChange = [at, { words, tone: isExtended ? 'wrong' : undefined }];
    return hold.until < (history[index + 1]?.at ?? Infinity)
      ? [holdStart, [hold.until, undefined]]
      : [holdStart];
  });
  const requests = log.map(({ customer, timestamp }): LaneChange => [timestamp, `${customer} reserves`]);
  return {
    messages: [],
    lanes: [
      { name: 'Commands', bands: eventsFrom(time, [...requests, [payAt, 'Ben pays']]) },
      { name: 'Seat is held for', bands: bandsFrom(time, holds) },
    ],
  };
}
