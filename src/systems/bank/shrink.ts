import { ddmin } from '../../sim/shrink/ddmin.ts';
import { runScenario, WorldError, type Scenario, type Shrunk, type Steps } from '../../sim/index.ts';
import { createAudit, type BankProperty, type Said } from './audit.ts';
import { bankSystem } from './cluster.ts';
import { feeRules } from './line.ts';
import { machineOf, type BankParts } from './parts.ts';
import { flawOfRelease } from './release.ts';

/**
 * Most of what a bank or a statement does wrong, it does in fine weather, too. So this search leaves out the storm, and then one line of the
 * customers after another. It gives the lines to the bank alone, which takes no time, or to a calm cluster if only the statement is wrong.
 *
 * @param heard the lines that the bank had heard when the promise broke
 * @returns null if the promise breaks only under the storm
 */
export function* shortestCalm(
  parts: BankParts,
  promise: BankProperty,
  heard: readonly Said[],
  { seed, script }: Scenario,
): Steps<Shrunk | null> {
  const system = bankSystem(parts, promise);
  const runCalm = (lines: readonly Said[]) => runScenario(system, calm(lines, seed)).failure;
  const isBroken =
    promise === 'statement'
      ? (lines: readonly Said[]) => runCalm(lines) !== null
      : (lines: readonly Said[]) => promiseBrokenBy(parts, lines) === promise;
  let runs = 0;
  function* breaks(lines: readonly Said[]): Steps<boolean> {
    runs += 1;
    // The bank alone needs less than a millisecond.
    if (promise === 'statement' || runs % 10 === 0) yield;
    return isBroken(lines);
  }
  if (!(yield* breaks(heard))) return null;
  const lines = yield* ddmin(heard, breaks);
  const failure = runCalm(lines);
  return failure && { scenario: calm(lines, seed), failure, lines: script.length, runs };
}

/** The cluster has a leader by then, and takes each line before the next one. */
const firstAt = 600;
const apart = 60;

const calm = (lines: readonly Said[], seed: number): Scenario => ({
  title: '',
  system: '',
  seed,
  nodes: [],
  script: lines.map(({ client, text: command }, nth) => ({
    at: firstAt + nth * apart,
    do: { kind: 'request', client, to: 'n1', command },
  })),
  until: firstAt + lines.length * apart + 1_600,
});

function promiseBrokenBy(parts: BankParts, lines: readonly Said[]): BankProperty | undefined {
  const audit = createAudit(machineOf(parts, feeRules));
  try {
    for (const said of lines) {
      const flaw = audit.apply(said);
      if (flaw) return flaw.promise;
    }
    return flawOfRelease(parts, audit)?.promise;
  } catch (error) {
    if (error instanceof WorldError) return 'rules';
    throw error;
  }
}
