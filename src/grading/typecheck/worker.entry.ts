import library from 'lockstep:library';
import { createChecker } from './checker.ts';
import { answer, type Asked, type WorkerMessage } from './protocol.ts';

/** The page's language worker, shared by all editors. Built by src/plugins/typecheck-worker.ts. */
const say = (message: WorkerMessage) => postMessage(message);

const checker = createChecker(library);
// Read and bind the libraries before the first question.
checker.diagnose({ '/nothing.ts': '' }, '/nothing.ts');
say({ say: 'ready' });

addEventListener('message', ({ data }: MessageEvent<Asked>) => {
  try {
    say({ say: 'answer', id: data.id, answer: answer(checker, data) });
  } catch (error) {
    say({ say: 'failed', id: data.id, message: String(error) });
  }
});
