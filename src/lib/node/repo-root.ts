import { fileURLToPath } from 'node:url';

/** The root of the repository, with forward slashes on every system and no slash at the end. */
export const repoRoot = fileURLToPath(new URL('../../..', import.meta.url))
  .replaceAll('\\', '/')
  .replace(/\/$/, '');

/**
 * The root to start Vitest from. Vite capitalizes a Windows drive letter, so from `c:`, Node would load Vitest twice, and
 * no suite would run (vitest#10692). `repoRoot` keeps the caller's spelling, which Docusaurus's own paths have too.
 */
export const vitestRoot = repoRoot.replace(/^[a-z]:/, (drive) => drive.toUpperCase());
