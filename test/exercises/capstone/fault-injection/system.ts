import { bankSystem, referenceBank, type BankComponents } from '#course/bank';
import { fromSnapshot, toSnapshot } from '#systems/bank/components';
import {
  dedupeFallbackReports,
  isUnfinished,
  requireSynchronous,
  runDeterministically,
} from '#systems/harness/reference-fallback';
import type { ExerciseSystem } from '#systems/harness/exercise-system';
import { bankDescription } from '#systems/bank/description';

export const system: ExerciseSystem = {
  about: 'Three Raft servers run your bank, and another node builds the customer statements.',
  description: bankDescription,
  scenario: `seed 1
latency 5ms to 20ms
at 400ms client Ana-phone sends a1 on day 1: open Ana to n1
client Ben-phone sends b1 on day 1: open Ben to n2
at 600ms client Ana-phone sends a2 on day 1: deposit 100.00 to Ana to n1
at 800ms client Ana-phone sends a3 on day 1: Ana pays 40.00 to Ben to n2
at 1000ms client Ben-phone sends b2 on day 1: Ben pays 15.00 to Ana to n3
at 1300ms client clock sends day 2 to n1
at 1600ms client Ben-phone sends b3 on day 2: Ben pays 20.00 to Ana to n2
at 2000ms client Ana-phone sends a4 on day 2: withdraw 30.00 from Ana to n1
until 4s`,
  faults: [
    {
      name: 'Ana gets no response, and retries her payment from her laptop',
      lines:
        'at 900ms client Ana-laptop sends a3 on day 1: Ana pays 40.00 to Ben to n3\nat 1500ms client Ana-laptop sends a3 on day 1: Ana pays 40.00 to Ben to n1',
      on: true,
    },
    {
      name: 'Introduce a fee of one percent on day 2',
      lines: 'at 1400ms client office sends fee rule 2 to n2',
      on: true,
    },
    {
      name: 'Crash each server in turn',
      lines: [1, 2, 3]
        .map(
          (id) => `at ${500 + 400 * id}ms crash n${id} after persist\nat ${800 + 400 * id}ms restart n${id}`,
        )
        .join('\n'),
    },
    {
      name: 'Crash the statement read model between two batches',
      lines: 'at 850ms crash statement after persist\nat 1200ms restart statement',
    },
    { name: 'Drop one message in ten', lines: 'at 300ms loss 10%\nat 2200ms loss 0%' },
  ],
  build(own, onFallback) {
    const report = dedupeFallbackReports(onFallback);
    const solution = own as Partial<BankComponents>;
    function withFallback<Result>(
      name: string,
      run: (() => Result) | undefined,
      fallback: () => Result,
    ): Result {
      try {
        if (run) return requireSynchronous(name, runDeterministically(name, run));
      } catch (error) {
        if (!isUnfinished(error)) throw error;
      }
      report(name);
      return fallback();
    }
    const { applyCommand, entriesAfter, restoreBank } = solution;
    return bankSystem({
      ...referenceBank,
      ...(own['components'] as Partial<BankComponents> | undefined),
      applyCommand(bank, command, rules) {
        // The solution can change the bank before it reaches unfinished code.
        const before = fromSnapshot(toSnapshot(bank));
        return withFallback('applyCommand', applyCommand && (() => applyCommand(bank, command, rules)), () =>
          referenceBank.applyCommand(Object.assign(bank, before), command, rules),
        );
      },
      restoreBank,
      entriesAfter: (bank, position) =>
        withFallback('entriesAfter', entriesAfter && (() => entriesAfter(bank, position)), () =>
          referenceBank.entriesAfter(bank, position),
        ),
    });
  },
};
