import type { NodeId } from '../../sim/index.ts';
import type { ModelAction, Packet, ModelSpec, GlobalState } from '../../sim/model-check/global-state.ts';

/** A small model in which the reader controls the network, and tries to violate an invariant. */
export interface Puzzle<States = Readonly<Record<NodeId, unknown>>, Message = unknown> {
  /** What to do, as a sentence: “Make the bank pay twice.” */
  readonly goal: string;
  /** Two sentences: what happens, and who the reader is. */
  readonly intro: string;
  /** The nodes that the reader sees, from left to right: two or three. */
  readonly visibleNodes: readonly (keyof States & NodeId)[];
  /** Each round adds a rule, a fault that the reader can cause, or both. */
  readonly rounds: readonly [PuzzleRound<States, Message>, ...PuzzleRound<States, Message>[]];
  /** How a node is displayed in this state. */
  displayNode(node: keyof States & NodeId, at: GlobalState<States, Message>): NodeDisplay;
  /** A message's short label. */
  labelPacket(packet: Packet<Message>): PacketLabel;
  /** Describes a move's outcome in a sentence. */
  describeMove(
    before: GlobalState<States, Message>,
    move: ModelAction<Message>,
    after: GlobalState<States, Message>,
  ): string;
  /** The text for a game that ends without a violation. */
  ending(at: GlobalState<States, Message>): string;
}

export interface PuzzleRound<States, Message> {
  readonly rules: ModelSpec<States, Message>;
  /** The rule that the programs follow now, in a sentence. */
  readonly rule?: string;
  /** Describes the faults that are new in this round. */
  readonly power?: string;
  /** The text for a violation. Absent if the invariant holds. */
  readonly won?: (broken: string) => WinMessage;
  /**
   * For a round that can't be won: why that's true beyond the checked bounds, and the same model without the
   * rule.
   */
  readonly proof?: {
    /** “The bank pays twice in”: a number follows. */
    readonly claim: string;
    readonly why: string;
    /** “with three tries and two copies” */
    readonly within: string;
    readonly without?: ModelSpec<States, Message>;
  };
  /** The label of the button to the next round. */
  readonly next?: string;
}

export interface WinMessage {
  /** The outcome, with emphasis between asterisks: “The bank has *paid twice.*” */
  readonly headline: string;
  readonly why: string;
}

/** What the reader sees of a node. */
export interface NodeDisplay {
  readonly name: string;
  /** Its role now. `value` must say it in words. */
  readonly role?: 'leader' | 'follower' | 'candidate';
  /** Its main value now, in large type: “€50”. Never a goal that the reader hasn't reached. */
  readonly value: string;
  /** A caption below the value: “paid to Ben”. */
  readonly unit?: string;
  /** Whether the value is a good or a bad outcome. */
  readonly is?: 'good' | 'wrong';
  readonly notes?: readonly string[];
}

export interface PacketLabel {
  readonly text: string;
  readonly note?: string;
}
