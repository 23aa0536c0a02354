import { Account } from '#solution/payments/holds';
import { reply, type Program, type System, type World } from '#course/sim';
import {
  dedupeFallbackReports,
  isUnfinished,
  runDeterministically,
} from '#systems/harness/reference-fallback';
import type { ExerciseSystem } from '#systems/harness/exercise-system';

/** A simulated node's state is plain data, so the bank keeps its commands and replays them on a new account. */
interface Bank {
  /** For example `capture pump 30`, in euros. */
  readonly log: readonly string[];
  readonly response: string;
  readonly posted: number;
  readonly available: number;
}

const opened: Bank = { log: [], response: '', posted: 200, available: 200 };

function replay(Class: typeof Account, log: readonly string[]): Bank {
  const account = new Class(opened.posted * 100);
  let response = '';
  for (const command of log) {
    const [verb, id = '', euros = 0] = command.split(' ');
    if (verb === 'release') response = account.release(id);
    else if (verb === 'hold' || verb === 'capture') response = account[verb](id, Number(euros) * 100);
    else response = 'invalid-command';
  }
  return {
    log,
    response,
    posted: account.postedBalance() / 100,
    available: account.availableBalance() / 100,
  };
}

export const system: ExerciseSystem = {
  about: 'A hotel, a fuel pump and a taxi app place holds on Ana’s account, which has €200.',
  scenario: `seed 1
at 10ms client Hotel sends hold hotel 100 to bank
at 60ms client Pump sends hold pump 50 to bank
at 160ms client Pump sends capture pump 30 to bank
at 300ms client Taxi sends hold taxi 40 to bank
at 400ms client Support sends release taxi to bank
at 600ms client Hotel sends capture hotel 80 to bank
until 1500ms`,
  faults: [
    {
      name: 'Drop half of the responses to the hotel and the pump',
      lines: 'at 0ms loss 50% on bank -> Hotel\nloss 50% on bank -> Pump\nat 1s loss 0%',
      on: true,
    },
    {
      name: 'Delay the taxi’s hold until after its release',
      lines: 'at 0ms latency 200ms on Taxi -> bank',
      on: true,
    },
  ],
  build(own, onFallback) {
    const report = dedupeFallbackReports(onFallback);
    /** The learner chooses the fields, so the reference can replace only the whole class. */
    function replayOnSolution(log: readonly string[]): Bank {
      try {
        const Own = own['Account'] as typeof Account | undefined;
        if (Own) return runDeterministically('Account', () => replay(Own, log));
      } catch (error) {
        if (!isUnfinished(error)) throw error;
      }
      report('Account');
      return replay(Account, log);
    }
    const server: Program<Bank, never, string, string> = {
      init: () => opened,
      step(before, input) {
        if (input.kind !== 'request') return { state: before, effects: [] };
        const state = replayOnSolution([...before.log, input.command]);
        return { state, effects: [reply(input, state.response)] };
      },
    };
    return {
      nodes: ['bank'],
      program: () => server as Program<unknown, unknown>,
      clients: { retryAfter: 100, insists: true, tries: 40 },
      readCommand: (text) => text,
      always: compareWithReference,
    } satisfies System;
  },
};

function compareWithReference(world: World): string | undefined {
  const { log, response, posted, available } = world.state('bank') as Bank;
  const expected = replay(Account, log);
  const after = `After “${log.at(-1)}”`;
  if (posted !== expected.posted) return `${after}, Ana has €${posted}. She should have €${expected.posted}.`;
  if (available !== expected.available)
    return `${after}, Ana can spend €${available}. She should have €${expected.available} available.`;
  if (response !== expected.response)
    return `${after}, the response was “${response}” instead of “${expected.response}”.`;
  return undefined;
}
