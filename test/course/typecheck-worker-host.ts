import { Worker } from 'node:worker_threads';
import {
  createLanguageClient,
  type LanguageClient,
  type LanguageWorker,
} from '../../src/grading/typecheck/language-client.ts';
import type { LanguageWorkerMessage } from '../../src/grading/typecheck/protocol.ts';
import { buildTypecheckWorker } from '../../src/plugins/editor/typecheck-worker.ts';

/**
 * Starts the site's type-checking worker, from the same bundle that the site serves, in a Node worker thread.
 */
export async function openLanguageHost(): Promise<LanguageClient> {
  const script = await buildTypecheckWorker();
  return createLanguageClient(() => {
    const thread = new Worker(webWorkerShim + script, { eval: true });
    thread.unref();
    const worker: LanguageWorker = {
      onmessage: null,
      onerror: null,
      postMessage: (message) => thread.postMessage(message),
      terminate: () => void thread.terminate(),
    };
    thread.on('message', (data: LanguageWorkerMessage) => worker.onmessage?.({ data }));
    thread.on('error', (error) => worker.onerror?.(error));
    return worker;
  });
}

/** Emulates a Web Worker: hides Node's globals, and exchanges messages through the global scope. */
const webWorkerShim = `
  const { parentPort } = require('node:worker_threads');
  globalThis.postMessage = (message) => parentPort.postMessage(message);
  globalThis.addEventListener = (_type, listener) => parentPort.on('message', (data) => listener({ data }));
  var require = undefined, module = undefined, exports = undefined, process = undefined;
`;
