import * as v from 'valibot';
import { formatList } from '../../lib/text/format-list.ts';
import type { DiagramCase, Diagram, DiagramOutcome } from '../../figures/diagram/diagram.ts';
import {
  scenarioWithFaults,
  simulateDiagramCase,
  type InjectedFault,
} from '../../figures/diagram/fault-injection.ts';
import { snapshotAt } from '../../figures/diagram/system-snapshot.ts';
import { buildDiagramSteps, type DiagramStep } from '../../figures/diagram/steps.ts';
import { indexTrace } from '../../figures/trace-index.ts';
import { boundedArraySchema, truncatedStringSchema } from '../../grading/sandbox/parse-message.ts';
import type { FailureKind } from '../../grading/verdict/verdict.ts';
import type { Time, Trace } from '../../sim/index.ts';
import {
  parseTrace,
  programSource,
  runInSandbox,
  type SolutionSources,
  type SandboxProgramRunner,
  type UnvalidatedSandboxOutput,
} from './run-in-sandbox.ts';

/** A case of a diagram that has a `solution`, with the reader's faults. */
export interface DiagramRunRequest {
  readonly diagram: Diagram;
  readonly diagramCase: DiagramCase;
  readonly faults: readonly InjectedFault[];
}

export interface DiagramSolutionRun {
  readonly steps: readonly DiagramStep[];
  /** When an invariant violation ended the run. Later faults have no effect. */
  readonly haltedAt?: Time;
}

/** A run, or a message that says why there is none. The message can contain `code`. */
export type DiagramRunResult = DiagramSolutionRun | { readonly problem: string };

/**
 * Runs a case of a live diagram with the learner's code in the sandbox.
 *
 * @param solutions undefined if the learner hasn't started the exercise
 * @returns a function that stops the run, after which `onResult` isn't called
 */
export function runSolutionInDiagram(
  request: DiagramRunRequest,
  solutions: SolutionSources | undefined,
  run: SandboxProgramRunner,
  onResult: (result: DiagramRunResult) => void,
): () => void {
  if (!solutions) {
    onResult({ problem: 'You haven’t saved a solution yet. Write one, and then come back.' });
    return () => {};
  }
  const { exercise } = request.diagram.solution!;
  const scenario = scenarioWithFaults(request.diagramCase, request.faults);
  const main = programSource('diagramProgram', { exercise, scenario }, exercise, solutions);
  let result: UnvalidatedSandboxOutput = {};
  return runInSandbox(
    solutions,
    main,
    run,
    (value) => (result = value),
    (message, failure) => {
      if (message === undefined) return onResult(resultOf(request, result));
      const prefix = failure && (messagePrefixes[failure.kind] ?? 'Your solution couldn’t run.');
      onResult({ problem: prefix ? `${prefix} ${message}` : message });
    },
  );
}

const messagePrefixes: Partial<Record<FailureKind, string>> = {
  'does-not-compile': 'Your solution doesn’t compile.',
  'timed-out': 'Your solution timed out.',
  'out-of-memory': 'Your solution ran out of memory.',
  threw: 'Your solution failed with an error.',
};

/** The learner's code runs in the same worker as the simulator, so the result is untrusted. */
const reportSchema = v.object({
  unfinished: boundedArraySchema(truncatedStringSchema, 20),
  violation: v.optional(truncatedStringSchema),
  error: v.optional(truncatedStringSchema),
});

const unreadable = {
  problem: 'The diagram can’t show what your solution returned. Run the exercise’s tests to find the cause.',
};

/**
 * The steps are computed and drawn on the main thread, in time that grows with the events times the messages in flight.
 * The course's own runs have about 400 events.
 */
const drawingLimits = {
  events: 5_000,
  /** Characters in one frame, as JSON. */
  frameLength: 50_000,
  /** For computing all steps. */
  ms: 5_000,
};

const tooLarge = {
  problem: 'Your solution sends or stores too much data to draw. Look for messages that it keeps resending.',
};

class DeadlineError extends Error {}

/** `changes` is called for every moment of a run, so it can stop `buildDiagramSteps`. */
function withDeadline(diagram: Diagram): Diagram {
  const deadline = performance.now() + drawingLimits.ms;
  return {
    ...diagram,
    changes(before, now) {
      if (performance.now() > deadline) throw new DeadlineError();
      return diagram.changes(before, now);
    },
  };
}

function resultOf(request: DiagramRunRequest, result: UnvalidatedSandboxOutput): DiagramRunResult {
  const trace = parseTrace(result['trace']);
  const parsed = v.safeParse(reportSchema, result);
  if (!trace || !parsed.success) return unreadable;
  const { unfinished, violation, error } = parsed.output;
  const named = (message: string) => withBoxNames(request.diagram, message);
  if (unfinished.length > 0)
    return {
      problem: `Your solution isn’t finished. Implement ${formatList(unfinished.map((name) => `\`${name}\``))} first.`,
    };
  if (error !== undefined) return { problem: `${messagePrefixes.threw} ${named(error)}` };
  if (trace.omitted > 0 || trace.events.length > drawingLimits.events) return tooLarge;
  try {
    const run = runOf(
      { ...request, diagram: withDeadline(request.diagram) },
      trace,
      violation && named(violation),
    );
    return run.steps.some(({ frame }) => JSON.stringify(frame).length > drawingLimits.frameLength)
      ? tooLarge
      : run;
  } catch (error) {
    if (error instanceof DeadlineError) return tooLarge;
    // Diagrams rely on the types of the exercise, which a solution can violate.
    return unreadable;
  }
}

/** Replaces `r1` with "Replica 1". */
const withBoxNames = ({ boxes, solution }: Diagram, message: string): string =>
  message.replace(/\w+/g, (word) =>
    solution!.boxes.includes(word) ? boxes.find(({ id }) => id === word)!.name : word,
  );

function runOf(request: DiagramRunRequest, trace: Trace, violation: string | undefined): DiagramSolutionRun {
  const { diagram, diagramCase, faults } = request;
  const steps = buildDiagramSteps(diagram, diagramCase, faults, trace).map((step): DiagramStep => {
    const boxes = step.frame.boxes.map((box) => ({
      ...box,
      runsSolution: diagram.solution!.boxes.includes(box.id),
    }));
    const marked = { ...step, frame: { ...step.frame, boxes } };
    if (!step.outcome) return marked;
    const outcome: DiagramOutcome = violation
      ? {
          kind: 'failed',
          text: `Your solution violates an **invariant**, so the run stops here. ${violation}`,
        }
      : comparedWithReference(request, step.outcome);
    return { ...marked, outcome, caption: outcome.text };
  });
  return { steps, ...(violation && { haltedAt: trace.events.at(-1)?.at ?? 0 }) };
}

/**
 * Adds the reference solution's outcome for comparison. A solution that makes no progress violates no
 * invariant, so its outcome alone can look like a success.
 */
function comparedWithReference(
  { diagram, diagramCase, faults }: DiagramRunRequest,
  actual: DiagramOutcome,
): DiagramOutcome {
  const expected = diagram.outcome(
    snapshotAt(
      indexTrace(simulateDiagramCase(diagramCase, faults)),
      scenarioWithFaults(diagramCase, faults).until,
    ),
  );
  return actual.text === expected.text
    ? { ...actual, text: `${actual.text} The course’s solution gives the same result in this run.` }
    : {
        kind: actual.kind === 'ok' ? 'stalled' : actual.kind,
        text: `${actual.text} **The course’s solution gives a different result:** ${expected.text}`,
      };
}
