import * as v from 'valibot';
import { printable } from '../lib/text/escape-control.ts';
import type { ExerciseId } from '../grading/verdict/verdict.ts';
import { carryOut } from '../grading/sandbox/process/execute.ts';
import { openSandbox, type SandboxCode } from '../grading/sandbox/process/sandbox.ts';
import type { CompiledProgram } from '../grading/compiler/program.ts';

/**
 * An answer that is compiled, and the code of its sandbox. It is plain data, because replicas and servers are processes
 * of their own.
 */
export interface CompiledAnswer {
  readonly exercise: ExerciseId;
  readonly program: CompiledProgram;
  readonly code: SandboxCode;
}

/** An answer that runs in a sandbox. */
export interface RunningAnswer {
  /**
   * Has it carry out one of the orders in `sandbox.entry.ts`. The next one has to wait until this one is done.
   *
   * @param what begins the sentence about an order that takes too long, such as `200 commands take it`
   * @param patience how long it may work, in milliseconds. No loop that the guard can see is so slow.
   * @returns what a stranger may have forged, see `expected`
   * @throws Error with a sentence for the learner, which is `Unfinished` if a part of the answer is still to write
   */
  ask(order: string, given: unknown, what: string, patience?: number): Promise<unknown>;
  end(): void;
}

export class Unfinished extends Error {}

/** The processor may work for so many seconds: enough for the longest lab. Only an endless loop reaches it. */
const mostWork = 900;

/** @throws Error as `ask` does */
export async function openAnswer({ code, ...answer }: CompiledAnswer): Promise<RunningAnswer> {
  const { sandbox } = await openSandbox(code, mostWork);
  const ask: RunningAnswer['ask'] = async (order, given, what, patience = 30_000) => {
    let said: unknown;
    const limits = { blocked: patience, total: patience };
    const ending = await carryOut(sandbox, [order, given], limits, (message) => {
      said = message;
      return true;
    });
    if (ending !== 'completed') sandbox.end();
    if (ending === 'crashed') throw new Error('It exited its process or ran out of memory.');
    if (ending !== 'completed') throw new Error(`${what} more than ${patience / 1000} seconds.`);
    const { value, error, isUnfinished } = expected(told, said);
    if (isUnfinished) throw new Unfinished(printable(error ?? 'Part of it isn’t implemented yet.'));
    if (error !== undefined) throw new Error(printable(error));
    return value;
  };
  await ask('load', answer, 'Loading it takes').catch((error: unknown) => {
    sandbox.end();
    throw error;
  });
  return { ask, end: sandbox.end };
}

/** Runs an answer as long as `use` needs it. @throws Error as `ask` does */
export async function withAnswer<Value>(
  compiled: CompiledAnswer,
  use: (answer: RunningAnswer) => Promise<Value>,
): Promise<Value> {
  const answer = await openAnswer(compiled);
  return use(answer).finally(answer.end);
}

/** What the sandbox says after each order. */
const told = v.object({
  value: v.optional(v.unknown()),
  error: v.optional(v.string()),
  isUnfinished: v.boolean(),
});

export type Told = v.InferOutput<typeof told>;

/** Checks what comes out of a sandbox. @throws Error with a sentence for the learner */
export function expected<Schema extends v.GenericSchema>(
  schema: Schema,
  value: unknown,
): v.InferOutput<Schema> {
  const { success, output } = v.safeParse(schema, value);
  if (success) return output;
  throw new Error('It interferes with the code around it, for example by modifying a built-in.');
}

/** An answer that is loaded, and can be called. */
export interface LoadedAnswer {
  readonly exports: Readonly<Record<string, unknown>>;
  /**
   * Calls the learner's code, and ends its endless loops.
   *
   * @param about is added to the sentence if it throws
   * @throws Error with a sentence for the learner
   */
  guarded<Value>(run: () => Value, about?: () => string): Value;
}

/** By name. What they return leaves the sandbox. */
export type RpcHandlers = Readonly<Record<string, (given: never) => unknown>>;
