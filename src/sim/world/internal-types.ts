import type { QueueEntry, EventQueue } from '../event-queue.ts';
import type { NodeId, Program, StepResult } from '../program.ts';
import type { Time } from '../time.ts';
import type { MessageRole, TraceEvent } from '../trace/trace.ts';
import type { NodeClock } from './clock.ts';
import type { SimulatedDisk } from './disk.ts';
import type { Faults, LinkFaults } from '../faults.ts';
import type { CrashPoint } from '../intervention.ts';
import type { Random } from '../random.ts';

/** The data that all parts of a world share. */
export interface SharedWorldState {
  now: Time;
  readonly seed: number;
  readonly queue: EventQueue<ScheduledEvent>;
  /** Null for a run without a trace. */
  readonly recorder: TraceEventSink | null;
}

export interface TraceEventSink {
  push(event: TraceEvent): void;
}

/** An entry of the event queue. */
export type ScheduledEvent = ScheduledMessage | ScheduledTimer | ScheduledSyncCompletion | ScheduledTask;

/** A message in flight. */
export interface ScheduledMessage extends QueueEntry {
  readonly kind: 'message';
  readonly link: LinkState;
  readonly id: number;
  readonly nth: number;
  readonly message: unknown;
  readonly request: number;
  /** True if this entry no longer delivers the message, because the message was lost or delayed. */
  isDropped: boolean;
}

/** A running timer. */
export interface ScheduledTimer extends QueueEntry {
  readonly kind: 'timer';
  readonly host: Host;
  readonly timer: string;
  /** When the timer fires. If it was reset, this can be later than its time in the queue. */
  due: Time;
  isActive: boolean;
}

/** The end of a sync that takes time. */
export interface ScheduledSyncCompletion extends QueueEntry {
  readonly kind: 'sync';
  readonly host: Host;
  readonly since: Time;
  /** The steps whose new state and visible effects are held back until the sync completes. */
  readonly steps: StepResult<unknown, unknown>[];
}

/** Any other entry: a line of the script, the start of a node, or a client's retry. */
export interface ScheduledTask extends QueueEntry {
  readonly kind: 'task';
  /** False if there is nothing left to do, such as a retry of a request that has been answered. */
  readonly isDue: () => boolean;
  readonly run: () => void;
}

export const createScheduledTask = (run: () => void, isDue = () => true): ScheduledTask => ({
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
  readonly disk: SimulatedDisk;
  diskFaults: Faults['disk'];
  readonly clock: NodeClock;
  readonly timers: Map<string, ScheduledTimer>;
  readonly random: Random;
  /** The links to all nodes, including this one. */
  readonly links: Map<NodeId, LinkState>;
  /** The events that were deferred while the node was paused or syncing. */
  waiting: ScheduledEvent[];
  /** The sync that the node waits for. */
  syncing: ScheduledSyncCompletion | null;
  /** The point in a future step at which the node crashes. */
  crashPoint: CrashPoint | null;
}

/** One direction of a link. */
export interface LinkState {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly role: MessageRole;
  faults: LinkFaults;
  cut: boolean;
  /** How many messages were sent on this link. */
  sent: number;
  /** Every message so far, with `retainsMessages`. */
  readonly retained: ScheduledMessage[];
  /** The latest arrival time of the messages that keep their order. */
  latest: Time;
  /**
   * Latencies have their own generator, which every message uses once, so losing a message doesn't change
   * later latencies. `faultRandom` decides loss, duplication and reordering.
   */
  readonly latencies: Random;
  readonly faultRandom: Random;
  /** Scripted faults for messages that haven't been sent yet, by their number on the link. */
  readonly scriptedFaults: Map<number, MessageFault>;
}

export interface MessageFault {
  readonly lose?: true;
  readonly delay?: Time;
  readonly duplicate?: Time;
}
