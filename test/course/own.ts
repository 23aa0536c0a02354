import { pathToFileURL } from 'node:url';
import packageJson from '../../package.json' with { type: 'json' };
import type { LearnerExports, FaultToggle, RegisteredSystem } from '../../src/systems/harness/exercise-system.ts';
import { readReferenceSolution } from '../../src/grading/cli/catalogue.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import { systemWith } from '../../src/systems/harness/index.ts';
import { compile, wrapModule } from '../../src/grading/compiler/compile.ts';
import { parseScenario, runScenario } from '../../src/sim/index.ts';

/** Evaluates the text of an answer, as the page does. The answers that it imports are the reference solutions. */
export async function exportsOf(text: string, loop?: () => void): Promise<LearnerExports> {
  const modules: Record<string, unknown> = {};
  for (const [, name, part] of text.matchAll(/'(#exercise\/([\w-]+\/[\w-]+))'/g))
    modules[name!] ??= await exportsOf(readReferenceSolution(part!, root));
  for (const [name, path] of Object.entries(packageJson.imports as unknown as Record<string, string>))
    if (text.includes(`'${name}'`))
      modules[name] = await import(/* @vite-ignore */ pathToFileURL(`${root}/${path}`).href);
  const exports: LearnerExports = {};
  const path = '/answer.ts';
  globalThis.eval(wrapModule(compile(text, path, { guarded: loop !== undefined }), path))(
    (name: string) => modules[name],
    exports,
    { loop, enter: () => {}, at: () => {}, threw: (value: unknown) => value },
  );
  return exports;
}

/** Every way to set the switches. */
export const combinationsOf = ({ faults }: RegisteredSystem): FaultToggle[][] =>
  faults.reduce<FaultToggle[][]>((sets, fault) => [...sets, ...sets.map((set) => [...set, fault])], [[]]);

export const firstFaultsOf = ({ faults }: RegisteredSystem): FaultToggle[] => faults.filter(({ on }) => on);

export interface Tried {
  /** What the run broke, or why it is not known; null if the answer kept its promise. */
  readonly sentence: string | null;
  /** The names of the functions that were taken from the reference. */
  readonly lent: readonly string[];
  /** How many events the run had. */
  readonly events: number;
}

export function tryOut(
  own: RegisteredSystem,
  answer: LearnerExports,
  faults: readonly FaultToggle[],
  seed?: number,
): Tried {
  const lent: string[] = [];
  const system = systemWith(own, answer, (name) => lent.push(name));
  const text = [own.scenario, ...faults.map(({ lines }) => lines)].join('\n');
  const scenario = parseScenario(text, system);
  const { trace, judgement } = runScenario(system, { ...scenario, seed: seed ?? scenario.seed });
  return {
    sentence: judgement.kind === 'kept' ? null : judgement.sentence,
    lent,
    events: trace.events.length,
  };
}
