import type { NodeId } from '../sim/index.ts';
import type { ModelAction, Packet, ModelSpec, GlobalState } from '../sim/model-check/global-state.ts';

/** A world in which the reader is the network, and tries to break a promise. */
export interface Puzzle<States = Readonly<Record<NodeId, unknown>>, Message = unknown> {
  /** What to do, as a sentence: “Make the bank pay twice.” */
  readonly goal: string;
  /** Two sentences: what happens, and who the reader is. */
  readonly story: string;
  /** The nodes that the reader sees, from left to right: two or three. */
  readonly seats: readonly (keyof States & NodeId)[];
  /** Each begins where the one before has ended: with a new rule, a new power, or both. */
  readonly rounds: readonly [Round<States, Message>, ...Round<States, Message>[]];
  face(node: keyof States & NodeId, at: GlobalState<States, Message>): Face;
  /** What is written on a message, in a few words. */
  card(packet: Packet<Message>): Card;
  /** What a move did, in a sentence. */
  tell(
    before: GlobalState<States, Message>,
    move: ModelAction<Message>,
    after: GlobalState<States, Message>,
  ): string;
  /** What the reader has achieved if nothing is broken and nothing is under way. */
  ending(at: GlobalState<States, Message>): string;
}

export interface Round<States, Message> {
  readonly rules: ModelSpec<States, Message>;
  /** The rule that the programs follow now, in a sentence. */
  readonly rule?: string;
  /** What is new for the reader. */
  readonly power?: string;
  /** What the reader has won by breaking this. Absent if the rule holds. */
  readonly won?: (broken: string) => Won;
  /** Why nobody can win, beyond the bounds that were tried, and the same round without the rule. */
  readonly proof?: {
    /** “The bank pays twice in”: a number follows. */
    readonly claim: string;
    readonly why: string;
    /** “with three tries and two copies” */
    readonly within: string;
    readonly without?: ModelSpec<States, Message>;
  };
  /** What leads to the next round: “Give the bank a rule”. */
  readonly next?: string;
}

export interface Won {
  /** What has happened, with the worst of it between asterisks: “The bank has *paid twice.*” */
  readonly headline: string;
  readonly why: string;
}

/** What the reader sees of a node. */
export interface Face {
  readonly name: string;
  /** What it holds, in large letters. */
  readonly stamps: readonly Stamp[];
  readonly notes?: readonly Note[];
}
export interface Stamp {
  readonly text: string;
  /** Small, below it: “no. 7”. */
  readonly note?: string;
  /** `empty` and `wanted` are places for something that has not happened, and the reader wants the latter to happen. */
  readonly is?: 'good' | 'wrong' | 'empty' | 'wanted';
}
export interface Note {
  readonly text: string;
  /** Where a node remembers it, or that it is wrong. */
  readonly is?: 'memory' | 'disk' | 'wrong';
}

export interface Card {
  readonly text: string;
  readonly note?: string;
  /** Messages about the same thing have the same colour, from 1. */
  readonly hue?: number;
}
