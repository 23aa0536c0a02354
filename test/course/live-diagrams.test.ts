import { describe, expect, it } from 'vitest';
import { figureFile } from '../../src/plugins/figure-files.ts';
import { importDiagrams } from './figure-definitions.ts';
import { describeFrame, sectionTexts, messageText } from '../../src/figures/diagram/describe.ts';
import {
  architectureOf,
  diagramLayouts,
  type DiagramCase,
  type Diagram,
  type Rect,
} from '../../src/figures/diagram/diagram.ts';
import { buildDiagramFrame, type DiagramFrame } from '../../src/figures/diagram/frame.ts';
import { pointAlong, rectAround, rectContains, rectsOverlap } from '../../src/figures/diagram/geometry.ts';
import { layOutFrame, type DrawnText } from '../../src/figures/diagram/layout.ts';
import {
  availableFaultActions,
  scenarioWithFaults,
  simulateDiagramCase,
  type InjectedFault,
} from '../../src/figures/diagram/fault-injection.ts';
import { snapshotAt } from '../../src/figures/diagram/system-snapshot.ts';
import { buildDiagramSteps, faultsAfterAction, type DiagramStep } from '../../src/figures/diagram/steps.ts';
import { indexTrace } from '../../src/figures/trace-index.ts';
import { sampleOf } from './cached.ts';

const diagrams = await importDiagrams();

/** The texts in a box, or on a link such as `n1>n2`. */
function textsAt({ boxes, messages }: DiagramFrame, place: string): readonly string[] {
  const ends = place.split('>').map((id) => boxes.find((box) => box.id === id));
  if (ends.includes(undefined)) throw new Error(`"${place}" names a box that the diagram doesn't have.`);
  if (ends.length === 2) return messages.filter(({ from, to }) => `${from}>${to}` === place).map(messageText);
  return [ends[0]!.status ?? '', ...ends[0]!.sections.flatMap(sectionTexts)];
}

function layoutProblems(frame: DiagramFrame): string[] {
  return diagramLayouts.flatMap((layout) => {
    const { width, height, boxes, groups, links, messages } = layOutFrame(frame, layout);
    const problems: string[] = [];
    type Part = Pick<DrawnText, 'text' | 'rect'>;
    const check = (parts: readonly (Part | undefined)[], where: string, outer: Rect) =>
      parts
        .filter((part) => part !== undefined)
        .forEach(({ text, rect }, index, all) => {
          if (!rectContains(outer, rect)) problems.push(`"${text}" overflows ${where}`);
          for (const other of all.slice(0, index))
            if (rectsOverlap(rect, other.rect))
              problems.push(`"${text}" overlaps "${other.text}" in ${where}`);
        });
    check(
      [
        ...boxes.map(({ box, rect }) => ({ text: box.name, rect })),
        ...groups.map(({ name }) => name),
        ...links.map(({ label }) => label),
        ...messages.map(({ message, rect }) => ({ text: message.text, rect })),
      ],
      'the diagram',
      [0, 0, width, height],
    );
    const lines = links.map(({ from, to, path }) => ({
      from,
      to,
      dots: Array.from({ length: 50 }, (_, index) => rectAround(pointAlong(path, index / 49).point, 1, 1)),
    }));
    for (const { box, rect, name, status, power, timer, sections } of boxes) {
      const icons = [power && { text: 'crash button', rect: power }, timer && { text: 'timer', rect: timer }];
      const areas = sections.map(({ storage, rect }) => ({ text: storage, rect }));
      check([name, status, ...icons, ...areas], box.name, rect);
      for (const { label, notes, items, rect } of sections) {
        check([label, ...notes, ...items.map(({ row, rect }) => ({ text: row.text, rect }))], box.name, rect);
        for (const item of items) check(item.texts, `its row in ${box.name}`, item.rect);
      }
      for (const { from, to, dots } of lines)
        if (dots.some((dot) => rectsOverlap(dot, rect)))
          problems.push(`the line from ${from} to ${to} crosses ${box.name}: move a box or add a route`);
    }
    return problems.map((problem) => `${layout}: ${problem}`);
  });
}

const legendProblems = ({ legend }: Diagram, { boxes, messages }: DiagramFrame): string[] =>
  [
    ...messages.map(({ kind }) => kind).filter((kind) => kind !== 'disk'),
    ...boxes.flatMap(({ timeLeft }) => (timeLeft === undefined ? [] : ['timer' as const])),
    ...boxes
      .flatMap(({ sections }) => sections.flatMap(({ rows = [], cells = [] }) => [...rows, ...cells]))
      .flatMap((row) => (row.isPending ? ['pending' as const] : 'index' in row ? ['settled' as const] : [])),
  ].flatMap((key) => (legend[key] ? [] : [`the legend lacks "${key}"`]));

interface Attempt {
  readonly name: string;
  readonly faults: readonly InjectedFault[];
  readonly steps: readonly DiagramStep[];
}

/** Every single action in every step. Each crash is also followed by a restart: immediately, and at the end. */
function attemptsOn(diagram: Diagram, of: DiagramCase): Attempt[] {
  const attempt = (name: string, faults: readonly InjectedFault[]) => ({
    name,
    faults,
    steps: buildDiagramSteps(diagram, of, faults),
  });
  const actions = buildDiagramSteps(diagram, of).flatMap((step, index) =>
    availableFaultActions(step.frame).map((action) => ({ step, index, action })),
  );
  return sampleOf(actions).flatMap(({ step, index, action }) => {
    const first = attempt(`step ${index + 1}, ${action.id}`, faultsAfterAction(step, action));
    if (action.kind !== 'crash') return [first];
    const restarts = [first.steps[index + 1]!, first.steps.at(-1)!].map((later) => {
      const restart = availableFaultActions(later.frame).find(({ id }) => id === `restart ${action.target}`)!;
      return attempt(`${first.name}, restart at ${later.actsAt} ms`, faultsAfterAction(later, restart));
    });
    return [first, ...restarts];
  });
}

it('rejects an unknown name', () => {
  expect(() => figureFile('diagram', 'cqsr')).toThrow(/no diagram "cqsr"\. Write cqsr\.diagram\.ts .*cqrs/);
});

describe.each(Object.entries(diagrams))('%s', (_name, diagram) => {
  it('has a normal case and one or two others, with a prediction or a goal', () => {
    expect([2, 3]).toContain(diagram.cases.length);
    expect(diagram.cases.some(({ goal, steps }) => goal ?? steps.some(({ predict }) => predict))).toBe(true);
  });

  it.each(diagramLayouts)('labels its arrows in the first frame (%s)', (layout) => {
    const { frame } = buildDiagramSteps(diagram, diagram.cases[0]!)[0]!;
    expect(layOutFrame(frame, layout).links.flatMap(({ label }) => label?.text ?? [])).toEqual(
      frame.arrows.flatMap(([, , label]) => label ?? []),
    );
  });

  describe.each(diagram.cases)('$name', (of) => {
    let cached: Attempt[] | undefined;
    const attempts = () => (cached ??= attemptsOn(diagram, of));

    it('shows what each caption claims', () => {
      buildDiagramSteps(diagram, of).forEach(({ frame }, index) => {
        const { at, shows, predict } = of.steps[index]!;
        expect(Object.keys(shows), `The step at ${at} ms needs evidence`).not.toEqual([]);
        if (predict) expect([predict.options[predict.answer], of.steps[index + 1]]).not.toContain(undefined);
        for (const [place, claims] of Object.entries(shows))
          for (const claim of [claims].flat()) {
            const texts = expect.soft(
              textsAt(frame, place),
              `${place} at ${at} ms: ${textsAt(frame, place).join(' | ')}`,
            );
            if (claim.startsWith('not ')) texts.not.toContain(claim.slice('not '.length));
            else texts.toContain(claim);
          }
      });
    });

    it('skips no message between its first and last step', () => {
      const shown = new Set(
        buildDiagramSteps(diagram, of).flatMap(({ frame }) => frame.messages.map(({ id }) => id)),
      );
      const frames = indexTrace(simulateDiagramCase(of, []));
      const skipped = [...new Set(frames.trace.events.map(({ at }) => at))]
        .filter((at) => at > of.steps[0]!.at && at < of.steps.at(-1)!.at)
        .flatMap((at) => buildDiagramFrame(architectureOf(diagram, of), snapshotAt(frames, at)).messages)
        .filter(({ id, isIdle }) => !isIdle && !shown.has(id))
        .map(({ text, from, to, sentAt }) => `${text} from ${from} to ${to} at ${sentAt} ms`);
      expect([...new Set(skipped)]).toEqual([]);
    });

    it('drops and delays messages only while they are in flight', () => {
      const { events } = simulateDiagramCase(of, []);
      for (const { at, intervention: what } of scenarioWithFaults(of, []).script)
        if (what.kind === 'lose' || what.kind === 'delay')
          expect(events).toContainEqual(
            expect.objectContaining({ at, kind: what.kind, node: what.from, to: what.to }),
          );
    });

    it('ends with an outcome after any crash, restart or drop', () => {
      expect(attempts().length).toBeGreaterThan(0);
      for (const { name, faults, steps } of attempts()) {
        expect(steps.at(-1)!.outcome?.text, name).toMatch(/\.$/);
        expect(steps.length, name).toBeLessThan(30);
        expect(steps.filter((step) => step.faults.length === faults.length).length, name).toBeGreaterThan(1);
        const captions = steps.map(({ caption }) => caption);
        expect(
          captions.filter((text) => text.length > 300 || /undefined|NaN|\[object/.test(text)),
          name,
        ).toEqual([]);
        const { events } = simulateDiagramCase(of, faults);
        expect(
          events.filter(({ kind }) => kind === 'broke'),
          name,
        ).toEqual([]);
        // The script's own faults stop when the reader takes over.
        expect(events.filter(({ kind, at }) => kind === 'crash' && at >= faults[0]!.at).length, name).toBe(
          faults.filter(({ kind }) => kind === 'crash').length,
        );
      }
    });

    it.runIf(of === diagram.cases[0])(
      'loses no data after one fault, and recovers once every service runs again',
      () => {
        for (const { name, steps } of attempts()) {
          const { frame, outcome } = steps.at(-1)!;
          const expected = frame.boxes.some(({ isDown }) => isDown) ? ['ok', 'stalled'] : ['ok'];
          expect(expected, `${name}: ${outcome!.text}`).toContain(outcome!.kind);
        }
      },
    );

    it('never revives a message that it has shown as lost', () => {
      for (const { name, steps } of attempts()) {
        const lost = new Set<string>();
        for (const { id, isLost } of steps.flatMap(({ frame }) => frame.messages)) {
          if (isLost) lost.add(id);
          else if (lost.has(id)) expect.fail(`${name}: message ${id} was lost, and is in flight again.`);
        }
      }
    });

    it('has no overlap, no overflow and no unexplained symbol in any step', () => {
      const problems = new Map<string, string>();
      const checked = new Set<string>();
      for (const { name, steps } of [
        { name: 'no faults', steps: buildDiagramSteps(diagram, of) },
        ...attempts(),
      ])
        steps.forEach(({ frame }, index) => {
          const key = describeFrame(frame).join();
          if (checked.has(key)) return;
          checked.add(key);
          for (const problem of [...layoutProblems(frame), ...legendProblems(diagram, frame)])
            if (!problems.has(problem)) problems.set(problem, `${problem} (${name}; see step ${index + 1})`);
        });
      expect([...problems.values()]).toEqual([]);
    });

    it('generates all captions for a trace that was produced elsewhere', () => {
      const steps = buildDiagramSteps(
        diagram,
        of,
        [],
        JSON.parse(JSON.stringify(simulateDiagramCase(of, []))),
      );
      expect(steps.length, 'Each case needs a generated caption after its first step').toBeGreaterThan(2);
      expect(steps.at(-1)!.outcome).toBeDefined();
    });

    it.runIf(of.goal)('has a goal that its solution meets, and that needs a fault', () => {
      const [start, ...actions] = of.goal!.solution;
      let steps = buildDiagramSteps(diagram, of);
      actions.forEach((id, index) => {
        const step = steps[start + index]!;
        steps = buildDiagramSteps(
          diagram,
          of,
          faultsAfterAction(
            step,
            availableFaultActions(step.frame).find((each) => each.id === id)!,
          ),
        );
      });
      expect(steps.at(-1)!.isGoalMet).toBe(true);
      expect(buildDiagramSteps(diagram, of, [], simulateDiagramCase(of, [])).at(-1)!.isGoalMet).toBe(false);
    });
  });
});
