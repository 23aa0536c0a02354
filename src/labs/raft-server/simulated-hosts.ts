import { seededRandom, type NodeId, type Program, type Time } from '../../sim/index.ts';
import { createEventQueue } from '../../sim/event-queue.ts';
import { startProgramHost, type ProgramHost } from './program-host.ts';
import { openStorage, type DurableFile, type DurableStorage } from './storage.ts';

interface ScheduledTask {
  at: Time;
  sequence: number;
  readonly run: () => void;
}

export interface SimulatedHostsOptions<State, Message, Command, Reply> {
  readonly seed: number;
  readonly nodes: readonly NodeId[];
  readonly program: Program<State, Message, Command, Reply>;
  readonly onReply: (from: NodeId, client: NodeId, request: number, reply: Reply) => void;
  /** Wraps the storage, to inject a bug. */
  readonly wrapStorage?: (storage: DurableStorage) => DurableStorage;
}

/**
 * Runs hosts with simulated clocks, disks and a network, in virtual time. Every operation takes a random
 * time, and a crash tears the write in progress.
 */
export function createSimulatedHosts<State, Message, Command, Reply>({
  seed,
  nodes,
  program,
  onReply,
  wrapStorage = (storage) => storage,
}: SimulatedHostsOptions<State, Message, Command, Reply>) {
  const random = seededRandom(seed);
  const queue = createEventQueue<ScheduledTask>();
  const files = new Map(nodes.map((node) => [node, '']));
  const running = new Map<
    NodeId,
    { readonly host: ProgramHost<Message, Command>; readonly crash: () => void }
  >();
  const states = new Map<NodeId, State>();
  let now: Time = 0;

  const after = (ms: Time, run: () => void): void => queue.push({ at: 0, sequence: 0, run }, now + ms);
  const within = (ms: Time, run: () => void) => after(1 + random.integer(ms), run);
  /**
   * The disk is slower than the network, so a host that doesn't wait for a sync sends messages before its
   * data is durable.
   */
  const disk = 20;
  const network = 3;

  function start(self: NodeId): void {
    let isUp = true;
    let write: (() => void) | undefined;
    const whileUp = (run: () => void) => () => {
      if (isUp) run();
    };
    /** `cut` returns the file's contents if the power fails during this write. */
    const writing = (text: string, cut: () => string) =>
      new Promise<void>((resolve) => {
        write = () => files.set(self, cut());
        within(
          disk,
          whileUp(() => {
            write = undefined;
            files.set(self, text);
            resolve();
          }),
        );
      });
    const file: DurableFile = {
      append(added) {
        const text = files.get(self)!;
        return writing(text + added, () => text + added.slice(0, random.integer(added.length + 1)));
      },
      replace(all) {
        const text = files.get(self)!;
        return writing(all, () => (random.chance(0.5) ? all : text));
      },
    };
    const fail = (error: Error) => {
      throw error;
    };
    const host = startProgramHost(
      program,
      self,
      nodes,
      {
        storage: wrapStorage(openStorage(files.get(self)!, file, { fail, minCompactionSize: 5_000 })),
        network: {
          send: (to, message) => within(network, () => running.get(to)?.host.receive(self, message)),
          reply: (client, request, reply) => within(network, () => onReply(self, client, request, reply)),
        },
        clock: {
          now: () => now,
          after(ms, call) {
            let isSet = true;
            after(
              ms,
              whileUp(() => isSet && call()),
            );
            return () => (isSet = false);
          },
        },
        randomInteger: (from, to) => from + random.integer(to - from + 1),
      },
      (state) => void states.set(self, state),
    );
    const crash = () => {
      isUp = false;
      write?.();
    };
    running.set(self, { host, crash });
  }

  for (const node of nodes) start(node);
  return {
    after,
    start,
    crash(node: NodeId): void {
      running.get(node)!.crash();
      running.delete(node);
    },
    /** Sends a request, which is lost if the server is down. */
    request: (to: NodeId, client: NodeId, request: number, command: Command) =>
      within(network, () => running.get(to)?.host.request(client, request, command)),
    state: (node: NodeId) => states.get(node)!,
    async run(until: Time): Promise<void> {
      for (let due = queue.peek(); due !== undefined && due.at <= until; due = queue.peek()) {
        now = queue.pop()!.at;
        due.run();
        // Let the storage's promises settle.
        await new Promise(setImmediate);
      }
      now = until;
    },
  };
}
