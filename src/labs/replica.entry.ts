/** The process of one replica: it applies the log to the learner's state machine, and reports at the end. */
import { readFileSync } from 'node:fs';
import { deserialize } from 'node:v8';
import { openAnswer, type CompiledAnswer } from './sandboxed-solution.ts';
import type { EngineModule, RunEnvironment } from './engine.ts';
import { machineOf } from './machine.ts';
import { createReplica, type History } from './replica.ts';

export interface ReplicaOrder {
  readonly engine: string;
  readonly site: RunEnvironment;
  readonly replica: number;
  /** The file that contains the `CompiledAnswer`, serialized. */
  readonly machine: string;
}

/** To the lab: the replica follows the log, has failed, or answers `upTo`. */
export type ReplicaMessage =
  | { readonly say: 'follows' }
  | { readonly say: 'failed'; readonly sentence: string }
  | { readonly say: 'history'; readonly history: History };

const { engine, site, replica, machine } = JSON.parse(process.argv[2]!) as ReplicaOrder;
const say = (message: ReplicaMessage) => void process.send!(message);
const fail = (error: unknown) => say({ say: 'failed', sentence: (error as Error).message });

// It never outlives the lab.
process.on('disconnect', () => process.exit());
process.on('uncaughtException', fail);

const answer = await openAnswer(deserialize(readFileSync(machine)) as CompiledAnswer);
process.on('exit', answer.end);
const { onEntry, upTo } = createReplica(machineOf(answer));
process.on('message', async (message: { readonly upTo: number }) =>
  say({ say: 'history', history: await upTo(message.upTo) }),
);

const { subscribe } = (await import(`./engines/${engine}.ts`)) as EngineModule;
await subscribe(site, replica, onEntry);
say({ say: 'follows' });
