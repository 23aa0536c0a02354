import type { LearnerExports, RegisteredSystem } from '../../src/systems/harness/exercise-system.ts';
import { readReferenceSolution, readBlankStub } from '../../src/catalogue/catalogue.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { WorldError } from '../../src/sim/index.ts';
import { evaluateSolution, defaultFaultsOf, simulateSolution } from './simulate-solution.ts';

type Part = (this: unknown, ...inputs: unknown[]) => unknown;
type Parts = Record<string, Part>;
/** Runs in place of a function. It can call the original to get the correct result. */
type Replace = (original: () => unknown) => unknown;

/**
 * A reference solution whose parts can be replaced one at a time: functions, a program's `step`, or a
 * service's methods.
 */
export interface PatchableSolution {
  readonly parts: readonly string[];
  /** Simulates with this part replaced. Returns the failure message, or null if all invariants hold. */
  failureWith(part: string, replace: Replace): string | null;
}

export async function loadPatchableSolution(system: RegisteredSystem): Promise<PatchableSolution> {
  const solution = await evaluateSolution(readReferenceSolution(system.exercise, repoRoot));
  return {
    parts: simulateSolution(
      system,
      await evaluateSolution(readBlankStub(system.exercise, repoRoot)),
      system.faults,
      1,
    ).fallbacks,
    failureWith(part, replace) {
      try {
        return simulateSolution(system, withPart(solution, part, replace), defaultFaultsOf(system)).message;
      } catch (error) {
        // If `init` fails, creating the simulation throws.
        if (error instanceof WorldError) return error.message;
        throw error;
      }
    },
  };
}

function withPart(solution: LearnerExports, name: string, instead: Replace): LearnerExports {
  const replace = (original: Part): Part =>
    function (...inputs) {
      return instead(() => original.apply(this, inputs));
    };
  const original = solution[name];
  if (typeof original === 'function') return { ...solution, [name]: replace(original as Part) };
  if (original !== undefined) {
    const program = original as Parts;
    return { ...solution, [name]: { ...program, step: replace(program['step']!) } };
  }
  const isService = (value: unknown) =>
    typeof value === 'function' && ['onStart', name].some((method) => method in (value.prototype ?? {}));
  const [service, Service] = Object.entries(solution).find(([, value]) => isService(value)) as [
    string,
    new (...inputs: unknown[]) => object,
  ];
  return {
    [service]: class extends Service {
      constructor(...inputs: unknown[]) {
        super(...inputs);
        for (const holder of [this, ...Object.values(this)] as Parts[])
          if (typeof holder?.[name] === 'function') holder[name] = replace(holder[name]);
      }
    },
  };
}

export type PropertyPath = readonly string[];

/**
 * The paths to the values in a result, including the result itself, up to five levels deep. Only the first
 * item of an array is included.
 */
export function pathsIn(result: unknown, path: PropertyPath = []): PropertyPath[] {
  if (typeof result !== 'object' || result === null || path.length > 4) return [path];
  const parts = Array.isArray(result) ? Object.entries(result).slice(0, 1) : Object.entries(result);
  return [path, ...parts.flatMap(([key, part]) => pathsIn(part, [...path, key]))];
}

/** Returns a copy of `result` with `value` at the path, or an equal value if the path doesn't exist. */
export function replaceAtPath(result: unknown, [key, ...rest]: PropertyPath, value: unknown): unknown {
  if (key === undefined) return value;
  if (typeof result !== 'object' || result === null || !(key in result)) return result;
  const copy = (Array.isArray(result) ? [...result] : { ...result }) as Record<string, unknown>;
  copy[key] = replaceAtPath(copy[key], rest, value);
  return copy;
}
