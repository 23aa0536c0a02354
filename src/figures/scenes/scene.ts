/**
 * A small interactive sequence diagram. The reader drags a handle or selects an option to cause a failure,
 * and `play` computes the diagram for the current values. Unlike a demo, a scene doesn't run the simulator.
 */
export interface Scene<Name extends string = string> {
  /** The situation, in at most three sentences. */
  readonly description: string;
  /** The reader's task: "Drag the crash to a time at which Ben wins." */
  readonly goal: string;
  readonly handles: Readonly<Record<Name, SceneHandle>>;
  /** Must be pure. @param at the value of each handle: a time, or the index of the selected option */
  play(at: Readonly<Record<Name, number>>): SceneDiagram;
}

export type SceneHandle = TimeHandle | OptionHandle;

/** A time that the reader sets by dragging a handle along an actor's lifeline. */
export interface TimeHandle {
  /** The slider's accessible name: "+100 reaches replica 1". */
  readonly label: string;
  /**
   * The icon on the handle: scissors, a cross, a moon, a power switch, an envelope, an hourglass or a clock.
   */
  readonly sign: 'cut' | 'crash' | 'wake' | 'start' | 'message' | 'wait' | 'time';
  readonly on: string;
  readonly start: number;
  readonly from: number;
  readonly to: number;
}

/** A set of options, shown as buttons. `start` is the index of the initial one. */
export interface OptionHandle {
  /** The label of the button group: "Replicas apply commands". */
  readonly label: string;
  readonly start: number;
  readonly options: readonly string[];
}

/** The sequence diagram and the outcome for one set of handle values. Time runs downward. */
export interface SceneDiagram {
  readonly actors: readonly SceneActor[];
  /** The times at the top and at the bottom. */
  readonly time: readonly [from: number, to: number];
  readonly arrows?: readonly SceneArrow[];
  readonly marks?: readonly SceneEvent[];
  /** The outcome in a few words. `sentence` gives its cause. */
  readonly headline: string;
  readonly sentence: string;
  /** Whether the reader has achieved the goal. */
  readonly isReached: boolean;
}

type SceneRole = 'leader' | 'follower' | 'candidate';

export interface SceneActor {
  readonly name: string;
  /** Its role at the start. The name or the note must say it in words. */
  readonly role?: SceneRole;
  /** Shown under the name: "leader". */
  readonly note?: string;
  /** The actor's final value, shown in large type, above its `unit`: "€20", "in total". */
  readonly result?: string;
  readonly unit?: string;
  readonly is?: 'good' | 'wrong';
  /** The intervals during which it's down, partitioned or paused. */
  readonly off?: readonly (readonly [from: number, to: number])[];
}

export interface SceneArrow {
  readonly from: string;
  readonly to: string;
  readonly at: readonly [sent: number, arrives: number];
  readonly text: string;
  /** A reply is dashed. */
  readonly isReply?: boolean;
  readonly isLost?: boolean;
}

/** A labeled event on an actor's lifeline. */
export interface SceneEvent {
  readonly on: string;
  readonly at: number;
  readonly text: string;
  /** The role that the actor takes here. */
  readonly role?: SceneRole;
  readonly is?: 'good' | 'wrong' | 'crash';
}

/** Returns its argument, so that TypeScript infers the names of the handles. */
export const defineScene = <Name extends string>(scene: Scene<Name>): Scene<Name> => scene;

/** The initial value of each handle. */
export const initialHandleValues = <Name extends string>({ handles }: Scene<Name>): Record<Name, number> =>
  Object.fromEntries(
    Object.entries<SceneHandle>(handles).map(([name, { start }]) => [name, start]),
  ) as Record<Name, number>;
