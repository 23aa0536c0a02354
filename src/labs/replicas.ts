import { fork, type ChildProcess } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { servers, type RunEnvironment } from './engine.ts';
import type { Processes } from './processes.ts';
import type { ReplicaMessage, ReplicaOrder } from './replica.entry.ts';
import type { History } from './replica.ts';
import type { Replicas } from './run.ts';

/**
 * Starts three replicas in processes of their own, and waits until they follow the log.
 *
 * @param onFail is called with a sentence when a replica cannot continue
 */
export async function startReplicas(
  engine: string,
  site: RunEnvironment,
  machine: string,
  processes: Processes,
  onFail: (sentence: string) => void,
): Promise<Replicas> {
  const file = fileURLToPath(new URL('./replica.entry.ts', import.meta.url));
  const children = servers.map((replica) => {
    const order: ReplicaOrder = { engine, site, replica, machine };
    const child = fork(file, [JSON.stringify(order)], {
      serialization: 'advanced',
      // Ctrl+C in a terminal reaches only the lab, which then ends its replicas.
      detached: process.platform !== 'win32',
    });
    processes.guard(child);
    child.on('message', (message: ReplicaMessage) => {
      if (message.say === 'failed') onFail(`Replica ${replica} cannot continue. ${message.sentence}`);
    });
    child.once('exit', (code, signal) =>
      onFail(`Replica ${replica} ended with ${signal ?? `exit code ${code}`}.`),
    );
    return child;
  });
  await Promise.all(children.map((child) => heard(child, 'follows')));
  return {
    upTo: (id) =>
      Promise.all(
        children.map(async (child): Promise<History> => {
          child.send({ upTo: id });
          return (await heard(child, 'history')).history;
        }),
      ),
  };
}

type Heard<Say> = Extract<ReplicaMessage, { readonly say: Say }>;

/** How long a replica may be silent, in milliseconds: so long that only a hang reaches it. */
const patience = 180_000;

const heard = <Say extends ReplicaMessage['say']>(child: ChildProcess, what: Say): Promise<Heard<Say>> =>
  new Promise((resolve, reject) => {
    const timer = setTimeout(
      () => reject(new Error(`A replica has not applied all commands after ${patience / 1000} seconds.`)),
      patience,
    );
    child.on('message', function listen(message: ReplicaMessage) {
      if (message.say !== what) return;
      clearTimeout(timer);
      child.off('message', listen);
      resolve(message as Heard<Say>);
    });
  });
