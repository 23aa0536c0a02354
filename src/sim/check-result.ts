/** What a run shows about a promise. */
export type CheckResult<Details = unknown> =
  | { readonly kind: 'kept' }
  /** The sentence says how, and `Details` where. */
  | ({ readonly kind: 'broken'; readonly sentence: string } & Details)
  /** The sentence says why, and what would help. */
  | { readonly kind: 'unknown'; readonly sentence: string };

export const kept: CheckResult<never> = { kind: 'kept' };

/** For a check that always comes to a result: the sentence says how the promise is broken, if it is. */
export const keptUnless = (sentence: string | undefined): CheckResult =>
  sentence === undefined ? kept : { kind: 'broken', sentence };

/** Several promises as one: broken if one of them is, and kept only if all are. */
export const together = <Details>(judgements: readonly CheckResult<Details>[]): CheckResult<Details> =>
  judgements.find(({ kind }) => kind === 'broken') ??
  judgements.find(({ kind }) => kind === 'unknown') ??
  kept;

export const tellJudgement = (judgement: CheckResult): string =>
  judgement.kind === 'kept'
    ? 'All guarantees held.'
    : `${judgement.kind === 'broken' ? 'Broken' : 'Inconclusive'}: ${judgement.sentence}`;
