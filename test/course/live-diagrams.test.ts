import { describe, expect, it } from 'vitest';
import { figureFile, figureFiles } from '../../src/plugins/figures/figure-files.ts';
import { readExerciseMetadata } from '../../src/catalogue/catalogue.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { importDiagrams, importFigure } from './figure-definitions.ts';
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
import { runScenario, type Trace } from '../../src/sim/index.ts';
import { describeContent } from './describe-content.ts';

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
    for (const { box, rect, name, status, controls, timer, sections } of boxes) {
      const icons = [
        controls && { text: 'crash button', rect: controls },
        timer && { text: 'timer', rect: timer },
      ];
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

const legendProblems = ({ legend = {} }: Diagram, { boxes }: DiagramFrame): string[] =>
  [
    ...boxes.flatMap(({ timeLeft }) => (timeLeft === undefined ? [] : ['timer' as const])),
    ...boxes
      .flatMap(({ sections }) => sections.flatMap(({ cells = [] }) => cells))
      .map(({ isPending }) => (isPending ? 'pending' : 'settled')),
  ].flatMap((key) => (legend[key] ? [] : [`the legend lacks "${key}"`]));

const describeBoxes = (frame: DiagramFrame) => describeFrame(frame).slice(0, frame.boxes.length);

/** The frames of a run from a time on, one for each time at which something happens. */
function framesFrom(diagram: Diagram, of: DiagramCase, trace: Trace, time: number): DiagramFrame[] {
  const frames = indexTrace(trace);
  return [...new Set(trace.events.map(({ at }) => at))]
    .filter((at) => at >= time)
    .map((at) => buildDiagramFrame(architectureOf(diagram, of), snapshotAt(frames, at)));
}

/** What an outcome says about values, leaders and crashes, but its frame doesn't show. */
function unsupportedClaims({ caption, frame }: DiagramStep): string[] {
  const shown = describeBoxes(frame).join(' ');
  const values =
    caption.match(/€\d+|x = \d+|term \d+|version \d+|Berlin|Bonn|(?<=balance is |makes it )-?\d+/g) ?? [];
  const leader = /(n\d|Member \d) is the leader/.exec(caption)?.[1];
  const holdings = [...caption.matchAll(/(Replica \d) has (€\d+|x = \d+)/g)];
  return [
    ...values.filter((value) => !shown.includes(value)),
    ...holdings.flatMap(([claim, name, value]) =>
      describeBoxes(frame).some((box) => box.startsWith(name!) && box.includes(value!)) ? [] : [claim],
    ),
    ...(leader && !shown.includes(`${leader}: Leader`) ? [`${leader} is the leader`] : []),
    ...(/restart/i.test(caption) && !shown.includes('Crashed') ? ['something is down'] : []),
  ];
}

/** The steps after the actions with these IDs, which start at a step's index and follow each other. */
function stepsAfter(diagram: Diagram, of: DiagramCase, start: number, actions: readonly string[]) {
  return actions.reduce(
    (steps, id, index) => {
      const step = steps[start + index]!;
      const action = availableFaultActions(step.frame).find((each) => each.id === id)!;
      return buildDiagramSteps(diagram, of, faultsAfterAction(step, action));
    },
    buildDiagramSteps(diagram, of),
  );
}

interface Attempt {
  readonly name: string;
  readonly faults: readonly InjectedFault[];
  readonly steps: readonly DiagramStep[];
}

/** Every single action in one step. Each crash is also followed by a restart: immediately, and at the end. */
function attemptsOn(diagram: Diagram, of: DiagramCase, index: number): Attempt[] {
  const attempt = (name: string, faults: readonly InjectedFault[]) => ({
    name,
    faults,
    steps: buildDiagramSteps(diagram, of, faults),
  });
  const step = buildDiagramSteps(diagram, of)[index]!;
  return availableFaultActions(step.frame).flatMap((action) => {
    const first = attempt(`step ${index + 1}, ${action.id}`, faultsAfterAction(step, action));
    if (action.kind !== 'crash') return [first];
    const restarts = [first.steps[index + 1]!, first.steps.at(-1)!].map((later) => {
      const restart = availableFaultActions(later.frame).find(({ id }) => id === `restart ${action.target}`)!;
      return attempt(`${first.name}, restart at ${later.actsAt} ms`, faultsAfterAction(later, restart));
    });
    return [first, ...restarts];
  });
}

function expectSettledAsClaimed(diagram: Diagram, of: DiagramCase, { name, faults, steps }: Attempt): void {
  const { invariant: _always, finalCheck: _inTheEnd, ...system } = of.system;
  const last = steps.at(-1)!;
  expect([...last.frame.messages, ...unsupportedClaims(last)], `${name}: ${last.caption}`).toEqual([]);
  const scenario = scenarioWithFaults(of, faults);
  const until = scenario.until + 1_000;
  const later = snapshotAt(indexTrace(runScenario(system, { ...scenario, until }).trace), until);
  expect(diagram.outcome(later), name).toEqual(last.outcome);
  // A server without a majority starts elections forever.
  const contentOf = (frame: DiagramFrame) =>
    describeBoxes(frame).map((box) => box.replace(/Candidate, term \d+/, 'Candidate'));
  expect(contentOf(buildDiagramFrame(architectureOf(diagram, of), later)), name).toEqual(
    contentOf(last.frame),
  );
}

function expectOutcome(of: DiagramCase, { name, faults, steps }: Attempt): void {
  expect(steps.at(-1)!.outcome?.text, name).toMatch(/\.$/);
  expect(steps.length, name).toBeLessThan(24);
  expect(steps.filter((step) => step.faults.length === faults.length).length, name).toBeGreaterThan(1);
  const captions = steps.map(({ caption }) => caption);
  expect(
    captions.filter((text) => text.length > 300 || /undefined|NaN|\[object/.test(text)),
    name,
  ).toEqual([]);
  const { events } = simulateDiagramCase(of, faults);
  expect(
    events.filter(({ kind }) => kind === 'error'),
    name,
  ).toEqual([]);
  // The script's own faults stop when the reader takes over.
  expect(events.filter(({ kind, at }) => kind === 'crash' && at >= faults[0]!.at).length, name).toBe(
    faults.filter(({ kind }) => kind === 'crash').length,
  );
}

/** No data is lost, and the system recovers once every service runs again. */
function expectRecovery({ name, steps }: Attempt): void {
  const { frame, outcome } = steps.at(-1)!;
  const expected = frame.boxes.some(({ isDown }) => isDown) ? ['ok', 'stalled'] : ['ok'];
  expect(expected, `${name}: ${outcome!.text}`).toContain(outcome!.kind);
}

function expectLostMessagesStayLost({ name, steps }: Attempt): void {
  const lost = new Set<string>();
  for (const { id, isLost } of steps.flatMap(({ frame }) => frame.messages)) {
    if (isLost) lost.add(id);
    else if (lost.has(id)) expect.fail(`${name}: message ${id} was lost, and is in flight again.`);
  }
}

/** No step has an overlap, an overflow or an unexplained symbol. */
function expectReadable(diagram: Diagram, attempts: readonly Attempt[]): void {
  const problems = new Map<string, string>();
  const checked = new Set<string>();
  for (const { name, steps } of attempts)
    steps.forEach(({ frame }, index) => {
      const key = describeFrame(frame).join();
      if (checked.has(key)) return;
      checked.add(key);
      for (const problem of [...layoutProblems(frame), ...legendProblems(diagram, frame)])
        if (!problems.has(problem)) problems.set(problem, `${problem} (${name}; see step ${index + 1})`);
    });
  expect([...problems.values()]).toEqual([]);
}

it('rejects an unknown name', () => {
  expect(() => figureFile('diagram', 'cqsr')).toThrow(/no diagram "cqsr"\. Write cqsr\.diagram\.ts .*cqrs/);
});

describeContent(figureFiles('diagram').keys(), async (name) => {
  const diagram = await importFigure<Diagram>('diagram', name);

  it.runIf(diagram.solution)(
    'is the "diagram" in the about.json of the exercise whose solution it can run',
    () => {
      expect(readExerciseMetadata(diagram.solution!.exercise, repoRoot).diagram).toBe(name);
    },
  );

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
        .filter((at) => at > of.steps[0]!.at && at < of.steps.findLast(({ isSummary }) => !isSummary)!.at)
        .flatMap((at) => buildDiagramFrame(architectureOf(diagram, of), snapshotAt(frames, at)).messages)
        .filter(({ id, isIdle }) => !isIdle && !shown.has(id))
        .map(({ text, from, to, sentAt }) => `${text} from ${from} to ${to} at ${sentAt} ms`);
      expect([...new Set(skipped)]).toEqual([]);
    });

    it('ends with nothing in flight, and with boxes that never change again', () => {
      const { frame } = buildDiagramSteps(diagram, of).at(-1)!;
      expect(frame.messages.map(messageText)).toEqual([]);
      for (const later of framesFrom(diagram, of, simulateDiagramCase(of, []), of.steps.at(-1)!.at))
        expect(describeBoxes(later)).toEqual(describeBoxes(frame));
    });

    it('keeps the steps that the reader has seen when a fault is added', () => {
      const { faults, steps } = attemptsOn(diagram, of, of.steps.length - 1).at(-1)!;
      steps.forEach((step, index) => {
        if (step.outcome || step.faults.length < faults.length) return;
        const [action] = availableFaultActions(step.frame);
        const next = buildDiagramSteps(diagram, of, faultsAfterAction(step, action!));
        expect(next.slice(0, index + 1)).toEqual(steps.slice(0, index + 1));
        expect(next[index + 1]!.faults).toHaveLength(faults.length + 1);
      });
    });

    it('drops and delays messages only while they are in flight', () => {
      const { events } = simulateDiagramCase(of, []);
      for (const { at, intervention: what } of scenarioWithFaults(of, []).script)
        if (what.kind === 'lose' || what.kind === 'delay')
          expect(events).toContainEqual(
            expect.objectContaining({ at, kind: what.kind, node: what.from, to: what.to }),
          );
    });

    it('has no overlap, no overflow and no unexplained symbol in any step', () => {
      expectReadable(diagram, [{ name: 'no faults', faults: [], steps: buildDiagramSteps(diagram, of) }]);
    });

    it.each(of.steps.map((_, index) => index + 1))(
      'handles any crash, restart or drop in step %i',
      { tags: 'sampled' },
      (number) => {
        const attempts = attemptsOn(diagram, of, number - 1);
        for (const attempt of attempts) {
          expectOutcome(of, attempt);
          expectSettledAsClaimed(diagram, of, attempt);
          expectLostMessagesStayLost(attempt);
          if (of === diagram.cases[0]) expectRecovery(attempt);
        }
        expectReadable(diagram, attempts);
      },
    );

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
      expect(stepsAfter(diagram, of, start, actions).at(-1)!.isGoalMet).toBe(true);
      expect(buildDiagramSteps(diagram, of, [], simulateDiagramCase(of, [])).at(-1)!.isGoalMet).toBe(false);
    });
  });
});

it.each([
  ['sequencer', 'No sequencer'],
  ['sequencer-failover', 'Without gating'],
  ['kafka-partitions', 'Duplicates'],
])('%s marks a wrong value in “%s”, and none in its normal case', async (name, title) => {
  const diagram = await importFigure<Diagram>('diagram', name);
  const faulty = diagram.cases.find((each) => each.name === title)!;
  const [start, ...actions] = faulty.goal?.solution ?? [0];
  const isMarked = (steps: unknown) => JSON.stringify(steps).includes('"isWrong":true');
  expect(isMarked(stepsAfter(diagram, faulty, start, actions))).toBe(true);
  expect(isMarked(buildDiagramSteps(diagram, diagram.cases[0]!))).toBe(false);
});

it('explains the decisions after a fault', async () => {
  const runs: readonly (readonly [name: string, scenario: string, step: number, ...actions: string[]])[] = [
    ['aeron-cluster', 'Normal case', 2, 'crash m0'],
    ['command-sourcing', 'Normal case', 7, 'crash account', 'restart account'],
    ['cqrs', 'Normal case', 3, 'drop users>user-list'],
    ['event-carried-state-transfer', 'Stale copy', 1, 'drop bus>shipping'],
    ['event-notification', 'Normal case', 3, 'drop shipping>orders'],
    ['event-sourcing', 'Normal case', 2, 'crash account', 'restart account'],
    ['kafka-partitions', 'Duplicates', 1, 'drop c2>coordinator', 'crash c2'],
    ['quorum-commit', 'Normal case', 2, 'crash n1'],
    ['raft-election', 'Two candidates', 1, 'drop n3>n2'],
    ['raft-log-replication', 'Normal case', 0, 'crash n1'],
    ['raft-log-replication', 'Normal case', 2, 'drop n1>n3', 'crash n1'],
    ['sequencer', 'Normal case', 3, 'drop sequencer>r2'],
    [
      'sequencer-failover',
      'Without gating',
      0,
      'drop sequencer>standby',
      'drop sequencer>r2',
      'crash sequencer',
    ],
    ['state-machine-replication', 'Faulty replica', 0, 'drop log>r1'],
    ['transactional-outbox', 'Normal case', 8, 'drop provider>relay'],
  ];
  const diagrams = await importDiagrams();
  const transcripts = runs.map(([name, scenario, start, ...actions]) => {
    const diagram = diagrams[name]!;
    const of = diagram.cases.find((each) => each.name === scenario)!;
    const steps = stepsAfter(diagram, of, start, actions).slice(start + 1);
    const heading = `${name}, ${scenario}, step ${start + 1}: ${actions.join(', ')}`;
    return [heading, ...steps.map(({ caption }) => `- ${caption}`), ''].join('\n');
  });
  await expect(transcripts.join('\n')).toMatchFileSnapshot('live-diagrams.captions.txt');
});
