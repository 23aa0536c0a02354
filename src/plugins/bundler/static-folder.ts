import { resolve } from 'node:path';
import { repoRoot } from '../../lib/node/repo-root.ts';

/**
 * The folder for static files that plugins generate. The site's configuration lists it next to `static`. It's among
 * Docusaurus's generated files, so that a build with its own copy of those shares nothing with another.
 */
export const generatedStaticFolder = resolve(
  repoRoot,
  process.env['DOCUSAURUS_GENERATED_FILES_DIR_NAME'] ?? '.docusaurus',
  'lockstep-static',
);
