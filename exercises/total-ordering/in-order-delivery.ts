/**
 * Ana deposits €100, and Ben withdraws €80. The sequencer numbers them 1 and 2,
 * but one replica receives 2 first. If it applies that now, it turns Ben down
 * while the others pay him. Write the buffer between the network and a replica.
 *
 * ```text
 * receive(#2 withdraw 80) → []
 * receive(#1 deposit 100) → [#1 deposit 100, #2 withdraw 80]
 * receive(#2 withdraw 80) → []
 * ```
 *
 * - Deliver messages in sequence order. Start at 1, and never skip a number.
 * - Deliver each message as soon as you can. That's when it has arrived, and so
 *   have all earlier ones. Don't count on receiving it a second time.
 * - Deliver each message only once. The network can repeat one at any time.
 */
// Lesson: docs/02-total-ordering/02-atomic-broadcast-with-a-sequencer/index.mdx
import { unfinished } from '#course/unfinished';

export interface Message {
  sequence: number;
  command: string; // two messages can have the same command
}

export class HoldBackBuffer {
  // What this replica has to remember:

  /** Returns the messages that the replica can apply now, in order. */
  receive(message: Message): Message[] {
    unfinished('return the messages that can be delivered now');
  }
}
