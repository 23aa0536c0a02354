/**
 * The `webServer` of playwright.config.ts. It serves the build of `npm start` as a host would: twice, on free ports,
 * and without file sync.
 *
 * Neither copy has the service worker, which would download the whole course in every test (offline.spec.ts serves its
 * own copy). Only the second has the type checker, because starting it for every editor is expensive.
 */
import { serveFolder } from '../../../scripts/serve-folder.ts';
import { builtSite } from './built-site.ts';
import { basePath, filesIn } from './paths.ts';

const buildFolder = await builtSite();
const typeChecker = filesIn(buildFolder).filter((file) => file.startsWith('language/'));
const site = await serveFolder(buildFolder, { base: basePath, excludedFiles: ['sw.js', ...typeChecker] });
const withTypes = await serveFolder(buildFolder, { base: basePath, excludedFiles: ['sw.js'] });
console.log(`Built ${buildFolder}\nServing ${site.origin}${basePath} and ${withTypes.origin}${basePath}`);
