/**
 * The entry point of a replica process, which applies the log to the learner's state machine and reports its
 * history at the end.
 */
import { readFileSync } from 'node:fs';
import { deserialize } from 'node:v8';
import { startSandboxedSolution, type CompiledSolution } from './sandboxed-solution.ts';
import type { EngineModule, RunEnvironment } from './engine-interface.ts';
import { sandboxedStateMachine } from './sandboxed-state-machine.ts';
import { createReplica, type ReplicaHistory } from './replica.ts';

export interface ReplicaConfig {
  readonly engine: string;
  readonly environment: RunEnvironment;
  readonly replica: number;
  /** The file with the serialized `CompiledSolution`. */
  readonly machine: string;
}

/** What a replica sends to the lab: that it has subscribed, that it failed, or its response to `upTo`. */
export type ReplicaMessage =
  | { readonly kind: 'subscribed' }
  | { readonly kind: 'failed'; readonly error: string }
  | { readonly kind: 'history'; readonly history: ReplicaHistory };

const { engine, environment, replica, machine } = JSON.parse(process.argv[2]!) as ReplicaConfig;
const send = (message: ReplicaMessage) => void process.send!(message);
const fail = (error: unknown) => send({ kind: 'failed', error: (error as Error).message });

// A replica must not outlive the lab.
process.on('disconnect', () => process.exit());
process.on('uncaughtException', fail);

const solution = await startSandboxedSolution(deserialize(readFileSync(machine)) as CompiledSolution);
process.on('exit', solution.end);
const { onEntry, upTo } = createReplica(sandboxedStateMachine(solution));
process.on('message', async (message: { readonly upTo: number }) =>
  send({ kind: 'history', history: await upTo(message.upTo) }),
);

const { subscribe } = (await import(`./engines/${engine}.ts`)) as EngineModule;
await subscribe(environment, replica, onEntry);
send({ kind: 'subscribed' });
