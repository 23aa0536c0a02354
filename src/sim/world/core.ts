import type { Entry, Queue } from '../queue.ts';
import type { NodeId, Program, StepResult } from '../program.ts';
import type { Time } from '../time.ts';
import type { Role, TraceEvent } from '../trace/trace.ts';
import type { Clock } from './clock.ts';
import type { DiskState } from './disk.ts';
import type { Faults, LinkFaults } from '../faults.ts';
import type { CrashPoint } from '../intervention.ts';
import type { Random } from '../random.ts';

/** The data that all parts of a world share. */
export interface Core {
  now: Time;
  readonly seed: number;
  readonly queue: Queue<Waiting>;
  /** Null for a run without a trace. */
  readonly recorder: Recorder | null;
}

export interface Recorder {
  push(event: TraceEvent): void;
}

/** Everything that can wait in the queue. */
export type Waiting = Envelope | Alarm | SlowSync | Task;

/** A message in flight. */
export interface Envelope extends Entry {
  readonly kind: 'envelope';
  readonly link: LinkState;
  readonly id: number;
  readonly nth: number;
  readonly message: unknown;
  readonly request: number;
  /** True if this entry no longer delivers the message, because the message was lost or delayed. */
  gone: boolean;
}

/** A running timer. */
export interface Alarm extends Entry {
  readonly kind: 'alarm';
  readonly host: Host;
  readonly timer: string;
  /** When the timer fires. If it was reset, this can be later than its time in the queue. */
  due: Time;
  live: boolean;
}

/** The end of a sync that takes time. */
export interface SlowSync extends Entry {
  readonly kind: 'sync';
  readonly host: Host;
  readonly since: Time;
  /** What others can see of these steps waits for the sync. */
  readonly steps: StepResult<unknown, unknown>[];
}

/** Any other entry: a line of the script, the start of a node, or a client's retry. */
export interface Task extends Entry {
  readonly kind: 'task';
  /** False if there is nothing left to do, such as a retry of a request that has been answered. */
  readonly isDue: () => boolean;
  readonly run: () => void;
}

export const task = (run: () => void, isDue = () => true): Task => ({
  at: 0,
  sequence: 0,
  kind: 'task',
  isDue,
  run,
});

/** A program with any types. `createWorld` checks them, and the code inside a world does not need them. */
export type AnyProgram = Program<unknown, unknown, unknown, unknown>;

/** The machine on which a node runs. */
export interface Host {
  readonly id: NodeId;
  readonly program: AnyProgram;
  status: 'up' | 'paused' | 'down';
  starts: number;
  state: unknown;
  readonly disk: DiskState;
  diskFaults: Faults['disk'];
  readonly clock: Clock;
  readonly timers: Map<string, Alarm>;
  readonly random: Random;
  /** The links to all nodes, including this one. */
  readonly links: Map<NodeId, LinkState>;
  /** What came up while the node was paused or waited for its disk. */
  waiting: Waiting[];
  /** The sync that the node waits for. */
  syncing: SlowSync | null;
  /** The point in a future step at which the node crashes. */
  crashPoint: CrashPoint | null;
}

/** One direction of a link. */
export interface LinkState {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly role: Role;
  faults: LinkFaults;
  cut: boolean;
  /** How many messages were sent on this link. */
  sent: number;
  /** The latest arrival time of the messages that keep their order. */
  latest: Time;
  /** Latencies have their own generator, and every message draws one. So the loss of a message does not change the latency of later ones. */
  readonly latencies: Random;
  readonly fates: Random;
  /** What the script orders for single messages that are not yet sent, by their number on the link. */
  readonly orders: Map<number, Order>;
}

export interface Order {
  readonly lose?: true;
  readonly delay?: Time;
  readonly duplicate?: Time;
}
