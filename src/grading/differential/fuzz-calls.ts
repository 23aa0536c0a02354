import type { Guard } from '../compiler/loop-guard.ts';
import { functionIn, type Exports } from './oracle.ts';
import { isFields, natureOf } from '../verdict/data.ts';
import { drawFrom, StatefulTestFailure, type RandomSource } from './stateful-test.ts';
import { inferInvariants } from '../verdict/invariants.ts';
import { parametersIn, type RecordedCall, type Recorder } from './call-recorder.ts';
import { inputMutators } from './input-mutators.ts';

/** How many calls of a function are mixed: the last ones, because suites begin with small cases. */
const mostOfEach = 200;

/** How many of the last calls of a game are mixed. */
const mostPlayed = 100;

/** How many calls are made in each world, and of each function in the last one: a thousand rows cost as much as many small tables. */
const [calls, callsOfEachWithMany] = [40, 4];

interface Asked {
  /** Calls that the suite has made. */
  readonly examples: readonly RecordedCall[];
  /** Calls of a game that the reference solution has played. */
  readonly played?: readonly RecordedCall[];
  /** See `Play`. */
  readonly triesOrders?: boolean | undefined;
  readonly answer: Exports;
  readonly reference: Exports;
  /** The code of the answer and of the right ones. */
  readonly code: string;
  readonly recorder: Pick<Recorder, 'beginComparison' | 'endComparison' | 'mayAskAgain'>;
  readonly guard: Pick<Guard, 'turn' | 'begin' | 'endlessLine'>;
  /** Lets the thread show that it is alive. */
  readonly pause: () => Promise<unknown>;
}

/**
 * Makes hundreds of calls like those that the suite has made: with arguments of different calls, with other names, with
 * numbers that are one higher or lower, and with the results of earlier calls.
 *
 * A solution can rely on its state being reachable. So a state is never edited in one place: it comes from the suite, a
 * game or an earlier call, and is only transformed as a whole (`worlds.ts`). A call that violates an invariant of the
 * known calls is skipped (`invariants.ts`).
 *
 * @throws LostGame
 */
export async function fuzzCalls({
  examples,
  played = [],
  triesOrders = false,
  answer,
  reference,
  code,
  recorder,
  guard,
  pause,
}: Asked): Promise<void> {
  const byName = (calls: readonly RecordedCall[]) => {
    const made = new Map<string, readonly RecordedCall[]>();
    // Functions and objects of a class cannot be asked twice, unless they are pure.
    for (const call of calls)
      if (recorder.mayAskAgain || call.given.every((value) => natureOf(value) === 'fixed'))
        made.set(call.name, [...(made.get(call.name) ?? []).slice(1 - mostOfEach), call]);
    return made;
  };
  const [made, late] = [byName(examples), byName(played.slice(-mostPlayed))];
  if (made.size === 0) return;
  const all = [...made.values(), ...late.values()].flat();
  const lowest = lowestIn(all);
  const functions = [...made.keys()];
  const asks = new Map(functions.map((name) => [name, functionIn(answer, name)]));
  const parameters = new Map(
    functions.map((name) => [name, parametersIn(String(functionIn(reference, name)))]),
  );
  /** The fields of a record → the arguments that have taken such records. */
  const takers = new Map<string, Set<string>>();
  for (const { name, given } of all)
    for (const [at, value] of given.entries())
      if (isFields(value)) {
        const shape = shapeOf(value);
        takers.set(shape, (takers.get(shape) ?? new Set()).add(`${name} ${at}`));
      }

  const worlds = inputMutators(all, code, parameters);
  const originalNames = new Set(worlds[0]!.names);
  const invariants = new Map(
    functions.map((name) => [
      name,
      inferInvariants(
        all.filter((call) => call.name === name).map(({ given }) => given),
        (key) => originalNames.has(key),
      ),
    ]),
  );
  for (const [round, { change, names, exchange, isLarger = false }] of worlds.entries()) {
    if (isLarger && triesOrders) continue;
    const draw = drawFrom(round);
    const known = { names, lowest };
    const ownNames = new Set(names);
    const results = new Map<string, unknown[]>();
    const keep = (value: unknown) => {
      if (!isFields(value)) return;
      for (const place of takers.get(shapeOf(value)) ?? []) {
        const kept = results.get(place) ?? [];
        if (kept.push(value) > 10) kept.shift();
        results.set(place, kept);
      }
    };
    await pause();
    recorder.beginComparison(true);
    const most = round === worlds.length - 1 ? callsOfEachWithMany * functions.length : calls;
    for (let call = 0; call < most; call++) {
      const name = functions[call % functions.length]!;
      const examples = (draw.chance(0.4) && late.get(name)) || made.get(name)!;
      const valueAt = (given: readonly unknown[], at: number) =>
        change(given[at], parameters.get(name)![at] ?? '');
      const violationsIn = (asked: readonly unknown[]) =>
        invariants.get(name)!(asked, (key) => ownNames.has(key));
      // A large stride: each example comes before one of them comes again.
      const { given } = examples[(7919 * (1 + Math.floor(call / functions.length))) % examples.length]!;
      const asked = given.map((_, at) => valueAt(given, at));
      // A world scales related values together, so the relations that it breaks were coincidences.
      const coincidences = new Set(violationsIn(asked).relations);
      const ask = (asked: readonly unknown[], isChanged = false) => {
        const { duplicates, relations } = violationsIn(asked);
        if (duplicates.length > 0 || relations.some((relation) => !coincidences.has(relation))) return;
        guard.turn();
        try {
          const result = asks.get(name)!(...asked);
          // What came from an input that nobody sends is no input for others.
          if (isChanged) return;
          keep(result);
          if (isFields(result)) Object.values(result).forEach(keep);
        } catch {
          // It refuses what was asked, as the reference does, or the mistake is found.
        }
      };
      ask(asked);
      if (asked.length === 0) continue;
      // The same once more, but for one thing: an answer may remember too little of what it was asked.
      const at = draw.integer(asked.length);
      const nearlySame = exchange?.(asked[at], draw);
      if (nearlySame !== undefined) ask(asked.with(at, nearlySame));
      const [other, before] = [draw.pick(examples).given, results.get(`${name} ${at}`)];
      const kind = draw.kind(['changed', 'of another call', 'of a result']);
      const isState = before !== undefined || hasCollection(asked[at]);
      if (kind === 'changed' && !isState)
        ask(asked.with(at, changed(asked[at], `${name} ${at}`, known, draw)), true);
      else ask(asked.with(at, kind === 'of a result' && before ? draw.pick(before) : valueAt(other, at)));
    }
    const blame = recorder.endComparison();
    // A loop over all numbers up to one that nobody would ever send takes long, and is not endless.
    if (guard.endlessLine !== undefined) return guard.begin();
    if (!blame) continue;
    const plainNames = new Map(names.map((name, index) => [name, worlds[0]!.names[index] ?? name]));
    throw new StatefulTestFailure(blame, plainNames);
  }
}

/** Whether a value is or contains a list or a nested object, whose parts may depend on each other. */
const hasCollection = (value: unknown): boolean =>
  Array.isArray(value) ||
  (isFields(value) && Object.values(value).some((part) => typeof part === 'object' && part !== null));

const shapeOf = (value: Exports): string => Object.keys(value).sort().join();

/**
 * Names that every object inherits, if a suite asks for one of them: only then can any text be a name. A record that is
 * filled in a loop is right elsewhere, and has no place for `__proto__`.
 */
const inherited = (names: readonly string[]): readonly string[] =>
  names.some((name) => name in {}) ? ['__proto__', 'constructor'] : names;

/** The lowest number of each field and argument. Nobody asks for an index of -1, or for the bid before the first one. */
function lowestIn(calls: readonly RecordedCall[]): ReadonlyMap<string, number> {
  const lowest = new Map<string, number>();
  const look = (value: unknown, field: string): void => {
    if (typeof value === 'number') lowest.set(field, Math.min(value, lowest.get(field) ?? value));
    else if (Array.isArray(value)) for (const item of value) look(item, field);
    else if (isFields(value)) for (const [name, each] of Object.entries(value)) look(each, name);
  };
  for (const { name, given } of calls)
    for (const [at, value] of given.entries()) look(value, `${name} ${at}`);
  return lowest;
}

interface Known {
  readonly names: readonly string[];
  readonly lowest: ReadonlyMap<string, number>;
}

/** The same value with another number or name in one place. @param field its name, or that of the call with its place */
function changed(value: unknown, field: string, known: Known, draw: RandomSource): unknown {
  const { names, lowest } = known;
  const nth = typeof value === 'string' ? names.indexOf(value) : -1;
  if (nth >= 0) {
    const nearlySame = [names[nth - 1], names[nth + 1]].filter((name) => name !== undefined);
    return draw.pick([...draw.pick([nearlySame, names, inherited(names)]), `n${draw.integer(300)}`]);
  }
  if (typeof value === 'number') return Math.max(Math.min(value, lowest.get(field) ?? 0), draw.near(value));
  if (!isFields(value) || Object.keys(value).length === 0) return value;
  const name = draw.pick(Object.keys(value));
  return { ...value, [name]: changed(value[name], name, known, draw) };
}
