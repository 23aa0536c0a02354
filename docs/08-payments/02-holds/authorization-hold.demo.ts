import { bandsFrom, eventsFrom, type LaneChange } from '../../../src/figures/lanes/bands.ts';
import type { LaneCell } from '../../../src/figures/lanes/lanes.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import precomputed from './authorization-hold.demo.json' with { type: 'json' };

/** In days. */
const time = [0, 19] as const;
const fuelAt = 2.5;
const [initialBalance, authorized, captured, rent] = [200, 150, 60, 80];

/** A fuel pump overcharges and refunds the difference, and the rent is due before the refund arrives. */
export default {
  title: 'Charge first, refund later',
  description:
    'Ana has €200. A fuel pump charges her €150 up front, and she pumps €60 of fuel. The €90 refund takes days to arrive, and her €80 rent is due.',
  time,
  timeOf: (at) => `day ${at}`,
  fault: {
    label: 'Rent is due',
    instruction: 'Drag the rent to a day on which it can be paid.',
    sign: 'request',
    on: 'Rent',
    start: 6,
    from: 3,
    to: 14,
    step: 1,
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
    const refundAt = fuelAt + (seed === 0 ? 7 : 5 + seededRandom(seed).integer(10));
    const afterFueling = isFixed
      ? { at: fuelAt, command: `capture ${captured}` }
      : { at: refundAt, command: `refund ${authorized - captured}` };
    let account: Account = { balance: initialBalance, held: 0 };
    const steps = [{ at: fuelAt, command: beforeFueling() }, afterFueling, { at, command: `pay ${rent}` }]
      .toSorted((one, other) => one.at - other.at)
      .map(({ at, command }) => {
        const before = account;
        account = execute(before, command);
        return { at, euros: available(account), isRejected: account === before };
      });
    const rejected = steps.find(({ isRejected }) => isRejected);
    const result: LaneCell = rejected
      ? { words: `€${rent} is rejected`, tone: 'wrong' }
      : { words: `€${rent} is paid`, tone: 'good' };
    const pump: LaneChange[] = isFixed
      ? [[fuelAt, `holds €${authorized}, then captures €${captured}`]]
      : [
          [fuelAt, `charges €${authorized}`],
          [refundAt, `€${authorized - captured} refund arrives`],
        ];
    const balances = steps.map(({ at, euros }): LaneChange => [at, `€${euros}`]);
    return {
      isBroken: rejected !== undefined,
      headline: rejected ? 'The rent is rejected for insufficient funds.' : 'The rent is paid.',
      why: rejected
        ? `Ana has spent only €60 of her €200, but the €90 refund hasn’t arrived yet, so only €${rejected.euros} is available.`
        : isFixed
          ? 'The pump reserved €150 and captured €60. The other €90 never left the account.'
          : 'The refund arrived before the rent was due.',
      draw: () => ({
        messages: [],
        lanes: [
          { name: 'Pump', bands: eventsFrom(time, pump) },
          { name: 'Ana can spend', bands: bandsFrom(time, [[0, `€${initialBalance}`], ...balances]) },
          { name: 'Rent', bands: eventsFrom(time, [[at, result]]) },
        ],
      }),
    };
  },
} satisfies Demo;

/** An account with at most one hold. Amounts are in euros. */
interface Account {
  readonly balance: number;
  readonly held: number;
}

const available = ({ balance, held }: Account): number => balance - held;

/** @returns the same account if it has insufficient funds */
function execute(account: Account, command: string): Account {
  const { balance, held } = account;
  const [verb, amount] = command.split(' ');
  const euros = Number(amount);
  if (verb === 'refund') return { balance: balance + euros, held };
  if (verb === 'capture') return { balance: balance - euros, held: 0 };
  if (euros > available(account)) return account;
  return verb === 'hold' ? { balance, held: euros } : { balance: balance - euros, held };
}
