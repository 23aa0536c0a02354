import service from '@generated/lockstep-language/default/service.json';
import { createLanguage } from './language.ts';
import { watched } from './worker-load-error.ts';

/** The page's only language worker. Import this module late, because no page should load it at first. */
export const language = createLanguage(() => watched(new Worker(service.url)) as never);
