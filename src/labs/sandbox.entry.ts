/** What runs in the sandbox of a lab: the learner’s code, and everything that calls it. */
import { limits } from '../grading/verdict/limits.ts';
import { isUnfinished, unfinished } from '../grading/verdict/unfinished.ts';
import type { ExerciseId } from '../grading/verdict/verdict.ts';
import type { SandboxEntry } from '../grading/sandbox/process/sandbox-code.ts';
import { confine } from '../grading/compiler/restrict-globals.ts';
import { createGuard } from '../grading/compiler/loop-guard.ts';
import { asError } from '../grading/compiler/to-error.ts';
import { asModule, createModules } from '../grading/sandbox/worker/modules.ts';
import { accountOrders } from './account.ts';
import type { CompiledAnswer, LoadedAnswer, RpcHandlers, Told } from './sandboxed-solution.ts';
import { bankOrders } from './bank/machine.ts';
import { raftOrders } from './raft-server/raft.ts';

const ordersOf: Readonly<Record<ExerciseId, (answer: LoadedAnswer) => RpcHandlers>> = {
  'state-machines/bank-account': accountOrders,
  'capstone/under-the-storm': bankOrders,
  'raft/raft-node': raftOrders,
};

const open: SandboxEntry = (send, course, workedMs) => {
  const builtins = { ...course, '#course/unfinished': () => asModule({ unfinished }) };
  const guard = createGuard(limits.loop, { patienceMs: limits.slowLoop, workedMs });
  const inWords = (thrown: unknown, about = '') => {
    const { name, message, stack } = asError(thrown, guard);
    return new Error(`${placeIn(stack)}${name}: ${message.replace(/\.$/, '')}.${about}`);
  };
  const guarded: LoadedAnswer['guarded'] = (run, about = () => '') => {
    guard.begin();
    try {
      return run();
    } catch (thrown) {
      throw inWords(thrown, about());
    }
  };
  let orders: RpcHandlers = {
    async load({ exercise, program }: Omit<CompiledAnswer, 'code'>) {
      confine(globalThis);
      globalThis.console = silent;
      guard.begin();
      const exports = await createModules(program, builtins, guard)
        .load(program.entry)
        .catch((thrown: unknown) => {
          throw inWords(thrown);
        });
      orders = ordersOf[exercise]!({ exports, guarded });
    },
  };
  const tell = (told: Omit<Told, 'isUnfinished'>) => send({ ...told, isUnfinished: isUnfinished() });
  return async ([order, given]: [string, never]) => {
    try {
      tell({ value: await orders[order]!(given) });
    } catch (error) {
      tell({ error: (error as Error).message });
    }
  };
};

export default open;

/** Three replicas would print every line three times, for thousands of commands. */
const silent = new Proxy({} as Console, { get: () => () => {} });

/** The line that threw, in the answer or in one of its parts. */
function placeIn(stack = ''): string {
  const [, file, kind, line] = /\/exercises\/([\w/-]+)\.(answer|part)\.js:(\d+)/.exec(stack) ?? [];
  return line === undefined ? '' : `Line ${line}${kind === 'part' ? ` of ${file}` : ''}: `;
}
