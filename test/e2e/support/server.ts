/**
 * The `webServer` of playwright.config.ts. It serves the build twice, on free ports, with the code of `npm run serve`.
 *
 * Neither copy has the service worker, which would download the whole course in every test (offline.spec.ts serves its
 * own copy). Only the second has the type checker, because starting it for every editor is expensive.
 */
import { existsSync, readFileSync } from 'node:fs';
import { serveFolder } from '../../../scripts/serve-folder.ts';
import { basePath, buildFolder, filesIn } from './paths.ts';

if (!existsSync(`${buildFolder}/index.html`))
  throw new Error('There is no build to test. Run: npm run build');
// A minified build leaves out the quotes.
if (
  !readFileSync(`${buildFolder}/index.html`, 'utf8').replaceAll('"', '').includes(`href=${basePath}assets/`)
)
  throw new Error(
    `The site wasn’t built for the base path ${basePath}. Build and test with the same LOCKSTEP_BASE_URL.`,
  );

const typeChecker = filesIn(buildFolder).filter((file) => file.startsWith('language/'));
const site = await serveFolder(buildFolder, { base: basePath, excludedFiles: ['sw.js', ...typeChecker] });
const withTypes = await serveFolder(buildFolder, { base: basePath, excludedFiles: ['sw.js'] });
console.log(`Serving ${site.origin}${basePath} and ${withTypes.origin}${basePath}`);
