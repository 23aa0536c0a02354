import type { LearnerExports, RegisteredSystem } from '../../src/systems/harness/exercise-system.ts';
import { readReferenceSolution, readStub } from '../../src/grading/cli/catalogue.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import { WorldError } from '../../src/sim/index.ts';
import { exportsOf, firstFaultsOf, tryOut } from './own.ts';

type Part = (this: unknown, ...inputs: unknown[]) => unknown;
type Parts = Record<string, Part>;
/** Returns something in place of the right result. */
type Replace = (right: () => unknown) => unknown;

/** An answer whose parts can be replaced one at a time: functions, the steps of a program, or methods of a service. */
export interface Replaceable {
  readonly parts: readonly string[];
  /** What the system says when this part is replaced, and null if it keeps its promise. */
  sentenceWith(part: string, replace: Replace): string | null;
}

export async function replaceable(own: RegisteredSystem): Promise<Replaceable> {
  const solution = await exportsOf(readReferenceSolution(own.exercise, root));
  return {
    parts: tryOut(own, await exportsOf(readStub(own.exercise, root)), own.faults, 1).lent,
    sentenceWith(part, replace) {
      try {
        return tryOut(own, withPart(solution, part, replace), firstFaultsOf(own)).sentence;
      } catch (error) {
        // Without a first state, there is no world.
        if (error instanceof WorldError) return error.message;
        throw error;
      }
    },
  };
}

function withPart(answer: LearnerExports, name: string, instead: Replace): LearnerExports {
  const replace = (right: Part): Part =>
    function (...inputs) {
      return instead(() => right.apply(this, inputs));
    };
  const right = answer[name];
  if (typeof right === 'function') return { ...answer, [name]: replace(right as Part) };
  if (right !== undefined) {
    const program = right as Parts;
    return { ...answer, [name]: { ...program, step: replace(program['step']!) } };
  }
  const isService = (value: unknown) => typeof value === 'function' && 'onStart' in (value.prototype ?? {});
  const [service, Own] = Object.entries(answer).find(([, value]) => isService(value)) as [
    string,
    new () => object,
  ];
  return {
    [service]: class extends Own {
      constructor() {
        super();
        for (const holder of [this, ...Object.values(this)] as Parts[])
          if (typeof holder?.[name] === 'function') holder[name] = replace(holder[name]);
      }
    },
  };
}

export type Path = readonly string[];

/** The paths to all values in a result, that of the result itself included. Of a list, only the first item counts. */
export function pathsIn(result: unknown, path: Path = []): Path[] {
  if (typeof result !== 'object' || result === null || path.length > 4) return [path];
  const parts = Array.isArray(result) ? Object.entries(result).slice(0, 1) : Object.entries(result);
  return [path, ...parts.flatMap(([key, part]) => pathsIn(part, [...path, key]))];
}

/** The result with another value at this path, if it has such a path. */
export function spoil(result: unknown, [key, ...rest]: Path, value: unknown): unknown {
  if (key === undefined) return value;
  if (typeof result !== 'object' || result === null || !(key in result)) return result;
  const copy = (Array.isArray(result) ? [...result] : { ...result }) as Record<string, unknown>;
  copy[key] = spoil(copy[key], rest, value);
  return copy;
}
