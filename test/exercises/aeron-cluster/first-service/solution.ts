/**
 * Ben bids €50 for a painting, Ana bids €90, and the leader crashes. Write the
 * service that still knows that Ana is winning. All three members run it.
 *
 * ```text
 * request  { correlationId: 3, bidderId: 2 (Ben), price: 60 }
 * response { correlationId: 3, bidderId: 1 (Ana), price: 90 }
 * ```
 *
 * - Respond to every bid with the one that's now winning. That's the highest
 *   so far, or the earlier of two equal ones. Echo the correlation ID.
 * - Bidding closes at `CLOSING_TIME`. A bid that the leader logs at that time
 *   or later can't win. If no bid has won, respond with bidder 0 and price 0.
 * - Crashes don't change the winner. A follower can take over at any time, and
 *   a member that restarts replays the whole log into a new service.
 *
 * Send with `session.offer(this.response, 0, MESSAGE_LENGTH)`, and ignore its
 * result for now.
 */
import {
  ExpandableArrayBuffer,
  type ClientSession,
  type ClusteredService,
  type DirectBuffer,
  type Role,
} from '#course/aeron';

export const CLOSING_TIME = 3_000; // in milliseconds

// Requests and responses are three longs: use `getLong` and `putLong`.
const CORRELATION_ID_OFFSET = 0;
const BIDDER_ID_OFFSET = 8;
const PRICE_OFFSET = 16;
const MESSAGE_LENGTH = 24;

export class AuctionService implements ClusteredService {
  // A byte buffer that grows as needed. Write each response into it.
  private response = new ExpandableArrayBuffer();
  // The state of the auction:
  // BEGIN SOLUTION: add the state
  // GIVEN
  private winnerId = 0;
  private winningPrice = 0;
  // END SOLUTION

  /** Called for each committed request, in log order. */
  onSessionMessage(
    session: ClientSession,
    timestamp: number, // when the leader logged the request
    buffer: DirectBuffer,
    offset: number, // where in the buffer the request starts
  ): void {
    // BEGIN SOLUTION: read the bid, update the winner, and respond
    const correlationId = buffer.getLong(offset + CORRELATION_ID_OFFSET);
    const bidderId = buffer.getLong(offset + BIDDER_ID_OFFSET);
    const price = buffer.getLong(offset + PRICE_OFFSET);

    // Only the log decides: not this member's role, and not its clock.
    if (timestamp < CLOSING_TIME && price > this.winningPrice) {
      this.winnerId = bidderId;
      this.winningPrice = price;
    }

    // Followers run this too. Aeron discards what they offer.
    this.response.putLong(CORRELATION_ID_OFFSET, correlationId);
    this.response.putLong(BIDDER_ID_OFFSET, this.winnerId);
    this.response.putLong(PRICE_OFFSET, this.winningPrice);
    // A real service checks the result, or back-pressure drops the response. It
    // also saves the winner in snapshots, or a restart from one forgets it.
    session.offer(this.response, 0, MESSAGE_LENGTH);
    // END SOLUTION
  }

  // Aeron requires these too. Nobody takes a snapshot in this exercise.
  onStart(): void {}
  onRoleChange(_newRole: Role): void {}
  onSessionOpen(): void {}
  onSessionClose(): void {}
  onTimerEvent(): void {}
  onTakeSnapshot(): void {}
  onTerminate(): void {}
}
