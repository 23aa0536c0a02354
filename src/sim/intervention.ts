import type { ClockFaults, DiskFaults, LinkFaults } from './faults.ts';
import type { Effect, NodeId } from './program.ts';
import type { Time } from './time.ts';

/**
 * A change made to a world from outside: by a line of a scenario, by a seed, or by a reader's click. One that has nothing to do, such as a
 * restart of a running node, has no effect. So a script remains valid when any of its lines is deleted.
 */
export type Intervention<Command = unknown> =
  /** The link delivers no more messages: neither new ones nor those in flight. */
  | (Link & { readonly kind: 'cut' })
  | (Link & { readonly kind: 'heal' })
  /** Cuts every link between two groups. Nodes and clients that are in no group can still reach all others. */
  | { readonly kind: 'partition'; readonly groups: readonly (readonly NodeId[])[] }
  | { readonly kind: 'heal-all' }
  /** The node loses its memory. `DiskFaults` says what happens to writes that were not synced. */
  | { readonly kind: 'crash'; readonly node: NodeId; readonly point?: CrashPoint }
  /** The node shuts down cleanly: it loses its memory, and its disk keeps every write. */
  | { readonly kind: 'stop'; readonly node: NodeId }
  | { readonly kind: 'restart'; readonly node: NodeId }
  /** The node stops without noticing it. Messages and timers wait until it resumes. */
  | { readonly kind: 'pause'; readonly node: NodeId }
  | { readonly kind: 'resume'; readonly node: NodeId }
  /** A timer fires now, whether it is running or not. */
  | { readonly kind: 'fire'; readonly node: NodeId; readonly timer: string }
  | { readonly kind: 'request'; readonly client: NodeId; readonly to: NodeId; readonly command: Command }
  | { readonly kind: 'network'; readonly link?: Link; readonly faults: Partial<LinkFaults> }
  | { readonly kind: 'disk'; readonly node?: NodeId; readonly faults: Partial<DiskFaults> }
  | { readonly kind: 'clock'; readonly node: NodeId; readonly faults: Partial<ClockFaults> }
  /** Affects one message, in flight or not yet sent. The first message of a link has number 1. */
  | (MessageRef & { readonly kind: 'lose' })
  | (MessageRef & { readonly kind: 'duplicate'; readonly after: Time })
  | (MessageRef & { readonly kind: 'delay'; readonly by: Time })
  | RandomFaults;

/** Random faults, generated from the seed. They begin now, and all of them have ended by `until`. */
export interface RandomFaults {
  readonly kind: 'random-faults';
  readonly of: 'crashes' | 'pauses' | 'cuts' | 'partitions';
  /** The mean time from the start of one fault to the start of the next. */
  readonly every: Time;
  /** How long one fault lasts. */
  readonly duration: readonly [from: Time, to: Time];
  readonly until: Time;
}

export interface Link {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly directions: 'one' | 'both';
}

export interface MessageRef {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly nth: number;
}

/**
 * Where within a step a node crashes. It crashes in its next step that reaches this point. Without a point,
 * it crashes between two steps.
 *
 * With `after: 2`, only the first two effects are executed. With `before: 'send'`, the node crashes before
 * its first `send`, or with `nth: 2`, before the second of one step.
 */
export type CrashPoint =
  | { readonly after: number | EffectKind }
  | { readonly before: EffectKind; readonly nth?: number };

export type EffectKind = Effect<never>['kind'];

export const effectKinds: readonly EffectKind[] = [
  'send',
  'persist',
  'append',
  'sync',
  'apply',
  'setTimer',
  'cancelTimer',
  'reply',
  'note',
];

/** An intervention, and when it happens. */
export interface ScriptLine<Command = unknown> {
  /**
   * The intervention happens before all other events at this time. At time 0, one that needs a running node,
   * such as a client request, happens right after the nodes start, and any other right before.
   */
  readonly at: Time;
  /**
   * For an intervention made by hand: how many events had happened before it. The time is not enough, because several events can happen at
   * the same time.
   */
  readonly event?: number;
  readonly intervention: Intervention<Command>;
  /** A caption for the run from this point on: the comment above the line in the scenario. */
  readonly caption?: string;
}

export type Script<Command = unknown> = readonly ScriptLine<Command>[];
