import { pathToFileURL } from 'node:url';
import packageJson from '../../package.json' with { type: 'json' };
import type {
  LearnerExports,
  FaultToggle,
  RegisteredSystem,
} from '../../src/systems/harness/exercise-system.ts';
import { readReferenceSolution } from '../../src/catalogue/catalogue.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { buildSystem } from '../../src/systems/harness/index.ts';
import { compile, wrapModule } from '../../src/grading/compiler/compile.ts';
import { parseScenario, runScenario } from '../../src/sim/index.ts';
import { importsOf } from '../../src/grading/compiler/ast.ts';

/**
 * Compiles and evaluates a solution in this process, without a sandbox, and returns its exports. Imports of
 * other exercises resolve to their reference solutions.
 */
export async function evaluateSolution(text: string): Promise<LearnerExports> {
  const modules: Record<string, unknown> = {};
  const compiled = compile(text, '/answer.ts', { guarded: false });
  const paths: Record<string, unknown> = packageJson.imports;
  for (const { from } of importsOf(compiled.program))
    if (from.startsWith('#exercise/'))
      modules[from] ??= await evaluateSolution(
        readReferenceSolution(from.slice('#exercise/'.length), repoRoot),
      );
    else if (from in paths)
      modules[from] = await import(/* @vite-ignore */ pathToFileURL(`${repoRoot}/${paths[from]}`).href);
  const exports: LearnerExports = {};
  globalThis.eval(wrapModule(compiled, '/answer.ts'))((name: string) => modules[name], exports);
  return exports;
}

/** Every subset of the system's fault toggles. */
export const faultCombinationsOf = ({ faults }: RegisteredSystem): FaultToggle[][] =>
  faults.reduce<FaultToggle[][]>((sets, fault) => [...sets, ...sets.map((set) => [...set, fault])], [[]]);

export const defaultFaultsOf = ({ faults }: RegisteredSystem): FaultToggle[] => faults.filter(({ on }) => on);

export interface SolutionSimulation {
  /** The violation, or why the result is inconclusive. Null if all invariants held. */
  readonly message: string | null;
  /** The names of the functions that fell back to the reference solution. */
  readonly fallbacks: readonly string[];
  /** The number of events in the trace. */
  readonly events: number;
}

/**
 * Runs an exercise's system with a solution's exports and the given faults. `seed` defaults to the
 * scenario's.
 */
export function simulateSolution(
  registered: RegisteredSystem,
  solution: LearnerExports,
  faults: readonly FaultToggle[],
  seed?: number,
): SolutionSimulation {
  const fallbacks: string[] = [];
  const system = buildSystem(registered, solution, (name) => fallbacks.push(name));
  const text = [registered.scenario, ...faults.map(({ lines }) => lines)].join('\n');
  const scenario = parseScenario(text, system);
  const { trace, checkResult } = runScenario(system, { ...scenario, seed: seed ?? scenario.seed });
  return {
    message: checkResult.kind === 'ok' ? null : checkResult.message,
    fallbacks,
    events: trace.events.length,
  };
}
