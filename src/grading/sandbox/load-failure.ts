/**
 * The failure to show when part of the runner can't be loaded, for example offline before it has been cached.
 */
export function runnerLoadFailure(error: unknown) {
  const reason = error instanceof Error ? ` (${error.message})` : '';
  return {
    kind: 'threw' as const,
    name: 'LoadError',
    message: `The code runner couldn’t be loaded${reason}. Your code is safe. Check your connection and reload the page.`,
  };
}
