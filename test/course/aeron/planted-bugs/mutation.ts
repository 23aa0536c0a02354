/** Mutation testing for the Aeron model: each planted bug must be detected by the invariants in a fuzz case. */
import { resolve } from 'node:path';
import { vi } from 'vitest';
import { repoRoot } from '../../../../src/lib/node/repo-root.ts';
import type { AeronMemberState } from '../../../../src/systems/aeron/consensus/state.ts';
import type { Program, runFuzzCase } from '../fuzz.ts';

/** A plausible bug, and the seed of a fuzz case in which it violates an invariant. */
export interface PlantedBug extends MemberMutation {
  readonly seed: number;
}

export interface MemberMutation {
  /** What the member does wrong, as a sentence. */
  readonly name: string;
  /** Functions of the model to replace with wrong ones. */
  readonly replace?: readonly Replacement[];
  /** Changes what a member receives, sends or writes. */
  readonly wrap?: (program: Program) => Program;
}

interface Replacement {
  /** Its path from src/systems/aeron. */
  readonly module: string;
  readonly functions: (original: never) => object;
}

/** Replaces functions of one module, such as `consensus/positions.ts`. */
export const inModule = <Original>(
  module: string,
  functions: (original: Original) => Partial<Original>,
): Replacement => ({ module, functions: functions as Replacement['functions'] });

/** Runs fuzz cases with a model that has the bug. */
export async function fuzzerWith({ replace = [], wrap }: MemberMutation): Promise<typeof runFuzzCase> {
  vi.resetModules();
  for (const { module, functions } of replace)
    vi.doMock(pathOf(module), async (importOriginal) => {
      const original = await importOriginal<object>();
      return { ...original, ...functions(original as never) };
    });
  const fuzzer = await import('../fuzz.ts');
  for (const { module } of replace) vi.doUnmock(pathOf(module));
  return (seed) => fuzzer.runFuzzCase(seed, wrap);
}

const pathOf = (module: string): string => resolve(repoRoot, 'src/systems/aeron', module);

export type Effects = ReturnType<Program['step']>['effects'];
export type Input = Parameters<Program['step']>[1];

/** Changes what the member writes to its disk or sends. */
export const mapEffects =
  (change: (effect: Effects[number]) => Effects) =>
  (program: Program): Program => ({
    ...program,
    step(state, input) {
      const { state: next, effects } = program.step(state, input);
      return { state: next, effects: effects.flatMap((effect) => change(effect)) };
    },
  });

/** Changes what the member receives. */
export const mapInput =
  (change: (input: Input, state: AeronMemberState) => Input) =>
  (program: Program): Program => ({
    ...program,
    step: (state, input) => program.step(state, change(input, state as AeronMemberState)),
  });
