import { fileURLToPath } from 'node:url';

/** The root of the repository, with forward slashes on every system and no slash at the end. */
export const repoRoot = fileURLToPath(new URL('../../..', import.meta.url))
  .replaceAll('\\', '/')
  .replace(/\/$/, '');
