/**
 * Ben holds seat A1, the server restarts and replays its log, and now the seat
 * is Ana's. This service works until the same log is applied a second time.
 * Find everything that can differ between two runs, and fix it.
 *
 * ```text
 *                    live    replayed at 20:13
 * 20:00 Ana asks     held    held
 * 20:11 Ben asks     held    rejected   ← must be the same
 * ```
 *
 * - A hold lasts ten minutes from when its request arrived at the edge. Until
 *   then, other requests for the seat are rejected.
 * - Each hold has its own ID. Customers quote it when they pay.
 * - The guest list is in alphabetical order. Letters such as Ä can go anywhere.
 * - The same log gives the same results, on any server and at any time. That
 *   includes the guest list. The log stores each command as JSON.
 */

export interface Request {
  seat: string;
  customer: string;
}

/** A log entry. You can change its fields. */
export interface Command {
  // BEGIN SOLUTION: list what the log stores
  seat: string;
  customer: string;
  timestamp: number;
  holdId: string;
  // END SOLUTION
}

export interface Hold {
  id: string;
  customer: string;
  expiresAt: number; // in milliseconds, like `Date.now()`
}

const HOLD_DURATION_MS = 10 * 60 * 1000;

/** Runs once per request, at the edge. Its result is appended to the log. */
export function toCommand(request: Request): Command {
  // BEGIN SOLUTION: build the log entry
  // The only place that may read the clock or a random number.
  return { ...request, timestamp: Date.now(), holdId: crypto.randomUUID() };
  // END SOLUTION
}

/** Runs on every replica. After a restart, a new one replays the whole log. */
export class BookingService {
  private readonly holds = new Map<string, Hold>(); // by seat

  /** Returns the new hold, or null if the request is rejected. */
  apply(command: Command): Hold | null {
    // BEGIN SOLUTION: hold the seat if it is free
    // Retries aren't recognized: a customer's own hold rejects their retry.
    const current = this.holds.get(command.seat);
    if (current && command.timestamp < current.expiresAt) return null;
    const hold = {
      id: command.holdId,
      customer: command.customer,
      expiresAt: command.timestamp + HOLD_DURATION_MS,
    };
    this.holds.set(command.seat, hold);
    return hold;
    // END SOLUTION
  }

  /** The latest customer to hold each seat, even if that hold has expired. */
  guestList(): string[] {
    // BEGIN SOLUTION: list the customers
    const names = [...this.holds.values()].map((hold) => hold.customer);
    // Without a comparator, the order is the same in every locale.
    return names.sort();
    // END SOLUTION
  }
}
