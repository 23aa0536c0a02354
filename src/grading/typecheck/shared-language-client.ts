import service from '@generated/lockstep-language/default/service.json';
import { createLanguageClient } from './language-client.ts';
import { forwardLoadErrors } from './worker-load-error.ts';

/** The page's shared language service. Import this module lazily, to keep it out of the initial bundle. */
export const sharedLanguageClient = createLanguageClient(
  () => forwardLoadErrors(new Worker(service.url)) as never,
);
