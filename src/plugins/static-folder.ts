import { workFolder } from '../lib/node/work-folder.ts';

/**
 * Files made by plugins that the site serves as they are. The site's configuration lists this folder beside `static`.
 */
export const staticFolder = workFolder('static');
