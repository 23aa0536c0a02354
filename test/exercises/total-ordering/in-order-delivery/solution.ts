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

export interface Message {
  sequence: number;
  command: string; // two messages can have the same command
}

export class HoldBackBuffer {
  // What this replica has to remember:
  // BEGIN SOLUTION: add the fields
  // GIVEN
  private nextSequence = 1;
  private buffer = new Map<number, Message>();
  // END SOLUTION

  /** Returns the messages that the replica can apply now, in order. */
  receive(message: Message): Message[] {
    // BEGIN SOLUTION: return the messages that can be delivered now
    if (message.sequence < this.nextSequence) return [];
    // A duplicate of a buffered message replaces it.
    this.buffer.set(message.sequence, message);

    // Something else has to request a lost message. Until it arrives, nothing
    // is delivered, and the buffer grows without limit.
    const deliverable: Message[] = [];
    while (true) {
      const next = this.buffer.get(this.nextSequence);
      if (next === undefined) break;
      deliverable.push(next);
      this.buffer.delete(this.nextSequence);
      this.nextSequence++;
    }
    return deliverable;
    // END SOLUTION
  }
}
