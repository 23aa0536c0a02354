import { existsSync } from 'node:fs';
import type { TestProject } from 'vitest/node';
import { serveFolder } from '../../scripts/serve-folder.ts';
import { filesUnder } from '../../src/grading/cli/catalogue.ts';
import { root } from '../../src/lib/node/repo-root.ts';

declare module 'vitest' {
  interface ProvidedContext {
    /** The address of the built site, including its base path, with a slash at the end. */
    site: string;
    /** The same with the type checker, which would take a quarter of the processor time of all other tests. */
    typedSite: string;
  }
}

/**
 * Serves the build like a host, with the base path for which it was built, but without its service worker, which
 * would load the whole course again in the new browser of each test. web.e2e.ts tests a site with one.
 */
export default async function setup(project: TestProject) {
  if (!existsSync(`${root}/build/index.html`))
    throw new Error('There is no build to test. Run: npm run build');
  const base = process.env['LOCKSTEP_BASE_URL'] ?? '/';
  const build = `${root}/build`;
  const typed = await serveFolder(build, { base, without: ['sw.js'] });
  const untyped = await serveFolder(build, {
    base,
    without: ['sw.js', ...filesUnder(build, '.js').filter((file) => file.startsWith('language/'))],
  });
  const page = await fetch(typed.origin + base).then((answer) => answer.text());
  // Only a minified build leaves out the quotes.
  if (!page.replaceAll('"', '').includes(`href=${base}assets/`)) {
    throw new Error(
      `The site was not built for the base path ${base}. Build and test with the same LOCKSTEP_BASE_URL.`,
    );
  }
  project.provide('site', untyped.origin + base);
  project.provide('typedSite', typed.origin + base);
  return () => {
    typed.close();
    untyped.close();
  };
}
