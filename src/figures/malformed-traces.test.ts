/**
 * A fuzz test: a learner's program can print a malformed trace, and the diagram must either draw it or
 * reject it with a clear error.
 */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { descriptionOf, runSolution, systems, defaultScenarioOf } from '../systems/harness/index.ts';
import { readTrace } from '../sim/trace/validate-trace.ts';
import type { Trace } from '../sim/trace/trace.ts';
import { describeEvent } from './describe-run.ts';
import { excerptOf } from './sequence/excerpt.ts';
import { cellChanges } from './sequence/visible-state.ts';
import { indexTrace } from './trace-index.ts';
import type { SystemDescription } from '../sim/trace/description.ts';

/** Invalid values to substitute into a trace. */
const invalidValues: readonly unknown[] = [
  null, true, 0, -1, 1.5, NaN, 1e300, '', 'constructor', '__proto__', 'n1', 'leader', {}, [], [null], { toString: 1 }, { log: null },
  { kind: 'AppendEntries' }, { kind: 'Log' }, { role: 'leader' }, { role: 'leader', log: [null], currentTerm: 1, commitIndex: 0, votedFor: null },
]; // oxfmt-ignore

type Path = readonly string[];
const pathsIn = (value: unknown, path: Path = []): readonly Path[] =>
  typeof value !== 'object' || value === null
    ? [path]
    : [path, ...Object.entries(value).flatMap(([name, inside]) => pathsIn(inside, [...path, name]))];

const runs = systems.map((system) => {
  const { trace } = runSolution(system.exercise, {}, defaultScenarioOf(system));
  const run = structuredClone({ ...trace, events: trace.events.slice(0, 100) });
  return { run, description: descriptionOf(system.exercise), paths: pathsIn(run) };
});

/** Mutations of a trace: replace a value, delete it, or duplicate some events. */
const changes = fc.array(
  fc.record({
    how: fc.constantFrom('replace', 'replace', 'replace', 'delete', 'again'),
    place: fc.nat(),
    value: fc.constantFrom(...invalidValues),
  }),
  { minLength: 1, maxLength: 3 },
);

it('draws every trace that it accepts, and rejects the others with a clear error', () => {
  let drawn = 0;
  fc.assert(
    fc.property(fc.nat(), changes, (which, changes) => {
      const { run, description, paths } = runs[which % runs.length]!;
      const changed = structuredClone(run);
      for (const { how, place, value } of changes) {
        const path = how === 'again' ? ['events'] : paths[place % paths.length]!;
        const holder = path.slice(0, -1).reduce<unknown>((inside, name) => fieldsOf(inside)?.[name], changed);
        const fields = fieldsOf(holder);
        const name = path.at(-1);
        if (!fields || name === undefined) continue;
        if (how === 'replace') fields[name] = value;
        else if (how === 'delete') delete fields[name];
        else if (Array.isArray(fields[name])) fields[name] = withDuplicates(fields[name], place);
      }
      let trace: Trace;
      try {
        trace = readTrace(changed);
      } catch (error) {
        expect(error).toBeInstanceOf(TypeError);
        expect((error as Error).message).toMatch(/^(?:This|Event|The|A) .+\.$/);
        return;
      }
      draw(trace, description);
      drawn++;
    }),
    { numRuns: 1_000 },
  );
  expect(drawn).toBeGreaterThan(100);
});

const fieldsOf = (value: unknown) =>
  typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : undefined;

const withDuplicates = (events: readonly unknown[], place: number) => {
  const at = place % (events.length + 1);
  return [...events.slice(0, at), ...events.slice(Math.max(0, at - 2))];
};

/** Runs every computation that a sequence diagram needs. */
function draw(trace: Trace, description: SystemDescription): void {
  const indexedTrace = indexTrace(trace);
  for (const showsAll of [false, true])
    for (const row of excerptOf(indexedTrace, description, { showsAll, marksWrongValues: true }).sequence
      .rows) {
      row.after.forEach((after, column) => cellChanges(row.before[column]!, after));
      // React throws if it's given an object as text.
      const texts = row.after.flatMap(({ text = '', cells = [] }) => [
        text,
        ...cells.map(({ label }) => label),
      ]);
      expect([row.caption, row.label, ...texts].filter((text) => typeof text !== 'string')).toEqual([]);
    }
  trace.events.forEach((_, event) => describeEvent(indexedTrace, description, event));
}
