import { ensureWorkFolder } from '../../lib/node/work-folder.ts';

/** The folder for static files that plugins generate. The site's configuration lists it next to `static`. */
export const generatedStaticFolder = ensureWorkFolder('static');
