import type { ShopWorkload } from './protocol.ts';
import { parseShopRequest } from './request-syntax.ts';

/** Parses a workload. Each line has the time in milliseconds, the client, and the request's text. */
export const parseWorkload = (
  ...lines: readonly (readonly [at: number, client: string, words: string])[]
): ShopWorkload => lines.map(([at, client, text]) => ({ at, client, request: parseShopRequest(text) }));

/**
 * The workload that runs on all five architectures. Each line either shows a difference between two of them,
 * or is rejected. Order 2 costs exactly 100.00, which release 1 gets wrong. ana moves after she has paid for
 * her order and before it's shipped. Two users are deleted, for different reasons. User zoe and order 9 don't
 * exist, and order 3 is paid twice.
 */
export const standardWorkload: ShopWorkload = parseWorkload(
  [50, 'ana', 'create ana in Berlin, DE'],
  [60, 'bob', 'create bob in Lyon, FR'],
  [70, 'cem', 'create cem in Kassel, DE'],
  [200, 'ana', 'order 1: lamp for 40.00 by ana'],
  [260, 'bob', 'order 2: chair for 100.00 by bob'],
  [320, 'cem', 'order 3: desk for 250.00 by cem'],
  [380, 'zoe', 'order 4: vase for 15.00 by zoe'],
  [450, 'bob', 'pay 2'],
  [500, 'clerk', 'list users'],
  [560, 'cem', 'pay 3'],
  [565, 'cem', 'pay 3'],
  [620, 'clerk', 'list shipped'],
  [700, 'ana', 'pay 1'],
  [715, 'ana', 'move ana to Bonn'],
  [800, 'bob', 'pay 9'],
  [900, 'bob', 'delete bob by herself'],
  [960, 'admin', 'delete cem by an administrator'],
  [1020, 'ana', 'order 5: clock for 99.99 by ana'],
  [1100, 'ana', 'pay 5'],
  [1110, 'clerk', 'show revenue'],
  [1300, 'ana', 'order 6: shelf for 120.00 by ana'],
  [1400, 'clerk', 'list shipped'],
  [1420, 'clerk', 'show revenue'],
  [1440, 'clerk', 'list users'],
);
