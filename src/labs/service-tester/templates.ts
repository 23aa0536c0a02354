import { readdirSync, readFileSync } from 'node:fs';

/** Inlined by the build, because the package is a single file. */
declare const LOCKSTEP_TEMPLATES: Readonly<Record<string, string>> | undefined;

/** The contents of the files that the CLI can create, by their path in `templates/`. */
export const templates: Readonly<Record<string, string>> =
  typeof LOCKSTEP_TEMPLATES === 'undefined' ? readTemplates() : LOCKSTEP_TEMPLATES;

function readTemplates(): Record<string, string> {
  const folder = new URL('./templates/', import.meta.url);
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  return Object.fromEntries(
    files.flatMap((file) =>
      file.endsWith('.mjs')
        ? [[file.replaceAll('\\', '/'), readFileSync(new URL(file, folder), 'utf8')]]
        : [],
    ),
  );
}
