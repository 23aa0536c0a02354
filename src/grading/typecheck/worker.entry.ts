import { createInMemoryLanguageService, type DeclarationLibrary } from './language-service.ts';
import { handleLanguageRequest, type LanguageRequest, type LanguageWorkerMessage } from './protocol.ts';

declare const TYPE_LIBRARY: DeclarationLibrary;

/** The page's language worker, shared by all editors. Built by src/plugins/editor/typecheck-worker.ts. */
const send = (message: LanguageWorkerMessage) => postMessage(message);

const checker = createInMemoryLanguageService(TYPE_LIBRARY);
// Parse and bind the libraries before the first request.
checker.diagnose({ '/nothing.ts': '' }, '/nothing.ts');
send({ type: 'ready' });

addEventListener('message', ({ data }: MessageEvent<LanguageRequest>) => {
  try {
    send({ type: 'response', id: data.id, result: handleLanguageRequest(checker, data) });
  } catch (error) {
    send({ type: 'failed', id: data.id, message: String(error) });
  }
});
