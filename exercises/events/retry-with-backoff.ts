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
// Lesson: docs/05-events/02-event-notification/index.mdx
import { unfinished } from '#course/unfinished';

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
    unfinished('query the order service until it responds');
  }
}
