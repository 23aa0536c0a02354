import { localServerMetaName } from './local-server-url.ts';
import type { Failure } from './verdict.ts';

/** What a reader can do about a policy. The section is in docs/adapting/index.mdx. */
export const policyAdvice =
  'ask whoever runs this site to read “Content Security Policy” in “Adapting this course”';

/** What a reader can do about a failed download under `npm start`. Undefined on a hosted site. */
export const localServerAdvice = globalThis.document?.querySelector(`meta[name="${localServerMetaName}"]`)
  ? 'Check that npm start is running, then reload the page.'
  : undefined;

/** Why the runner couldn't start. None of the learner's code has run, so these are never a `Failure`. */
export const runnerProblems = {
  blocked: `This site’s host or your browser blocks the code runner, so no code can run. Try another browser, or ${policyAdvice}.`,
  notLoaded: `The code runner couldn’t be loaded, so no code can run. ${localServerAdvice ?? `Check your connection and reload the page. If that doesn’t help, the host is missing or blocking a file: ${policyAdvice}.`}`,
} as const;

/** A solution has no verdict, because the runner didn't start. */
export class RunnerUnavailableError extends Error {
  override readonly name = 'RunnerUnavailableError';
}

/** Ends a run whose worker or process exited. For a check, `buildVerdict` turns it into an unfinished verdict. */
export const runnerCrashFailure: Failure = {
  kind: 'threw',
  name: 'Error',
  message: 'The code runner stopped unexpectedly.',
};
