import { readdirSync, readFileSync } from 'node:fs';

/** In the package, the build puts the templates here: it is a single file. */
declare const LOCKSTEP_TEMPLATES: Readonly<Record<string, string>> | undefined;

/** What `mine` can write for its user, by path. */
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
