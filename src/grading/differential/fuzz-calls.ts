/**
 * Mutation-based differential fuzzing: derives new calls from those that the test suite made, and compares
 * the solution's results with the reference solution's.
 */
import { isPlainObject } from '../../lib/data/deep-equal.ts';
import { seededRandom, type Random } from '../../sim/random.ts';
import type { LoopGuard } from '../compiler/loop-guard.ts';
import { getExportedFunction, type ExportedValues } from './oracle.ts';
import { mutabilityOf } from '../verdict/deep-values.ts';
import { inferInvariants, isDisjointIdsRelation } from '../verdict/infer-invariants.ts';
import {
  parseParameterNames,
  type FirstWrongCall,
  type RecordedCall,
  type CallRecorder,
} from './call-recorder.ts';
import { inputMutators } from './input-mutators.ts';
import type { OriginalNameByMutatedName } from './shrink-call.ts';

/**
 * How many calls per function are used as seeds. The last ones are kept, because suites start with small
 * cases.
 */
const maxSeedsPerFunction = 200;

/**
 * Calls per mutator, and calls per function for the last mutator, whose tables of a thousand rows are
 * expensive.
 */
const [calls, largeCallsPerFunction] = [40, 4];

/** A generated call in which the solution differs from the reference solution. */
export class FuzzFailure extends Error {
  override readonly name = 'AssertionError';
  readonly wrongCall: FirstWrongCall;
  readonly plainNames: OriginalNameByMutatedName;
  constructor(wrongCall: FirstWrongCall, plainNames: OriginalNameByMutatedName) {
    // It reads like a matcher's message, so that the grader doesn't take it for a hand-written one.
    super('expected the same results as the reference solution');
    this.wrongCall = wrongCall;
    this.plainNames = plainNames;
  }
}

interface FuzzOptions {
  /** Calls that the suite has made. */
  readonly examples: readonly RecordedCall[];
  readonly solution: ExportedValues;
  readonly reference: ExportedValues;
  /** The source code of the solution and of the correct solutions. */
  readonly code: string;
  readonly recorder: Pick<CallRecorder, 'beginComparison' | 'endComparison'>;
  readonly guard: Pick<LoopGuard, 'progress' | 'begin' | 'endlessLine'>;
  /** Yields to the event loop, so that the watchdog doesn't consider the thread blocked. */
  readonly pause: () => Promise<unknown>;
}

/**
 * Makes hundreds of calls similar to the suite's: with arguments from different calls, other names, numbers
 * that are off by one, and the results of earlier calls.
 *
 * A solution can rely on its state being reachable, so a single field of a state is never edited. Each state
 * comes from the suite or an earlier call, and is only transformed as a whole
 * (`input-mutators.ts`). A call that violates an invariant of the known calls is skipped
 * (`verdict/infer-invariants.ts`).
 *
 * @throws FuzzFailure at the first wrong call
 */
export async function fuzzCalls({
  examples,
  solution,
  reference,
  code,
  recorder,
  guard,
  pause,
}: FuzzOptions): Promise<void> {
  const seeds = new Map<string, readonly RecordedCall[]>();
  // A call with a function or a class instance as an argument can't be repeated.
  for (const call of examples)
    if (call.given.every((value) => mutabilityOf(value) === 'fixed'))
      seeds.set(call.name, [...(seeds.get(call.name) ?? []).slice(1 - maxSeedsPerFunction), call]);
  if (seeds.size === 0) return;
  const all = [...seeds.values()].flat();
  const minimums = minimumsIn(all);
  const functions = [...seeds.keys()];
  const solutionFunctions = new Map(functions.map((name) => [name, getExportedFunction(solution, name)]));
  const parameters = new Map(
    functions.map((name) => [name, parseParameterNames(String(getExportedFunction(reference, name)))]),
  );
  /** Maps a record's shape to the parameters that have received such records, as `function index`. */
  const parametersByShape = new Map<string, Set<string>>();
  for (const { name, given } of all)
    for (const [at, value] of given.entries())
      if (isPlainObject(value)) {
        const shape = shapeOf(value);
        parametersByShape.set(shape, (parametersByShape.get(shape) ?? new Set()).add(`${name} ${at}`));
      }

  const mutators = inputMutators(all, code, parameters);
  const originalNames = new Set(mutators[0]!.names);
  const invariants = new Map(
    functions.map((name) => [
      name,
      inferInvariants(
        all.filter((call) => call.name === name).map(({ given }) => given),
        (key) => originalNames.has(key),
      ),
    ]),
  );
  for (const [round, { change, names, exchange }] of mutators.entries()) {
    const random = seededRandom(round);
    const known = { names, minimums };
    const ownNames = new Set(names);
    const results = new Map<string, unknown[]>();
    const keep = (value: unknown) => {
      if (!isPlainObject(value)) return;
      for (const place of parametersByShape.get(shapeOf(value)) ?? []) {
        const recent = results.get(place) ?? [];
        if (recent.push(value) > 10) recent.shift();
        results.set(place, recent);
      }
    };
    await pause();
    recorder.beginComparison(true);
    const callCount = round === mutators.length - 1 ? largeCallsPerFunction * functions.length : calls;
    for (let call = 0; call < callCount; call++) {
      const name = functions[call % functions.length]!;
      const examples = seeds.get(name)!;
      const valueAt = (given: readonly unknown[], at: number) =>
        change(given[at], parameters.get(name)![at] ?? '');
      const violationsIn = (args: readonly unknown[]) =>
        invariants.get(name)!(args, (key) => ownNames.has(key));
      // A large prime stride visits every example before it repeats one.
      const { given } = examples[(7919 * (1 + Math.floor(call / functions.length))) % examples.length]!;
      const args = given.map((_, at) => valueAt(given, at));
      // A mutator scales related values together, so any relations that it breaks were coincidences. The
      // exception: it extends all lists with the same new IDs, although some lists must stay disjoint.
      const coincidences = new Set(
        violationsIn(args).relations.filter((relation) => !isDisjointIdsRelation(relation)),
      );
      const tryCall = (args: readonly unknown[], isChanged = false) => {
        const { duplicates, relations } = violationsIn(args);
        if (duplicates.length > 0 || relations.some((relation) => !coincidences.has(relation))) return;
        guard.progress();
        try {
          const result = solutionFunctions.get(name)!(...args);
          // The result of a possibly unrealistic input must not become an input for other calls.
          if (isChanged) return;
          keep(result);
          if (isPlainObject(result)) Object.values(result).forEach(keep);
        } catch {
          // Either the solution rejected the input, as the reference does, or the recorder found a wrong
          // call.
        }
      };
      tryCall(args);
      if (args.length === 0) continue;
      // Repeat the call with one change, to expose a cache whose key omits part of the input.
      const at = random.integer(args.length);
      const nearlySame = exchange?.(args[at], random);
      if (nearlySame !== undefined) tryCall(args.with(at, nearlySame));
      const [other, before] = [random.pick(examples).given, results.get(`${name} ${at}`)];
      const kind = random.pick(['changed', 'of another call', 'of a result']);
      const isState = before !== undefined || hasCollection(args[at]);
      if (kind === 'changed' && !isState)
        tryCall(args.with(at, mutateOneValue(args[at], `${name} ${at}`, known, random)), true);
      else
        tryCall(args.with(at, kind === 'of a result' && before ? random.pick(before) : valueAt(other, at)));
    }
    const firstWrong = recorder.endComparison();
    // A loop up to an unrealistically large number is slow but not infinite, so don't report it.
    if (guard.endlessLine !== undefined) return guard.begin();
    if (!firstWrong) continue;
    const plainNames = new Map(names.map((name, index) => [name, mutators[0]!.names[index] ?? name]));
    throw new FuzzFailure(firstWrong, plainNames);
  }
}

/** Whether a value is or contains a list or a nested object, whose parts may depend on each other. */
const hasCollection = (value: unknown): boolean =>
  Array.isArray(value) ||
  (isPlainObject(value) && Object.values(value).some((part) => typeof part === 'object' && part !== null));

const shapeOf = (value: ExportedValues): string => Object.keys(value).sort().join();

/**
 * Returns names that every object inherits, but only if the suite uses one, which signals that any string is
 * a valid name. In other exercises, a plain object is a correct table even though it can't store `__proto__`.
 */
const inheritedNames = (names: readonly string[]): readonly string[] =>
  names.some((name) => name in {}) ? ['__proto__', 'constructor'] : names;

/**
 * The minimum of each numeric field and argument, so that the fuzzer doesn't generate an index of -1, for
 * example.
 */
function minimumsIn(calls: readonly RecordedCall[]): ReadonlyMap<string, number> {
  const minimums = new Map<string, number>();
  const visit = (value: unknown, field: string): void => {
    if (typeof value === 'number') minimums.set(field, Math.min(value, minimums.get(field) ?? value));
    else if (Array.isArray(value)) for (const item of value) visit(item, field);
    else if (isPlainObject(value)) for (const [name, each] of Object.entries(value)) visit(each, name);
  };
  for (const { name, given } of calls)
    for (const [at, value] of given.entries()) visit(value, `${name} ${at}`);
  return minimums;
}

interface KnownValues {
  readonly names: readonly string[];
  readonly minimums: ReadonlyMap<string, number>;
}

/**
 * Returns a copy of the value with one number or name changed.
 *
 * @param field the field's name, or `function index` for an argument
 */
function mutateOneValue(value: unknown, field: string, known: KnownValues, random: Random): unknown {
  const { names, minimums } = known;
  const index = typeof value === 'string' ? names.indexOf(value) : -1;
  if (index >= 0) {
    const nearlySame = [names[index - 1], names[index + 1]].filter((name) => name !== undefined);
    return random.pick([
      ...random.pick([nearlySame, names, inheritedNames(names)]),
      `n${random.integer(300)}`,
    ]);
  }
  // Bugs cluster at boundaries, so try the neighboring numbers.
  if (typeof value === 'number')
    return Math.max(Math.min(value, minimums.get(field) ?? 0), value + random.pick([-1, 1]));
  if (!isPlainObject(value) || Object.keys(value).length === 0) return value;
  const name = random.pick(Object.keys(value));
  return { ...value, [name]: mutateOneValue(value[name], name, known, random) };
}
