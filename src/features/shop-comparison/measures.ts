import { deployFix } from '../../systems/shop/replay/deploy-fix.ts';
import { rebuild } from '../../systems/shop/replay/rebuild.ts';
import type { Outcome } from '../../systems/shop/outcome/outcome.ts';
import type { ShopRun } from '../../systems/shop/run.ts';
import type { Time } from '../../sim/index.ts';

/** A row of the comparison: the same question about every run, answered from its outcome. */
interface Measure {
  readonly asks: string;
  /** How the answer is measured. */
  readonly measured: string;
  answer(run: ShopRun): Measured;
}

export interface Measured {
  readonly text: string;
  /** More information, in smaller print. */
  readonly detail?: string;
  /** Whether the table marks the answer as bad. */
  readonly isBad: boolean;
}

const good = (text: string, detail?: string): Measured => ({ text, isBad: false, ...(detail && { detail }) });
const bad = (text: string, detail?: string): Measured => ({ ...good(text, detail), isBad: true });

export const longestWait = 'Longest wait for a parcel';

export const measures: readonly Measure[] = [
  {
    asks: 'Paid orders that were shipped and billed',
    measured: 'Paid orders that have both a parcel and an invoice at the end of the run.',
    answer({ outcome }) {
      const paid = paidOrders(outcome);
      const done = paid.filter(({ parcels, invoices }) => parcels.length > 0 && invoices.length > 0);
      const text = `${done.length} of ${paid.length}`;
      return done.length === paid.length ? good(text) : bad(text);
    },
  },
  {
    asks: 'Shipped or billed twice',
    measured: 'Orders with more than one parcel or more than one invoice.',
    answer({ outcome: { orders } }) {
      const twice = orders.filter(({ parcels, invoices }) => parcels.length > 1 || invoices.length > 1);
      return twice.length === 0 ? good('none') : bad(ordersIn(twice));
    },
  },
  {
    asks: 'Parcels sent to an old address',
    measured: 'The address on each parcel, compared with the user service’s address when the parcel left.',
    answer({ outcome: { orders } }) {
      const astray = orders.filter(({ parcels }) =>
        parcels.some(({ address, home }) => home !== null && address !== home),
      );
      return astray.length === 0 ? good('none') : bad(ordersIn(astray));
    },
  },
  {
    asks: longestWait,
    measured: 'The time between recording the payment and shipping the parcel.',
    answer({ outcome }) {
      return longest(
        paidOrders(outcome).map(({ paidAt, parcels: [first] }) => first && Math.max(0, first.at - paidAt!)),
      );
    },
  },
  {
    asks: 'Longest delay before queries show a shipment',
    measured:
      'The time between shipping a parcel and its appearing in every response to “list shipped”, on every node.',
    answer({ outcome }) {
      return longest(
        outcome.orders.flatMap(({ parcels: [first], seen }) =>
          first
            ? seen
                .filter(({ query }) => query === 'list-shipped')
                .map(({ at }) => (at === null ? undefined : Math.max(0, at - first.at)))
            : [],
        ),
      );
    },
  },
  {
    asks: 'Longest response time',
    measured: 'The time between a client’s request and the response. Clients retry after 200 ms.',
    answer({ outcome: { requests } }) {
      const again = requests.filter(({ tries }) => tries > 1).length;
      const { text, isBad } = longest(
        requests.map(({ at, repliedAt }) => (repliedAt === null ? undefined : repliedAt - at)),
      );
      return { text, isBad, ...(again > 0 && { detail: `${again} retried` }) };
    },
  },
  {
    asks: 'Messages per paid order',
    measured:
      'The average number of messages that services exchange to place and pay for one order, including retries.',
    answer: ({ outcome: { messages } }) =>
      good(messages.perPaidOrder === null ? 'no order was paid' : messages.perPaidOrder.toFixed(1)),
  },
  {
    asks: 'Other services that store addresses',
    measured: 'Nodes other than the user service that store an address at the end of the run.',
    answer: (run) => good(listOf(holdersOf(run)) || 'nobody'),
  },
  {
    asks: 'Deletions with a recorded cause',
    measured: 'Deleted users for whom a record still shows who requested the deletion.',
    answer({ outcome: { deletions } }) {
      const told = deletions.filter(({ toldBy }) => toldBy.length > 0);
      const where = listOf([...new Set(told.flatMap(({ toldBy }) => toldBy))]);
      const text = `${told.length} of ${deletions.length}`;
      return told.length === deletions.length ? good(text, where) : bad(text, where);
    },
  },
  {
    asks: 'Rejected commands that were recorded',
    measured: 'Rejected commands that can still be found in some store.',
    answer({ outcome: { requests, stores } }) {
      const refused = requests.filter(({ reply }) => reply?.kind === 'refused');
      const rows = stores.flatMap(({ node, stores }) =>
        stores.flatMap(({ name, rows }) => rows.map((row) => ({ row, store: `${node}: ${name}` }))),
      );
      const kept = refused.flatMap(({ id }) =>
        rows.filter(({ row }) => row.includes(`(${id},`) && /\brefused\b/.test(row)).slice(0, 1),
      );
      return good(
        `${kept.length} of ${refused.length}`,
        listOf([...new Set(kept.map(({ store }) => store))]),
      );
    },
  },
  {
    asks: 'Entries changed by a replay under release 2',
    measured:
      'Release 2 takes 10% off orders of exactly 100.00 too. The order log is replayed with it, and compared entry by entry.',
    answer(run) {
      const found = deployFix(run, { gate: false });
      if (found.kind === 'nothing-to-replay') return good('no log to replay');
      const { history, contradictions } = found;
      const changed = history.filter(({ differs }) => differs).length;
      const text = `${changed} of ${history.length} entries`;
      return contradictions.length === 0 ? good(text) : bad(text, contradictions.join(' '));
    },
  },
  {
    asks: 'Can past states be rebuilt?',
    measured:
      'Users and orders as they were halfway through the run, rebuilt from what is stored at its end.',
    answer(run) {
      const found = rebuild(run, Math.floor(run.outcome.end / 2));
      return found.kind === 'rebuilt'
        ? good('yes', `from ${found.entries} entries`)
        : good('no', 'overwritten');
    },
  },
];

const paidOrders = ({ orders }: Outcome) => orders.filter(({ paidAt }) => paidAt !== null);

const ordersIn = (orders: readonly { readonly order: number }[]): string =>
  `order${orders.length === 1 ? '' : 's'} ${orders.map(({ order }) => order).join(', ')}`;

/** Undefined is a wait that has not ended. */
function longest(spans: readonly (Time | undefined)[]): Measured {
  const open = spans.filter((span) => span === undefined).length;
  if (open > 0) return bad('forever', `${open} of ${spans.length}`);
  return good(spans.length === 0 ? 'nothing to wait for' : `${Math.max(...(spans as Time[]))} ms`);
}

function holdersOf({ story, outcome: { stores } }: ShopRun): readonly string[] {
  const addresses = story.flatMap(({ request }) => ('address' in request ? [request.address] : []));
  if (addresses.length === 0) return [];
  const names = new RegExp(`\\b(?:${addresses.join('|')})\\b`);
  return stores
    .filter(
      ({ node, stores }) =>
        node !== 'users' && stores.some(({ rows }) => rows.some((row) => names.test(row))),
    )
    .map(({ node }) => node);
}

const listOf = (names: readonly string[]): string => names.join(', ');
