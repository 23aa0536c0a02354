import { showsCause } from '../../figures/sequence/excerpt.ts';
import { formatCount } from '../../lib/text/format-count.ts';
import { formatList } from '../../lib/text/format-list.ts';
import { describeSourceOwners, type SourceOwners } from '../../grading/verdict/sources-as-written.ts';
import type { ExerciseId, ReferenceFallback } from '../../grading/verdict/verdict.ts';
import type { SystemDescription } from '../../sim/trace/description.ts';
import { isModelFailure } from '../../systems/harness/reference-fallback.ts';
import type { ExerciseFeedback, RunFeedback } from './feedback.ts';
import type { ShownSimulation, ModelCheckCoverage, SimulationRequest, SimulationResult } from './simulate.ts';

/**
 * Feedback for a simulated run, or undefined if there's nothing to say. A passing run proves nothing, so it's reported
 * only above its diagram.
 *
 * @param current the code that the page shows, whether it came from a shared link, and how its runs are drawn
 */
export function simulationFeedback(
  shown: ShownSimulation,
  current: {
    readonly exercise: ExerciseId;
    readonly code: string;
    readonly isShared: boolean;
    readonly description: SystemDescription;
  },
): RunFeedback | undefined {
  const { kind, run, solutions, selection } = shown;
  const { exercise, code, isShared, description } = current;
  if (shown.code !== code) return undefined;
  if (run.checkResult.kind === 'ok') {
    if (isShared)
      return {
        isPrimary: true,
        headline: { status: 'open', title: 'This code meets every guarantee in this run.' },
      };
    if (kind !== 'harder' && kind !== 'checked') return undefined;
    const faults = selection
      ? `${formatCount(selection.faults.filter(Boolean).length, 'fault')} selected and seed ${selection.seed}`
      : 'the default settings';
    return {
      diagramHeadline: {
        status: 'open',
        title: 'Your code meets every guarantee in this run.',
        detail: `It ran with ${faults}.`,
      },
    };
  }
  const { message } = run.checkResult;
  if (isShared)
    return {
      isPrimary: true,
      headline: {
        status: 'failed',
        title: 'This code violates a guarantee. Can you fix it?',
        detail: message,
      },
    };
  // The run ended at a function that isn't written yet.
  if (kind === 'fault-free' && run.fallbacks.length > 0) return undefined;
  // A counterexample is replayed after each edit, but it's minimal only for the code that it was found for.
  const cause = shown.isModelCheck && solutions?.[exercise] === code ? describeModelCheck(shown) : undefined;
  const isRequested = kind === 'harder' || kind === 'shared';
  if (!isRequested && isModelFailure(message)) return undefined;
  const isOfferedWithFailure = isRequested || showsCause(run.trace, description);
  return {
    ...(run.checkResult.kind === 'violated' && { violation: { cause, isOfferedWithFailure } }),
    ...(kind === 'shared' && { headline: { status: 'failed', title: message } }),
    ...(kind === 'harder' &&
      run.checkResult.kind !== 'violated' && { diagramHeadline: { status: 'open', title: message } }),
  };
}

const describeModelCheck = ({ interleavings }: ShownSimulation): string =>
  interleavings
    ? `${count(interleavings.violating)} of ${count(interleavings.all)} possible event orders fail. This is the shortest.`
    : 'This is the shortest sequence of events that makes your code fail.';

/** Warns that a simulation runs other solutions that don't pass their own tests. It's empty if there are none. */
export const describeUnsolvedDependencies = (unsolved: readonly ReferenceFallback[]): string =>
  unsolved.length === 0
    ? ''
    : `This simulation also runs ${unsolved.map(({ exercise, reason }) => `your solution to ${exercise}, which ${reason}`).join(', and ')}. What goes wrong here can come from that code.`;

/** Says whose code a simulation ran. It's empty if that's only the file in the editor. */
export function describeSimulatedCode(
  owners: SourceOwners,
  { scenario }: SimulationRequest,
  { fallbacks, trace }: SimulationResult,
): string {
  const sentences: string[] = [];
  // The model checker runs one exercise on its own.
  if (scenario !== undefined && owners.own.length + owners.references.length > 1)
    sentences.push(`This simulation runs ${describeSourceOwners(owners)}.`);
  const last = trace.events.at(-1);
  if (fallbacks.length > 0 && !(last?.kind === 'error' && last.isUnfinished))
    sentences.push(
      `The reference solution stands in for unwritten code: ${formatList([...new Set(fallbacks)])}.`,
    );
  return sentences.join(' ');
}

/** Feedback for a model check that completed without a counterexample. */
export const modelCheckFeedback = ({
  subject,
  bounds,
  stateCount,
}: ModelCheckCoverage): ExerciseFeedback => ({
  status: 'solved',
  title: 'Your code passes in every order of events.',
  detail: `The model checker explored ${count(stateCount)} states, covering ${subject}. Bounds: ${bounds}.`,
});

const count = (number: number): string => number.toLocaleString('en');
