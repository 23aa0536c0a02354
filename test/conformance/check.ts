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
  /** How often a label must be counted per 100 seeds. Below that, the check has compared too little to pass. */
  readonly minCounts: Readonly<Record<string, number>>;
  /** @throws GoSetupError */
  run(seeds: readonly number[]): Iterable<CaseResult>;
}
