import { formatValueCompactly } from '../../lib/text/describe-value.ts';
import type { Subject } from '../../lib/text/subject.ts';
import type { Disk, NodeId } from '../program.ts';
import type { Time } from '../time.ts';
import type { Trace, TraceEvent } from './trace.ts';

/**
 * How diagrams show the runs of a system. A message that it doesn't describe is labeled with its literal value, and so
 * is one for which it throws, as it can for data from a learner's code.
 */
export interface SystemDescription<State = unknown, Message = unknown, Command = unknown, Reply = unknown> {
  /** Explains the diagram's notation, in a sentence or two. */
  readonly legend?: string;
  /** Names as they appear within a sentence: `{ log: 'Kafka', consumer: 'the consumer' }`. */
  readonly names?: Readonly<Record<NodeId, string>>;
  /** Set if it interprets nothing, and so marks no wrong values. Its failing runs are offered without one. */
  readonly isLiteral?: boolean;
  /** Gives the scenario's clients no columns, if a node sends their requests for them. */
  readonly hidesClients?: boolean;
  /** Labels a message between nodes. */
  message?(message: Message): MessageLabel | undefined;
  /** Labels a client's request. */
  request?(command: Command): string;
  /** Labels a response. A long run leaves out the `routine` ones, such as redirects, and the retries that get them. */
  response?(reply: Reply): MessageLabel | undefined;
  /**
   * The one or two values of a node that matter. Every change in them gets a row.
   *
   * @param disk the last value that the node wrote under each key
   */
  state?(state: State, node: NodeId, disk: Disk): VisibleState;
  /**
   * Says what a node did in a step. Give a reason only if the step confirms it, because the node can have any bug.
   * The diagram itself describes faults, and the requests and responses of clients.
   *
   * @param subject the subject of the sentences, which is plural if several nodes did the same
   */
  caption?(step: ObservedStep<State, Message>, subject: Subject, nameOf: (node: NodeId) => string): Caption;
  /** Whether a step that changes nothing visible gets a row. By default, it does if it has a caption. */
  isRelevant?(step: ObservedStep<State, Message>): boolean;
  /** The times between which a run makes no progress, if it stalls. Its diagram has one row for them. */
  repetitions?(trace: Trace): readonly [from: Time, until: Time] | undefined;
}

export interface MessageLabel {
  /** The text on its arrow. */
  readonly text: string;
  /** Whether it answers another message, and so is drawn dashed. */
  readonly isReply?: boolean;
  /**
   * By default, a message is drawn if it has an effect, or if it's the first of its kind that a link loses. The loss
   * of a `routine` one, such as a heartbeat, isn't drawn.
   */
  readonly visibility?: 'always' | 'routine' | 'never' | undefined;
}

export type NodeRole = 'leader' | 'follower' | 'candidate';

/** What a diagram shows of a node's state. */
export interface VisibleState {
  readonly role?: NodeRole | undefined;
  /** Replaces the role's word: `Pre-vote`, `Passive`. */
  readonly roleName?: string | undefined;
  readonly term?: number | undefined;
  /** A log. */
  readonly cells?: readonly VisibleCell[] | undefined;
  /** The cells up to this index are in a snapshot, so they don't count as deleted. */
  readonly snapshotIndex?: number | undefined;
  /** Anything else, in a few words: `Ana: €70`. */
  readonly text?: string | undefined;
}

export interface VisibleCell {
  readonly label: string;
  readonly isCommitted?: boolean | undefined;
  /** Its position in a log and its term, which tell it from a cell with the same label. */
  readonly index?: number;
  readonly term?: number;
}

/** One input of a node, and what the node did with it. */
export interface ObservedStep<State = unknown, Message = unknown> {
  readonly node: NodeId;
  readonly at: Time;
  readonly input:
    | { readonly kind: 'timer'; readonly timer: string }
    /** `from` has several names if equal messages are explained together. */
    | { readonly kind: 'message'; readonly from: readonly NodeId[]; readonly message: Message }
    | { readonly kind: 'request'; readonly from: NodeId; readonly request: number; readonly command: unknown }
    | { readonly kind: 'start'; readonly disk: Disk }
    | { readonly kind: 'synced' };
  /** At a restart, the state before the crash. At the first start, the same as `after`. */
  readonly before: State;
  readonly after: State;
  /** The effects that it executed, which aren't all of them if it crashed during the step. */
  readonly effects: readonly TraceEvent[];
  /** The messages that it sent to other nodes. */
  readonly sent: readonly Message[];
  /** The state of every node after the step. For one that is down, its last state. */
  readonly states: Readonly<Record<NodeId, State>>;
  /** The same node's previous step, even if it has crashed since. */
  readonly previous: ObservedStep<State, Message> | undefined;
}

/** A sentence that reports a broken rule, and the value that the diagram marks with ✗. */
export interface WrongValue {
  readonly value: string;
  readonly explanation: string;
}

/** Whole sentences. Empty ones are left out. */
export type Caption = string | WrongValue | false | undefined | readonly Caption[];

export const wrong = (value: string, explanation: string): WrongValue => ({ value, explanation });

export const sentencesOf = (caption: Caption): readonly (string | WrongValue)[] =>
  Array.isArray(caption) ? caption.flatMap(sentencesOf) : caption ? [caption as string | WrongValue] : [];

export const captionText = (caption: Caption): string =>
  sentencesOf(caption)
    .map((each) => (typeof each === 'string' ? each : each.explanation))
    .join(' ');

/** A node's steps before this one, latest first, for as long as they pass the test. */
export function earlierSteps<State, Message>(
  step: ObservedStep<State, Message>,
  test: (earlier: ObservedStep<State, Message>) => boolean = () => true,
): readonly ObservedStep<State, Message>[] {
  const steps = [];
  for (let each = step.previous; each && test(each); each = each.previous) steps.push(each);
  return steps;
}

/** A step's effects of one kind. */
export const effectsOf = <Kind extends TraceEvent['kind']>(
  { effects }: Pick<ObservedStep, 'effects'>,
  kind: Kind,
): readonly Extract<TraceEvent, { kind: Kind }>[] =>
  effects.filter((effect): effect is Extract<TraceEvent, { kind: Kind }> => effect.kind === kind);

/** A value as its author wrote it, cut to fit on an arrow. */
export const literalLabel = (value: unknown): string => formatValueCompactly(value, 60);

/** For a system that a learner designed: every message and note, with no interpretation. */
export const literalDescription: SystemDescription = {
  isLiteral: true,
  caption: (step, { name }) => effectsOf(step, 'note').map(({ text }) => `${name} notes “${text}”.`),
};
