/** Consecutive steps of a history: the indexes from `from` up to, but not including, `to`. */
export interface HistorySection {
  readonly from: number;
  readonly to: number;
  readonly isFolded: boolean;
}

/** How suites mark an injected fault. Their hints tell the learner to find it. */
const faultMarker = /\b(CRASH|PAUSES|RESUMES|STOP)\b|` throws$/;

/** A test can inject hundreds of faults. */
const maxFaults = 4;

/**
 * Splits a history into sections, so that about `maxShown` steps stay in view: those nearest to its end, its start and
 * its last faults. A single step is never folded.
 */
export function foldHistory(steps: readonly string[], maxShown = 24): HistorySection[] {
  const indexes = [...steps.keys()];
  const anchors = [0, ...indexes.filter((at) => faultMarker.test(steps[at]!)).slice(-maxFaults)];
  // The end gets three times as many steps, because that's where the test failed.
  const distance = (at: number) =>
    Math.min((steps.length - 1 - at) / 3, ...anchors.map((anchor) => Math.abs(at - anchor)));
  const hidden = new Set(indexes.toSorted((a, b) => distance(a) - distance(b)).slice(maxShown));
  const isFolded = (at: number) => hidden.has(at) && (hidden.has(at - 1) || hidden.has(at + 1));
  return indexes
    .filter((at) => at === 0 || isFolded(at) !== isFolded(at - 1))
    .map((from, at, starts) => ({ from, to: starts[at + 1] ?? steps.length, isFolded: isFolded(from) }));
}
