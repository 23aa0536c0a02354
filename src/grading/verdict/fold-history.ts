import type { Failure } from './verdict.ts';

/** A step of a test's history, as it's recorded. */
export interface RecordedStep {
  readonly text: string;
  /** Whether the step matters to any failure, as a fault does. */
  readonly isKey?: boolean;
  /** The words with which a failure's message would refer to this step, such as `Order 7`. */
  readonly names?: readonly string[];
}

/** A test can record thousands of steps, with hundreds of faults. The page stores them with the verdict. */
const limits = { steps: 500, key: 60, named: 8 };

/**
 * The steps of a failed test, and the indexes of those that folding must keep: the ones that were recorded as key steps,
 * and the ones that the first line of `message` names.
 */
export function historyOfFailure(
  recorded: readonly RecordedStep[],
  message: string,
): Pick<Failure, 'steps' | 'keySteps'> {
  if (recorded.length === 0) return {};
  const title = wordsOf(message.split('\n', 1)[0]!);
  const marked = recorded.filter(({ isKey }) => isKey);
  const named = recorded.filter(({ names }) => names?.some((name) => title.includes(wordsOf(name))));
  const key = new Set([
    ...firstAndLast(withoutRepetitions(marked), limits.key),
    ...firstAndLast(named, limits.named),
  ]);
  const [steps, keySteps]: [string[], number[]] = [[], []];
  let omitted = 0;
  for (const [at, step] of recorded.entries()) {
    if (at < recorded.length - limits.steps && !key.has(step)) {
      omitted++;
      continue;
    }
    if (omitted > 0) steps.push(omitted > 1 ? `(${omitted} steps are left out)` : recorded[at - 1]!.text);
    omitted = 0;
    if (key.has(step)) keySteps.push(steps.length);
    steps.push(step.text);
  }
  return { steps, ...(keySteps.length > 0 && { keySteps }) };
}

/** With spaces at both ends, so that `Order 7` isn't found in `order 71`. */
const wordsOf = (text: string): string => ` ${text.toLowerCase()} `.replace(/[^\p{L}\p{N}]+/gu, ' ');

const firstAndLast = <Item>(items: readonly Item[], count: number): Item[] =>
  items.filter((_, at) => at === 0 || at > items.length - count);

/** Of the same fault many times in a row, as in a retry loop, the first two and the last are enough. */
const withoutRepetitions = (steps: readonly RecordedStep[]): RecordedStep[] =>
  steps.filter(({ text }, at) => [-2, -1, 1].some((offset) => steps[at + offset]?.text !== text));

/** Consecutive steps of a history: the indexes from `from` up to, but not including, `to`. */
export interface HistorySection {
  readonly from: number;
  readonly to: number;
  readonly isFolded: boolean;
}

/** The test failed at its end, so this many last steps always stay in view. */
const lastStepsShown = 3;

/**
 * Splits a history into sections. Its key steps and its last steps stay in view, and so do the steps nearest to them,
 * up to about `maxShown` in all. Without key steps, the start is kept instead. A single step is never folded.
 */
export function foldHistory(
  steps: readonly string[],
  keySteps: readonly number[],
  maxShown = 24,
): HistorySection[] {
  const indexes = [...steps.keys()];
  const anchors = keySteps.length > 0 ? keySteps : [0];
  const distance = (at: number) =>
    Math.min((steps.length - lastStepsShown - at) / 2, ...anchors.map((anchor) => Math.abs(at - anchor)));
  const farthest = indexes.toSorted((a, b) => distance(a) - distance(b)).slice(maxShown);
  const hidden = new Set(farthest.filter((at) => distance(at) > 0));
  const isFolded = (at: number) => hidden.has(at) && (hidden.has(at - 1) || hidden.has(at + 1));
  return indexes
    .filter((at) => at === 0 || isFolded(at) !== isFolded(at - 1))
    .map((from, at, starts) => ({ from, to: starts[at + 1] ?? steps.length, isFolded: isFolded(from) }));
}
