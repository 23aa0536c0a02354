import { stackScenarios } from '../../../src/figures/lanes/stack-scenarios.ts';
import { lanesFromTrace } from '../../../src/figures/lanes/from-trace.ts';
import { persist, send, setTimer, type Program, type System } from '../../../src/sim/index.ts';
import { startRun } from '../../../src/figures/demos/start-run.ts';
import type { LaneCell } from '../../../src/figures/lanes/lanes.ts';
import {
  emptyJournal,
  appendCommand,
  replay,
  type CommandJournal,
  type RuleVersions,
} from '../../../src/systems/events/index.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import precomputed from './side-effect-on-replay.demo.json' with { type: 'json' };

const restartAt = 3_300;
const decideAt = 4_000;
const time = [1_000, 5_500] as const;

const scenarios = [
  {
    name: 'Scenario 1',
    description: 'The shop crashed right before the charge.',
    crash: 'crash shop before send',
  },
  {
    name: 'Scenario 2',
    description: 'The shop crashed right after the charge.',
    crash: 'crash shop after send',
  },
] as const;

/** After a crash, the command log doesn’t say whether a command’s side effect happened. */
export default {
  title: 'A crash around a side effect',
  description:
    'The shop logs Bob’s order for a €116 table, and crashes at about the time it charges his card. After the restart, its log is the same in both scenarios.',
  time,
  choice: {
    question: 'The shop has restarted and replayed Bob’s order. What should it do?',
    at: decideAt,
    actions: ['Send the charge', 'Skip the charge'],
  },
  precomputed,
  play({ at: action, isFixed }) {
    const runCase = ({ name, description, crash }: (typeof scenarios)[number]) => {
      const system: System<Shop | Bank, Charge, number> = {
        nodes: ['shop', 'bank'],
        program: (node: string) => (node === 'shop' ? shop(isFixed, isFixed || action === 0) : bank),
      };
      const script = `
        seed 1
        latency 50ms
        at 500ms client bob sends 100 to shop
        at 1500ms ${crash}
        at ${restartAt}ms restart shop`;
      const world = startRun(system, script);
      world.run({ until: time[1] });
      const { paid } = world.state('bank') as Bank;
      return {
        ...{ name, description, trace: world.trace() },
        isBroken: paid !== 116,
        outcome: `Bob paid €${paid}.`,
      };
    };
    const [before, after] = [runCase(scenarios[0]), runCase(scenarios[1])];
    return {
      isBroken: before.isBroken || after.isBroken,
      ...(after.isBroken
        ? {
            headline: 'Scenario 2: Bob is charged twice.',
            why: 'Sending the charge is right in scenario 1. In scenario 2, the bank had already processed it, and can’t recognize the duplicate, which has a new idempotency key.',
          }
        : before.isBroken
          ? {
              headline: 'Scenario 1: Bob is never charged.',
              why: 'Skipping the charge is right in scenario 2. In scenario 1, the shop crashed before sending it.',
            }
          : {
              headline: 'Bob is charged once in both scenarios.',
              why: 'The shop sends the charge with a key that’s the same on every replay. In scenario 2, the bank recognizes the key and ignores the duplicate.',
            }),
      draw: () =>
        stackScenarios(decideAt, [before, after], ({ trace }) =>
          lanesFromTrace(trace, {
            names: { bank: 'Bank', shop: 'Shop' },
            time,
            cellsOfState: labelOf,
            labelMessage: () => 'charge',
          }),
        ),
    };
  },
} satisfies Demo;

interface Order {
  /** Chosen by the client. */
  readonly id: string;
  readonly euros: number;
}

interface Charge {
  readonly key: string;
  readonly euros: number;
}

interface Shop {
  readonly journal: CommandJournal<Order>;
}

interface Bank {
  readonly paid: number;
  readonly seenKeys: readonly string[];
}

/** Adds the tax to the price, and charges the customer. */
const rules: RuleVersions<null, Order, Order> = [
  {
    initialState: () => null,
    execute: (state, { id, euros }) => ({
      kind: 'done',
      state,
      effects: [{ id, euros: (euros * 116) / 100 }],
    }),
  },
];

/** Logs each command, and charges the customer a little later. Only the log survives a restart. */
const shop = (isFixed: boolean, chargesAgain: boolean): Program<Shop, Charge, number> => ({
  init: () => ({ journal: emptyJournal }),
  step(state, input) {
    const newKey = () => `made at ${input.clock}`;
    // BEGIN DISPLAYED CODE
    function charge({ id, euros }: Order) {
      let key = newKey();
      if (isFixed) key = `charge-${id}`;
      return send('bank', { key, euros });
    }
    // END DISPLAYED CODE
    switch (input.kind) {
      case 'start': {
        const { journal = emptyJournal } = input.disk as Partial<Shop>;
        const shouldResend = journal.entries.length > 0 && chargesAgain;
        return {
          state: { journal },
          effects: shouldResend ? [setTimer('charge', decideAt - restartAt)] : [],
        };
      }
      case 'request': {
        const order = { id: `${input.client}-${input.request}`, euros: input.command };
        const journal = appendCommand(state.journal, order, 1);
        return { state: { journal }, effects: [persist('journal', journal), setTimer('charge', 1_750)] };
      }
      default:
        return {
          state,
          effects: replay(rules, state.journal).outcomes.flatMap(({ outcome }) =>
            outcome.kind === 'done' ? outcome.effects.map(charge) : [],
          ),
        };
    }
  },
});

/** Processes one charge per idempotency key. */
const bank: Program<Bank, Charge, number> = {
  init: () => ({ paid: 0, seenKeys: [] }),
  step(state, input) {
    if (input.kind !== 'message' || state.seenKeys.includes(input.message.key)) return { state, effects: [] };
    const { key, euros } = input.message;
    return { state: { paid: state.paid + euros, seenKeys: [...state.seenKeys, key] }, effects: [] };
  },
};

/** What Bob has paid, or what the shop has logged. */
function labelOf(state: unknown): LaneCell | string {
  const { paid, journal } = state as Partial<Shop & Bank>;
  if (paid === undefined) return journal!.entries.length === 0 ? '' : 'order logged';
  if (paid === 0) return 'not charged';
  return paid > 116 ? { words: 'charged twice', tone: 'wrong' } : { words: 'charged once', tone: 'filled' };
}
