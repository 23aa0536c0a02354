/**
 * The result of checking a property on a run: it held (`ok`), was violated, or couldn't be
 * decided.
 */
export type CheckResult<Details = unknown> =
  | { readonly kind: 'ok' }
  /** `message` describes the violation, and `Details` locates it. */
  | ({ readonly kind: 'violated'; readonly message: string } & Details)
  /** `message` explains why the check was inconclusive, and what would help. */
  | { readonly kind: 'unknown'; readonly message: string };

export const ok: CheckResult<never> = { kind: 'ok' };

/** Turns a violation message into a result. Undefined means that the property held. */
export const toCheckResult = (message: string | undefined): CheckResult =>
  message === undefined ? ok : { kind: 'violated', message };

/** Combines results: the first violation, or else the first inconclusive result, or else `ok`. */
export const combineResults = <Details>(results: readonly CheckResult<Details>[]): CheckResult<Details> =>
  results.find(({ kind }) => kind === 'violated') ?? results.find(({ kind }) => kind === 'unknown') ?? ok;

export const formatCheckResult = (result: CheckResult): string =>
  result.kind === 'ok'
    ? 'All guarantees held.'
    : `${result.kind === 'violated' ? 'Broken' : 'Inconclusive'}: ${result.message}`;
