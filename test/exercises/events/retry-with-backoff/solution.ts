/**
 * Ana has paid for a lamp, but the order service is down, so shipping can't
 * look up her order. Write `getOrder`, which retries until the service is back.
 *
 * ```text
 * getOrder(7), while the service is down for the first three queries
 *   → query, wait 100 ms, query, wait 200 ms, query, wait 400 ms, query
 *   → { orderId: 7, item: 'lamp' }
 * ```
 *
 * - Return the service's first response. That includes `null`, which means
 *   that there's no such order.
 * - Never give up. A query that fails throws, and Ana has already paid.
 * - Back off exponentially. Wait 100 ms before the first retry, and twice as
 *   long before each further one, but never more than 10 seconds.
 * - Back off separately for each call. Several can be in progress concurrently.
 */

export interface Order {
  orderId: number;
  item: string;
}

export interface OrderService {
  get(orderId: number): Promise<Order | null>;
}

export interface Clock {
  /** To wait, write `await this.clock.sleep(100)`. */
  sleep(ms: number): Promise<void>;
}

export class OrderClient {
  private orders: OrderService;
  private clock: Clock;

  constructor(orders: OrderService, clock: Clock) {
    this.orders = orders;
    this.clock = clock;
  }

  async getOrder(orderId: number): Promise<Order | null> {
    // BEGIN SOLUTION: query the order service until it responds
    let delayMs = 100;
    while (true) {
      try {
        return await this.orders.get(orderId);
      } catch {
        await this.clock.sleep(delayMs);
        // Without a limit, a long outage would be followed by as long a wait.
        delayMs = Math.min(delayMs * 2, 10_000);
      }
    }
    // END SOLUTION
  }
}
