import type { Lanes, TimeRange } from '../lanes/lanes.ts';
import type { Sequence } from '../sequence/types.ts';
import type { Time } from '../../sim/index.ts';

/**
 * An interactive failure. The reader predicts the outcome, watches the run fail, and drags the fault until this run passes. Other runs with
 * different timing still fail, until the reader applies the fix. The prediction, the fault, the other runs and the fix are all optional.
 */
export interface Demo {
  /** The figure's title: what it shows, in standard terms. */
  readonly title: string;
  /** Which part of the real algorithm the demo leaves out, in one sentence. Shown before the question. */
  readonly simplification?: string;
  /** The situation, in one or two sentences that don't give the result away. Shown under the title. */
  readonly description: string;
  /** The start and end of the time axis, or of the part of a sequence diagram that is played. */
  readonly time: TimeRange;
  /** Formats a time. By default `125 ms`, or `1.5 s` on an axis of several seconds. */
  readonly timeOf?: (at: Time) => string;
  readonly legend?: DemoLegendLabels;
  readonly prediction?: PredictionPrompt;
  readonly choice?: IndistinguishableScenarios;
  readonly fault?: DraggableFault;
  /** What varies in the 100 other runs: "In those runs, the event takes 20 to 100 ms." */
  readonly seedVariation?: string;
  /** The JSON file of the same name, which `npm run maintain -- generate examples` writes. */
  readonly precomputed: PrecomputedDemoData;
  /** Runs the demo. Must be pure: the same input gives the same run. */
  play(input: DemoInput): DemoResult;
}

/** Replaces the legend's general wording with what the marks mean in one demo. */
export interface DemoLegendLabels {
  /** Dashed bands (`isPending`). By default "pending". */
  readonly pending?: string;
  /** A check mark (`isNewlyDurable`). By default "committed". */
  readonly safe?: string;
  /** A gray period (`downtime`). By default "down", or "paused" if the lane says so. */
  readonly off?: string;
  /** Arrows. By default, they aren't in the legend. */
  readonly message?: string;
}

/** Selects one run of a demo. */
export interface DemoInput {
  /** The time to which the reader has dragged the fault. With a `choice`, the index of the chosen action. */
  readonly at: Time;
  /** Whether the fix is applied. */
  readonly isFixed: boolean;
  /** 0 is the run that the demo starts with, and 1 to 100 are the others. It can serve as a seed. */
  readonly seed: number;
}

/** The outcome of one run. Compute its sentences from the run, so that they're true for every input. */
export interface DemoResult {
  /** Whether the failure occurred in this run. */
  readonly isBroken: boolean;
  /** The outcome in at most 70 characters, shown above the figure. */
  readonly headline: string;
  /** Its cause, shown below it. */
  readonly why: string;
  /**
   * Only called for a run that the reader sees. Use a sequence diagram (`buildSequence`) if the point is the order of
   * messages, and lanes if it's how long something took or what each node held.
   */
  readonly draw: () => Lanes | Sequence;
}

/** A prediction. Its answers are listed under the figure. */
export interface PredictionPrompt {
  /** Stored in the learner's progress, so it never changes. */
  readonly id: string;
  readonly question: string;
  /** The run is paused at this time until the reader answers: after the fault, and just before the outcome. */
  readonly at: Time;
  readonly answers: readonly PredictionOption[];
}

export interface PredictionOption {
  /** Stored in the learner's progress, so it never changes. */
  readonly id: string;
  readonly answer: string;
  readonly reason: string;
  readonly isRight?: true;
  /** The name of the lane to highlight while the answer has the pointer or the focus. */
  readonly on?: string;
}

/**
 * Two scenarios that one node can't tell apart, so it takes the same action in both. Without the fix, each
 * action fails in one of them. The run draws both, one above the other (see src/figures/lanes).
 */
export interface IndistinguishableScenarios {
  /** Left out if the demo starts with a prediction. */
  readonly question?: string;
  /** The run is paused at this time until the reader chooses. Up to here, the node's two lanes are identical. */
  readonly at: Time;
  /** The labels of the two actions. */
  readonly actions: readonly [string, string];
}

/** A fault or an action whose time the reader chooses by dragging a handle. */
export interface DraggableFault {
  /** The text on the handle: "n1 crashes". */
  readonly label: string;
  /** The task: "Drag the crash to a time at which Ana keeps her seat." */
  readonly instruction: string;
  /** In lanes, the mark on the lane `on`: a cross for `crash`, a slash for `cut`, and otherwise a dot. */
  readonly sign?: 'request' | 'crash' | 'event' | 'reconnect' | 'cut';
  readonly on?: string;
  /** The handle's initial time. It moves between `from` and `to`, in multiples of `step`. */
  readonly start: Time;
  readonly from: Time;
  readonly to: Time;
  readonly step: Time;
}

/** The contents of a demo's generated JSON file. */
export interface PrecomputedDemoData {
  /** The demo's own code between `BEGIN DISPLAYED CODE` and `END DISPLAYED CODE`; empty if there is none. */
  readonly code: string;
  /** The index of the line that is the fix. */
  readonly fixLine: number;
  /** For each position of the handle, which of the other runs fail without the fix, as bits. With the fix, none does. */
  readonly failingSeeds: Readonly<Record<string, string>>;
}
