/**
 * Ben's withdrawal has sequence number 2, and the network loses it. Until the
 * replica requests it again, no later command can be applied. Write the class
 * that decides what to request. Each method returns those numbers, in any order.
 *
 * ```text
 * onMessage(1)   → []
 * onMessage(3)   → [2]
 * onHeartbeat(4) → [4]     the last message was lost too
 * onMessage(4)   → []
 * onTimer()      → [2]     2 still hasn't arrived
 * ```
 *
 * - Request a missing message as soon as you know that it exists. Sequence
 *   numbers start at 1. Messages and heartbeats can arrive late, or twice.
 * - Repeat a request only when the timer fires. Otherwise, a busy replica would
 *   flood the sequencer.
 * - When the timer fires, request everything that's still missing. Requests and
 *   retransmissions can be lost too, any number of times.
 * - Never request a message that has arrived.
 */
// Lesson: docs/02-total-ordering/02-atomic-broadcast-with-a-sequencer/index.mdx
import { unfinished } from '#course/unfinished';

export class GapDetector {
  // What this replica has to remember:

  /** The message with this sequence number has arrived. */
  onMessage(sequence: number): number[] {
    unfinished('request the messages that this one shows to be missing');
  }

  /** The sequencer had assigned the numbers up to `latest`, inclusive. */
  onHeartbeat(latest: number): number[] {
    unfinished('request the messages that the heartbeat shows to be missing');
  }

  /** The retry timer has fired. */
  onTimer(): number[] {
    unfinished('request everything that is still missing');
  }
}
