const markAsCorrectable = (code: number) => {
  if (code === 1) process.exitCode = 2;
};

/**
 * Docusaurus exits with 1 for any error. Once it loads the configuration, it has accepted its options, so an edit can
 * correct what fails after that. Exit code 2 tells scripts/start.js to wait for that edit.
 */
export function markLaterErrorsAsCorrectable(): void {
  // This module is evaluated again whenever the site reloads.
  const isMarked = process.listeners('exit').some(({ name }) => name === markAsCorrectable.name);
  if (process.argv.includes('start') && !isMarked) process.on('exit', markAsCorrectable);
}
