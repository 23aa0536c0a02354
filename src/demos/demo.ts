import type { Lanes, Span } from '../figures/lanes/lanes.ts';
import type { Time } from '../sim/index.ts';

/**
 * An interactive failure. The reader predicts the outcome, watches the run fail, and drags the fault until this run passes. Other runs with
 * different timing still fail, until the reader applies the fix. The prediction, the fault, the other runs and the fix are all optional.
 */
export interface Demo {
  /** The figure's title: what it shows, in standard terms. */
  readonly title?: string;
  /** Which part of the real algorithm the demo leaves out, in one sentence. Shown before the question. */
  readonly removed?: string;
  /** The situation, in one or two sentences that don't give the result away. Shown under the title. */
  readonly story: string;
  /** The start and end of the time axis. */
  readonly time: Span;
  /** Formats a time. By default `125 ms`, or `1.5 s` on an axis of several seconds. */
  readonly timeOf?: (at: Time) => string;
  readonly legend?: Legend;
  readonly bet?: PredictionPrompt;
  readonly fork?: Fork;
  readonly move?: DraggableFault;
  /** What varies in the 100 other runs: "In those runs, the event takes 20 to 100 ms." */
  readonly nights?: string;
  /** The JSON file of the same name, which `npm run maintain -- examples` writes. */
  readonly made: Precomputed;
  /** Pure: the same setting gives the same run. */
  play(setting: DemoInput): DemoResult;
}

/** Replaces the legend's general wording with what the marks mean in one demo. */
export interface Legend {
  /** Pale, dashed bands (`isUnsure`). By default "pending". */
  readonly pending?: string;
  /** A check mark (`isSafeNow`). By default "committed". */
  readonly safe?: string;
  /** A dotted outline (`off`). By default "down", or "paused" if the lane says so. */
  readonly off?: string;
  /** Arrows. By default "message". */
  readonly message?: string;
}

export interface DemoInput {
  /** The time to which the reader has dragged the fault. In a fork, the index of the chosen action. */
  readonly at: Time;
  /** Whether the fix is applied. */
  readonly hasLine: boolean;
  /** 0 is the run that the demo starts with, and 1 to 100 are the others. It can serve as a seed. */
  readonly night: number;
}

/** Compute its sentences from the run, so that they're true for every setting. */
export interface DemoResult {
  readonly isBroken: boolean;
  /** The outcome in at most 70 characters, shown above the lanes. */
  readonly headline: string;
  /** Its cause, shown below them. */
  readonly why: string;
  /** Only called for a run that the reader sees. */
  readonly draw: () => Lanes;
}

/** A prediction. Its answers are listed under the figure. */
export interface PredictionPrompt {
  /** Stored in the learner's progress, so it never changes. */
  readonly id: string;
  readonly question: string;
  /** The run is paused at this time until the reader answers. */
  readonly at: Time;
  readonly answers: readonly Answer[];
}

export interface Answer {
  /** Stored in the learner's progress, so it never changes. See `answerId`. */
  readonly id: string;
  readonly answer: string;
  readonly reason: string;
  readonly isRight?: true;
  /** The name of the lane to highlight while the answer has the pointer or the focus. */
  readonly on?: string;
}

/**
 * Two scenarios that one node can't tell apart, so it takes the same action in both. Without the fix, each action fails in one of them. A run
 * draws them with `beside` (figures/lanes).
 */
export interface Fork {
  /** Left out if the demo starts with a prediction. */
  readonly question?: string;
  /** The run is paused at this time until the reader chooses. Up to here, the node's two lanes are identical. */
  readonly at: Time;
  /** The labels of the two actions. */
  readonly deeds: readonly [string, string];
}

/** A fault or an action whose time the reader chooses by dragging a handle. */
export interface DraggableFault {
  /** The text on the handle: "n1 crashes". */
  readonly label: string;
  /** The task: "Drag the crash to a time at which Ana keeps her seat." */
  readonly drag: string;
  /** The mark on the lane: a cross for `crash`, a slash for `cut`, and otherwise a dot. */
  readonly sign: 'ask' | 'crash' | 'go on' | 'plug in' | 'cut';
  /** The name of a lane. */
  readonly on: string;
  readonly start: Time;
  readonly from: Time;
  readonly to: Time;
  readonly step: Time;
}

export interface Precomputed {
  /** The demo's own code between `BEGIN LINE` and `END LINE`; empty if there is none. */
  readonly code: string;
  /** The index of the line that is the fix. */
  readonly line: number;
  /** For each position of the handle, which of the other runs fail without the fix, as bits. With the fix, none does. */
  readonly nights: Readonly<Record<string, string>>;
}
