/** The result of one history or one simulated run. */
export interface CaseResult {
  /** What to count in the summary. */
  readonly counts: readonly string[];
  /** The disagreement or violation, if there is one. */
  readonly failure?: string;
  /** The seed that reproduces the case, if it has one. */
  readonly seed?: number;
}

export interface ConformanceCheck {
  readonly title: string;
  /** Labels that a large run must count at least once. Otherwise, the check has compared nothing and can't fail. */
  readonly requiredCounts: readonly string[];
  /** @throws GoSetupError */
  run(seeds: readonly number[]): Iterable<CaseResult>;
}
