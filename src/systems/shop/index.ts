/** The `#course/shop` entry point, for lesson programs that run a whole shop. */
export { allShops, shops } from './shops.ts';
export { runShop } from './run.ts';
export { parseWorkload } from './workloads.ts';
export { formatCents } from './domain/money.ts';
export { totalOf, type Release } from './protocol.ts';
