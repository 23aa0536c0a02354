import { carryOut } from './execute.ts';
import { sandboxCode } from './sandbox-code.ts';
import { openSandbox } from './sandbox.ts';
import { withTimeLimit } from '../../cli/time-limit.ts';
import { killed } from '../../verdict/build-verdict.ts';
import type { Ending } from '../../verdict/test-events.ts';
import { limits } from '../../verdict/limits.ts';
import { createOutputLimiter } from '../limit-output.ts';
import { prepare } from '../prepare.ts';
import type { Job, WorkerMessage } from '../protocol.ts';
import { readMessage, tampered } from '../read-message.ts';
import type { Files } from '../runner.ts';
import { compileTimedOut } from '../slow-compile.ts';

/** Runs and grades in Node, with the same code as in the page's workers. */
export interface Workers {
  /** Reports the results through `onMessage`. @returns how the run ended */
  work(job: Job, onMessage: (message: WorkerMessage) => void): Promise<Ending>;
  /** Everything that a program printed. The last message says how it ended, also if it was killed. */
  run(files: Files, entry: string): Promise<readonly WorkerMessage[]>;
}

/**
 * @param reuse whether a process may grade one answer after another. It does so in a third of the time, because its code
 *   is warm. Only for answers of the course itself: one that changes a global could change the next verdict.
 */
export async function openWorkers({ reuse = false } = {}): Promise<Workers> {
  const code = await sandboxCode('worker', 'src/grading/sandbox/worker/sandbox.entry.ts');
  const open = async () => (await openSandbox(code, reuse ? 3_600 : undefined)).sandbox;
  /** There is always one that has started before it is needed. */
  const idle = [open()];
  const work: Workers['work'] = async (job, onMessage) => {
    const limit = createOutputLimiter();
    const prepared = withTimeLimit(limits.compile, () => prepare(job)) ?? {
      answer: { say: 'failed', failure: compileTimedOut },
    };
    if ('answer' in prepared) {
      onMessage(limit(prepared.answer)[0]!);
      return 'completed';
    }
    const sandbox = await (idle.pop() ?? open());
    const ending = await carryOut(sandbox, prepared.order, limits, (said) => {
      if ((said as Partial<WorkerMessage> | null)?.say === 'alive') return false;
      return limit(said as WorkerMessage).some((allowed) => {
        const message = read(allowed);
        onMessage(message);
        return message.say === 'finished' || message.say === 'failed';
      });
    });
    if (reuse && ending === 'completed') idle.push(Promise.resolve(sandbox));
    else {
      sandbox.end();
      idle.push(open());
    }
    return ending;
  };
  return {
    work,
    async run(files, entry) {
      const messages: WorkerMessage[] = [];
      const ending = await work({ do: 'run', files, entry }, (message) => messages.push(message));
      if (ending !== 'completed') messages.push({ say: 'failed', failure: killed(ending) });
      return messages;
    },
  };
}

function read(said: unknown): WorkerMessage {
  try {
    return readMessage(said) as WorkerMessage;
  } catch (error) {
    return { say: 'failed', failure: tampered(error as Error) };
  }
}
