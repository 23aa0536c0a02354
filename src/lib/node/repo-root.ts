import { fileURLToPath } from 'node:url';

/** The root of the repository, with forward slashes on every system and no slash at the end. */
export const root = fileURLToPath(new URL('../../..', import.meta.url))
  .replaceAll('\\', '/')
  .replace(/\/$/, '');
