import { fork, type ChildProcess } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { serverNumbers, type RunEnvironment } from './engine-interface.ts';
import type { ProcessSupervisor } from './process-supervisor.ts';
import type { ReplicaMessage, ReplicaConfig } from './replica.entry.ts';
import type { ReplicaHistory } from './replica.ts';
import type { ReplicaHistoryReader } from './run-with-faults.ts';

/**
 * Starts three replica processes, and waits until they've subscribed to the log.
 *
 * @param machine the file with the serialized `CompiledSolution`
 * @param onFail is called with a message if a replica fails
 */
export async function startReplicas(
  engine: string,
  environment: RunEnvironment,
  machine: string,
  processes: ProcessSupervisor,
  onFail: (message: string) => void,
): Promise<ReplicaHistoryReader> {
  const file = fileURLToPath(new URL('./replica.entry.ts', import.meta.url));
  const children = serverNumbers.map((replica) => {
    const config: ReplicaConfig = { engine, environment, replica, machine };
    const child = fork(file, [JSON.stringify(config)], {
      serialization: 'advanced',
      // Detached, so that Ctrl+C reaches only the lab, which then stops its replicas.
      detached: process.platform !== 'win32',
    });
    processes.supervise(child);
    child.on('message', (message: ReplicaMessage) => {
      if (message.kind === 'failed') onFail(`Replica ${replica} cannot continue. ${message.error}`);
    });
    child.once('exit', (code, signal) =>
      onFail(`Replica ${replica} ended with ${signal ?? `exit code ${code}`}.`),
    );
    return child;
  });
  await Promise.all(children.map((child) => waitForMessage(child, 'subscribed')));
  return (id) =>
    Promise.all(
      children.map(async (child): Promise<ReplicaHistory> => {
        child.send({ upTo: id });
        return (await waitForMessage(child, 'history')).history;
      }),
    );
}

type MessageOf<Kind> = Extract<ReplicaMessage, { readonly kind: Kind }>;

/** Long enough that only a hung replica reaches it. */
const replyTimeoutMs = 180_000;

const waitForMessage = <Kind extends ReplicaMessage['kind']>(
  child: ChildProcess,
  kind: Kind,
): Promise<MessageOf<Kind>> =>
  new Promise((resolve, reject) => {
    const timer = setTimeout(
      () =>
        reject(
          new Error(
            `A replica has not applied all commands after ${replyTimeoutMs / 1000} seconds. Either it’s stuck, or the servers have lost entries. To inspect their files, run the lab with --keep.`,
          ),
        ),
      replyTimeoutMs,
    );
    child.on('message', function listen(message: ReplicaMessage) {
      if (message.kind !== kind) return;
      clearTimeout(timer);
      child.off('message', listen);
      resolve(message as MessageOf<Kind>);
    });
  });
