/**
 * Resolves a relative import: `./account.ts` from `/example.ts` is `/account.ts`. The extension is optional.
 */
export function resolveRelative(
  specifier: string,
  importer: string,
  has: (path: string) => boolean,
): string | undefined {
  const parts = specifier.startsWith('/') ? [] : importer.split('/').slice(0, -1);
  for (const part of specifier.split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '.' && part !== '') parts.push(part);
  }
  const base = `/${parts.filter(Boolean).join('/')}`;
  return [base, `${base}.ts`, base.replace(/\.js$/, '.ts'), `${base}/index.ts`].find(has);
}
