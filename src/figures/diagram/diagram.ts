import type { Disk, NodeId, System, Time } from '../../sim/index.ts';
import type { SystemSnapshot } from './system-snapshot.ts';
import type { NodeRole } from '../../sim/trace/description.ts';

/** An architecture diagram whose boxes and messages come from a simulated run. See "Live diagrams" in AUTHORING.md. */
export interface Diagram extends DiagramArchitecture {
  readonly title: string;
  readonly legend?: DiagramLegend;
  /** The first case is the normal one. Each of the others answers one "what if". */
  readonly cases: readonly DiagramCase[];
  /**
   * The captions after the reader's own faults: one sentence for each decision between two consecutive snapshots, with
   * its reason. Wrap changes that need no step of their own in `routine`. Crashes, restarts and the clients' requests are
   * described for you. False and undefined are skipped, so you can write `hasChanged && 'Sentence.'`.
   */
  changes(before: SystemSnapshot, after: SystemSnapshot): readonly (Sentence | false | undefined)[];
  /** The result of a run that the reader has changed, once it has settled. It must be true after any faults. */
  outcome(end: SystemSnapshot): DiagramOutcome;
  /** Offers "Run with my solution". */
  readonly solution?: SolutionSlot;
}

/** A part of a generated caption. It isn't repeated until the reader injects another fault. */
export type Sentence = string | { readonly routine: string };

/** Marks a sentence as routine, which merges it into the next step's caption. */
export const routine = (text: string): Sentence => ({ routine: text });

/** Where the learner's solution to an exercise fits into a diagram. */
export interface SolutionSlot {
  /** An exercise that src/systems/harness/diagrams.ts has a system for. */
  readonly exercise: string;
  /** The IDs of the boxes that run the learner's code. */
  readonly boxes: readonly string[];
  /** The same system with the course's code. Cases with any other system can't run the solution. */
  readonly system: System;
}

/** Everything that is needed to draw a snapshot of a run. */
export interface DiagramArchitecture {
  /** In pixels. See `layoutWidths` for the widths. */
  readonly height: Readonly<Record<DiagramLayout, number>>;
  readonly boxes: readonly DiagramBox[];
  /** A function if the arrows depend on the state, for example on who the leader is. */
  readonly arrows: readonly DiagramArrow[] | ((now: SystemSnapshot) => readonly DiagramArrow[]);
  /** Labeled outlines around boxes that belong together. Leave 22 pixels at the top for the name. */
  readonly groups?: readonly BoxGroup[];
  /** Detours for connections whose straight line would cross a box. */
  readonly routes?: readonly ArrowRoute[];
  /** Declare `message` with the system's own type. Return null to hide a message that the diagram isn't about. */
  label(message: never, link: { readonly from: NodeId; readonly to: NodeId }): DiagramLabel | null;
}

export type DiagramLayout = 'wide' | 'narrow';
export const layoutWidths: Readonly<Record<DiagramLayout, number>> = { wide: 720, narrow: 340 };
export const diagramLayouts: readonly DiagramLayout[] = ['wide', 'narrow'];

export type DiagramPoint = readonly [x: number, y: number];
export type Rect = readonly [x: number, y: number, width: number, height: number];

export interface DiagramBox extends Readonly<Record<DiagramLayout, Rect>> {
  /** The name of the simulated node or client. A store or a part has an ID of its own. */
  readonly id: string;
  /** Unique in the diagram, because captions and buttons use it. */
  readonly name: string;
  /** Drawn in place of the name, for a box whose group already tells it apart. */
  readonly heading?: string;
  /**
   * The reader can crash a service. A store is the disk of the service `of`, drawn as a cylinder; without
   * `of`, it's a database node that never crashes. A part is another component in the process of `of`, and
   * crashes with it.
   */
  readonly kind: 'client' | 'service' | 'store' | 'part';
  readonly of?: NodeId;
  /**
   * What the box shows. Declare `state` with the node's own type; a client gets a `ClientSnapshot`. While a
   * node is down, this is its last state, and its memory sections are emptied for you. A store should read
   * only `disk`. Use `now` to tell whether a value is wrong.
   */
  show?(state: never, disk: Disk, now: SystemSnapshot): BoxContent;
  /**
   * For a store: the label of a pending write, or null to hide it. The scenario's `syncs take` line sets how
   * long a write is pending.
   */
  write?(value: never, key: string): string | DiagramLabel | null;
  /** For a store: the label of what its service reads after a restart, or null if there is nothing to read. */
  read?(disk: Disk): string | null;
  /** For a part: the label of a log entry that its service hands over to be applied, or null to hide it. */
  apply?(command: never, position: number): string | null;
  /** For a part: the box that those entries come from. The default is its service. */
  readonly source?: string;
}

export interface BoxGroup extends Readonly<Record<DiagramLayout, Rect>> {
  readonly name: string;
}

export interface BoxContent {
  /** One line below the name: "Leader, term 2". */
  readonly status?: string;
  /** Whether the status is a wrong value. It's drawn in red, with a ✗. */
  readonly isWrong?: boolean;
  readonly role?: NodeRole;
  /** The name of a timer of the node. While it runs, a ring shows the time left. */
  readonly timer?: string;
  readonly sections?: readonly BoxSection[];
}

/** Data that a box holds, as a single `value`, as `rows`, or as the `cells` of a log. The last section gets the spare height. */
export interface BoxSection {
  readonly storage: 'memory' | 'disk';
  /** "Memory" or "Disk" by default. In a store, none by default. */
  readonly label?: string;
  readonly value?: string;
  /** If they don't all fit, the newest are shown. The same goes for `cells`. */
  readonly rows?: readonly SectionRow[];
  readonly cells?: readonly LogCell[];
  /** In pixels. The default of 42 fits a term and five characters. */
  readonly cellWidth?: number;
}

/** A section on disk with one plain row for each text. */
export const diskSection = (texts: readonly string[], label?: string): BoxSection => ({
  storage: 'disk',
  ...(label && { label }),
  rows: texts.map((text) => ({ text })),
});

export interface SectionRow {
  readonly text: string;
  /** Drawn dashed. `Legend.pending` says what that means. */
  readonly isPending?: boolean;
  /** Drawn in red, with a ✗: a wrong or duplicate value. */
  readonly isWrong?: boolean;
}

/** An entry of a log. Its text has at most five characters. Unless it's pending, it's drawn as committed. */
export interface LogCell extends SectionRow {
  readonly index: number;
  readonly term?: number;
}

/** A connection between two boxes. Messages travel along it in both directions. */
export type DiagramArrow = readonly [from: string, to: string, label?: string];

/** The corners of the line from the first box to the second. */
export interface ArrowRoute extends Partial<Readonly<Record<DiagramLayout, readonly DiagramPoint[]>>> {
  readonly between: readonly [string, string];
}

export interface DiagramLabel {
  readonly text: string;
  /** A reply is drawn dashed, and a read or write of a disk in gray. Omit it for all other messages. */
  readonly kind?: 'reply' | 'disk';
  /** Background traffic such as heartbeats. It's drawn, but never gets a step of its own. */
  readonly isIdle?: boolean;
  /** A generated caption that says why it's sent. Without one, the message is routine and gets no step. */
  readonly reason?: string;
  /** The same for a message that the sender has sent before. The default is `reason`. */
  readonly retryReason?: string;
}

/** What the pending rows or cells, the committed cells and the timer ring mean. Omit what the labels already say. */
export type DiagramLegend = Readonly<Partial<Record<'pending' | 'settled' | 'timer', string>>>;

export interface DiagramCase {
  /** The label of its button: "Leader crashes". */
  readonly name: string;
  readonly system: System;
  /**
   * The lines of a scenario. The latency is 10 ms unless they change it. Drop or delay a message at a time when it's in
   * flight, so that the line can be canceled if the reader takes over earlier.
   */
  readonly script: readonly string[];
  /** The last one shows the settled result: no message is in flight, and no box changes afterward. */
  readonly steps: readonly AuthoredStep[];
  readonly goal?: DiagramGoal;
  /** Replaces parts of the diagram, for a case that removes or adds a component. */
  readonly architecture?: Partial<DiagramArchitecture>;
}

/** A step of a case as its author wrote it: a time and a caption. */
export interface AuthoredStep {
  readonly at: Time;
  /** Can contain `code` and **bold** text. */
  readonly caption: string;
  /**
   * What the frame must show for the caption to be true; a test checks it. A key is a box, or a link such as
   * `n1>n2`. A value is the exact text of a status, value, row, cell (`2 x=1`) or message, including any `
   * (pending)` or ` (lost)` suffix. A value that starts with `not ` must be absent.
   */
  readonly shows: Readonly<Record<string, string | readonly string[]>>;
  /** Lets a case's last step skip messages that the normal case has already shown. */
  readonly isSummary?: boolean;
  /** A question that the next step answers. */
  readonly predict?: DiagramPrediction;
}

export interface DiagramPrediction {
  readonly question: string;
  readonly options: readonly string[];
  /** The index of the correct option. */
  readonly answer: number;
}

/** Something for the reader to achieve by crashing services and dropping messages. */
export interface DiagramGoal {
  readonly text: string;
  /** Shown after an attempt that fails. */
  readonly hint: string;
  isMet(end: SystemSnapshot): boolean;
  /** One way to do it, for the test: the index of a step, and the IDs of actions such as `crash n1` or `drop n1>n2`. */
  readonly solution: readonly [step: number, ...actions: string[]];
}

export interface DiagramOutcome {
  readonly text: string;
  /** `stalled` means that nothing is wrong with the data, but the system can't make progress. */
  readonly kind: 'ok' | 'stalled' | 'failed';
}

export const architectureOf = (diagram: Diagram, { architecture }: DiagramCase): DiagramArchitecture => ({
  ...diagram,
  ...architecture,
});
