import type { LaneStateBand } from '../../../src/figures/lanes/lanes.ts';
import { lanesFromTrace } from '../../../src/figures/lanes/from-trace.ts';
import {
  parseScenario,
  reply,
  startScenario,
  type Program,
  type System,
  type Time,
} from '../../../src/sim/index.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import type { Demo } from '../../../src/demos/demo.ts';
import precomputed from './authorization-hold.demo.json' with { type: 'json' };

/** One simulated millisecond represents an hour. */
const day = 24;
const fuelAt = 18;
const end = 13 * day;
const [initialBalance, authorized, bought, rent] = [200, 150, 60, 80];

/** A fuel pump overcharges and refunds the difference, and the rent is due before the refund arrives. */
export default {
  title: 'Charge first, refund later',
  description:
    'Ana has €200. A fuel pump charges her €150 up front, and she pumps €60 of fuel. The €90 refund takes days to arrive, and her €80 rent is due.',
  time: [0, end],
  timeOf: (at) => `day ${1 + Math.floor(at / day)}`,
  fault: {
    label: 'Rent is due',
    instruction: 'Drag the rent to a day on which it can be paid.',
    sign: 'request',
    on: 'rent',
    start: day,
    from: day,
    to: 12 * day,
    step: day,
  },
  seedVariation: 'In those runs, the refund takes 5 to 14 days.',
  precomputed,
  play({ at, isFixed, seed }) {
    // BEGIN DISPLAYED CODE
    function beforeFueling() {
      let command = 'charge 150';
      if (isFixed) command = 'hold 150';
      return command;
    }
    // END DISPLAYED CODE
    const afterFueling = isFixed ? `capture ${bought}` : `refund ${authorized - bought}`;
    const days = seed === 0 ? 7 : 5 + seededRandom(seed).integer(10);
    const world = startScenario(
      bank,
      parseScenario(
        `latency 1ms
        at ${fuelAt}ms client pump sends ${beforeFueling()} to account
        at ${fuelAt + 2}ms latency ${isFixed ? 1 : days * day}ms on pump -> account
        at ${fuelAt + 3}ms client pump sends ${afterFueling} to account
        at ${at}ms client landlord sends pay ${rent} to account`,
        bank,
      ),
      { checks: false },
    );
    world.run({ until: end });
    const { events } = world.trace();
    const response = events.find((event) => event.kind === 'return' && event.node === 'landlord');
    const isBroken = response?.kind === 'return' && response.reply !== 'paid';
    return {
      isBroken,
      headline: isBroken ? 'The rent is rejected for insufficient funds.' : 'The rent is paid.',
      why: isBroken
        ? "Ana has spent only €60 of her €200, but the €90 refund hasn't arrived yet."
        : isFixed
          ? 'The pump reserved €150 and captured €60. The other €90 never left the account.'
          : 'The refund arrived before the rent was due.',
      draw: () => {
        const { lanes, messages } = lanesFromTrace(world.trace(), {
          names: { pump: 'pump', account: 'account', landlord: 'rent' },
          time: [0, end],
          labelMessage: (message) => /^(?:charge|pay|hold|capture|refund) .+/.exec(String(message))?.[0],
          cellOfReply: (outcome) => (outcome === 'paid' ? 'paid' : 'rejected'),
          level: {
            name: 'available',
            legend: 'available balance in euros',
            of: (state) => available(state as Account),
            max: initialBalance,
          },
        });
        return {
          messages,
          lanes: lanes.map((lane) => ({ ...lane, bands: lane.bands.flatMap(labelBand(lane.name, at)) })),
        };
      },
    };
  },
} satisfies Demo;

/** Colors the rent's outcome, and labels the time during which the refund is in transit. */
const labelBand =
  (lane: string, due: Time) =>
  (band: LaneStateBand): LaneStateBand[] => {
    if (lane === 'rent')
      return band.isUnsure ? [] : [{ ...band, from: due, tone: band.words === 'paid' ? 'good' : 'wrong' }];
    return band.isUnsure && band.to - band.from > day
      ? [{ ...band, words: `€${authorized - bought} in transit` }]
      : [];
  };

/** An account with at most one hold. Amounts are in euros. */
interface Account {
  readonly balance: number;
  readonly held: number;
}

const available = ({ balance, held }: Account): number => balance - held;

const account: Program<Account, never> = {
  init: () => ({ balance: initialBalance, held: 0 }),
  step(before, input) {
    if (input.kind !== 'request') return { state: before, effects: [] };
    const [verb, euros] = String(input.command).split(' ');
    const [state, outcome] = execute(before, verb!, Number(euros));
    return { state, effects: [reply(input, outcome)] };
  },
};

function execute(before: Account, verb: string, euros: number): [Account, outcome: string] {
  const { balance, held } = before;
  if (verb === 'refund') return [{ balance: balance + euros, held }, 'refunded'];
  if (verb === 'capture') return [{ balance: balance - euros, held: 0 }, 'captured'];
  if (euros > available(before)) return [before, 'insufficient-funds'];
  return verb === 'hold' ? [{ balance, held: euros }, 'open'] : [{ balance: balance - euros, held }, 'paid'];
}

const bank = { nodes: ['account'], program: () => account } as unknown as System;
