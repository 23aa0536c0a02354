import { bandsFrom } from '../../../src/figures/lanes/bands.ts';
import type { LaneCell } from '../../../src/figures/lanes/lanes.ts';
import { BoxOfficeService } from '#solution/aeron-cluster/service-snapshot';
import { lanesFromTrace } from '../../../src/figures/lanes/from-trace.ts';
import type { Time } from '../../../src/sim/index.ts';
import { startRun } from '../../../src/figures/demos/start-run.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import type { AeronMemberState } from '../../../src/systems/aeron/consensus/state.ts';
import { clusterSystem, defaultTimings, type Application } from '../../../src/systems/aeron/index.ts';
import { nameOf } from '../../../src/systems/aeron/services/bid-protocol.ts';
import { boxOfficeProtocol, type Reservation } from '../../../src/systems/aeron/services/box-office.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import precomputed from './snapshot-without-reservations.demo.json' with { type: 'json' };

const time = [750, 6_200] as const;
const benRequestsAt = 5_000;
const delay = 40;
const soldOut = 'sold out';
/** A long heartbeat interval reduces the events to simulate for each of the 100 seeds. */
const timings = { ...defaultTimings, leaderHeartbeatInterval: 250 };
/** How long a member is down, and how long before that it writes its snapshot. */
const downtime = 300;
const snapshotLeadTime = 200;

/** All members restart from a snapshot that omits the unpaid reservations. */
export default {
  title: 'Restarting from an incomplete snapshot',
  description:
    'Ana reserves the last seat and never pays, so a timer should release it after three seconds. Meanwhile, all members take a snapshot and restart from it. Then Ben requests a seat.',
  time,
  fault: {
    label: 'All members restart',
    instruction: 'Drag the handle to find a restart time at which Ben gets the seat.',
    sign: 'crash',
    on: 'Seat',
    start: 2_500,
    from: 2_000,
    to: 4_500,
    step: 500,
  },
  seedVariation: 'In those runs, Ana reserves up to one second later.',
  precomputed,
  play({ at, isFixed, seed }) {
    const reservedAt = 700 + (seed === 0 ? 0 : seededRandom(seed).integer(1_001));
    /** Whether a reservation was unpaid when the snapshot was taken. */
    let isUnpaid = false;
    const application: Application = {
      service: () => boxOffice(isFixed, (hasUnpaid) => (isUnpaid = hasUnpaid)),
      protocol,
    };
    const system = clusterSystem(application, { retries: true, timings });
    const world = startRun(system, scriptOf(at, reservedAt));
    world.run({ until: time[1] });
    const trace = world.trace();
    const isBroken = trace.events.some((event) => event.kind === 'return' && event.reply === soldOut);
    return {
      isBroken,
      headline: isBroken ? 'Ben is told “sold out”, but nobody has paid.' : 'Ben gets the seat.',
      why: isBroken
        ? 'The timer survives the restart, and fires on time. But the service’s snapshot omitted the reservation, so it has nothing to release.'
        : isUnpaid
          ? 'The snapshot includes Ana’s reservation, so the service releases it when the timer fires.'
          : 'Ana’s reservation expired before the snapshot was taken.',
      draw() {
        const laneOf = (name: string, cellOf: (state: AeronMemberState) => string | LaneCell) =>
          lanesFromTrace(trace, {
            names: { m0: name },
            time,
            cellsOfState: (state) => cellOf(state as AeronMemberState),
          }).lanes[0]!;
        const timer = laneOf('Timer', ({ timers }) => (timers.length > 0 ? 'running' : ''));
        const anasTimer = timer.bands[0]!;
        const result: LaneCell = isBroken
          ? { words: soldOut, tone: 'wrong' }
          : { words: 'reserved', tone: 'good' };
        return {
          lanes: [
            { ...timer, bands: [anasTimer] },
            laneOf('Seat', seatIn),
            { name: 'Ben', bands: bandsFrom(time, [[benRequestsAt, result]]) },
          ],
          messages: [
            { from: 'Timer', to: 'Seat', at: [anasTimer.to, anasTimer.to + delay], words: 'fires' },
            { from: 'Ben', to: 'Seat', at: [benRequestsAt, benRequestsAt + delay], words: 'request' },
          ],
        };
      },
    };
  },
} satisfies Demo;

/** The status of the only seat, according to the service. */
function seatIn({ service }: AeronMemberState): string | LaneCell {
  const office = service as {
    readonly seatsLeft: number;
    readonly reservations: readonly (readonly [number, Reservation])[];
  };
  const [reservation] = office.reservations;
  if (reservation) return `held for ${nameOf(reservation[1].customerId)}`;
  return office.seatsLeft > 0 ? 'free' : { words: 'taken, but the reservation is lost', tone: 'wrong' };
}

/** The box office of the exercise, with one seat and a snapshot of its own. */
function boxOffice(isFixed: boolean, onSnapshot: (isUnpaid: boolean) => void): BoxOfficeService {
  const service = new BoxOfficeService();
  service.seatsLeft = 1;
  service.onTakeSnapshot = function (publication) {
    const written = new BoxOfficeService();
    const write = (field: keyof BoxOfficeService) => Object.assign(written, { [field]: service[field] });
    // BEGIN DISPLAYED CODE
    function takeSnapshot() {
      write('seatsLeft');
      write('nextReservationId');
      if (isFixed) write('reservations');
    }
    // END DISPLAYED CODE
    takeSnapshot();
    onSnapshot(service.reservations.size > 0);
    written.onStart(service.cluster, null);
    written.onTakeSnapshot(publication);
  };
  return service;
}

const protocol: Application['protocol'] = {
  encode: (name, id, buffer) => boxOfficeProtocol.encode(`reserve 1 for ${name}`, id, buffer),
  decode: (buffer) => ({
    correlationId: buffer.getLong(0),
    text: buffer.getLong(8) > 0 ? 'reserved' : soldOut,
  }),
};

const scriptOf = (restarts: Time, reservedAt: Time): string => `
  seed 15
  latency 10ms
  at ${reservedAt}ms client ana sends "Ana" to client
  at ${restarts - snapshotLeadTime}ms fire snapshot of m0
  ${['m0', 'm1', 'm2'].map((member) => `at ${restarts}ms stop ${member}\n  at ${restarts + downtime}ms restart ${member}`).join('\n  ')}
  at ${benRequestsAt}ms client ben sends "Ben" to client`;
