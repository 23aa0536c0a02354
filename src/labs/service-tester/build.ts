/**
 * `npm run build` in this folder bundles the service tester into one file, which runs on Node 20 without
 * dependencies.
 */
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { templates } from './templates.ts';

const here = (file: string) => fileURLToPath(new URL(file, import.meta.url));

await build({
  entryPoints: [here('package.entry.ts')],
  outfile: process.argv[2] ?? here('lockstep-mine.mjs'),
  bundle: true,
  platform: 'node',
  target: 'node20',
  format: 'esm',
  banner: { js: '#!/usr/bin/env node' },
  define: { LOCKSTEP_TEMPLATES: JSON.stringify(templates) },
});
