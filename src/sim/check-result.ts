/**
 * The result of checking a property on a run: it held (`kept`), was violated (`broken`), or couldn't be
 * decided.
 */
export type CheckResult<Details = unknown> =
  | { readonly kind: 'kept' }
  /** `sentence` describes the violation, and `Details` locates it. */
  | ({ readonly kind: 'broken'; readonly sentence: string } & Details)
  /** `sentence` explains why the check was inconclusive, and what would help. */
  | { readonly kind: 'unknown'; readonly sentence: string };

export const kept: CheckResult<never> = { kind: 'kept' };

/** Turns a violation message into a result. Undefined means that the property held. */
export const keptUnless = (sentence: string | undefined): CheckResult =>
  sentence === undefined ? kept : { kind: 'broken', sentence };

/** Combines results: the first violation, or else the first inconclusive result, or else `kept`. */
export const together = <Details>(results: readonly CheckResult<Details>[]): CheckResult<Details> =>
  results.find(({ kind }) => kind === 'broken') ?? results.find(({ kind }) => kind === 'unknown') ?? kept;

export const formatCheckResult = (result: CheckResult): string =>
  result.kind === 'kept'
    ? 'All guarantees held.'
    : `${result.kind === 'broken' ? 'Broken' : 'Inconclusive'}: ${result.sentence}`;
