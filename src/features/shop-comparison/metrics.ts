import { deployFix } from '../../systems/shop/replay/deploy-fix.ts';
import { rebuild } from '../../systems/shop/replay/rebuild-past-state.ts';
import type { Outcome } from '../../systems/shop/outcome/outcome.ts';
import type { ShopRun } from '../../systems/shop/run.ts';
import type { Time } from '../../sim/index.ts';

/** A row of the comparison table: one metric, computed for every run. */
interface Metric {
  readonly label: string;
  /** How the metric is defined. */
  readonly definition: string;
  compute(run: ShopRun): MetricValue;
}

export interface MetricValue {
  readonly text: string;
  /** More information, in smaller print. */
  readonly detail?: string;
  /** Whether the table highlights the value as a problem. */
  readonly isBad: boolean;
}

const good = (text: string, detail?: string): MetricValue => ({
  text,
  isBad: false,
  ...(detail && { detail }),
});
const bad = (text: string, detail?: string): MetricValue => ({ ...good(text, detail), isBad: true });

export const longestWaitLabel = 'Longest wait for a parcel';

export const shopMetrics: readonly Metric[] = [
  {
    label: 'Paid orders that were shipped and billed',
    definition: 'Paid orders that have both a parcel and an invoice at the end of the run.',
    compute({ outcome }) {
      const paid = paidOrders(outcome);
      const done = paid.filter(({ parcels, invoices }) => parcels.length > 0 && invoices.length > 0);
      const text = `${done.length} of ${paid.length}`;
      return done.length === paid.length ? good(text) : bad(text);
    },
  },
  {
    label: 'Shipped or billed twice',
    definition: 'Orders with more than one parcel or more than one invoice.',
    compute({ outcome: { orders } }) {
      const twice = orders.filter(({ parcels, invoices }) => parcels.length > 1 || invoices.length > 1);
      return twice.length === 0 ? good('none') : bad(ordersIn(twice));
    },
  },
  {
    label: 'Parcels sent to an old address',
    definition: 'The address on each parcel, compared with the user service’s address when the parcel left.',
    compute({ outcome: { orders } }) {
      const misaddressed = orders.filter(({ parcels }) =>
        parcels.some(({ address, home }) => home !== null && address !== home),
      );
      return misaddressed.length === 0 ? good('none') : bad(ordersIn(misaddressed));
    },
  },
  {
    label: longestWaitLabel,
    definition: 'The time between recording the payment and shipping the parcel.',
    compute({ outcome }) {
      return longest(
        paidOrders(outcome).map(({ paidAt, parcels: [first] }) => first && Math.max(0, first.at - paidAt!)),
      );
    },
  },
  {
    label: 'Longest delay before queries show a shipment',
    definition:
      'The time between shipping a parcel and its appearing in every response to “list shipped”, on every node.',
    compute({ outcome }) {
      return longest(
        outcome.orders.flatMap(({ parcels: [first], listedAt }) =>
          first ? [listedAt === null ? undefined : Math.max(0, listedAt - first.at)] : [],
        ),
      );
    },
  },
  {
    label: 'Longest response time',
    definition: 'The time between a client’s request and the response. Clients retry after 200 ms.',
    compute({ outcome: { requests } }) {
      const retried = requests.filter(({ tries }) => tries > 1).length;
      const { text, isBad } = longest(
        requests.map(({ at, repliedAt }) => (repliedAt === null ? undefined : repliedAt - at)),
      );
      return { text, isBad, ...(retried > 0 && { detail: `${retried} retried` }) };
    },
  },
  {
    label: 'Messages per paid order',
    definition:
      'The average number of messages that services exchange to place and pay for one order, including retries.',
    compute: ({ outcome }) => good(outcome.messagesPerPaidOrder?.toFixed(1) ?? 'no order was paid'),
  },
  {
    label: 'Other services that store addresses',
    definition: 'Nodes other than the user service that store an address at the end of the run.',
    compute: (run) => good(listOf(holdersOf(run)) || 'nobody'),
  },
  {
    label: 'Deletions with a recorded cause',
    definition: 'Deleted users for whom a record still shows who requested the deletion.',
    compute({ outcome: { deletions } }) {
      const recorded = deletions.filter(({ toldBy }) => toldBy.length > 0);
      const where = listOf([...new Set(recorded.flatMap(({ toldBy }) => toldBy))]);
      const text = `${recorded.length} of ${deletions.length}`;
      return recorded.length === deletions.length ? good(text, where) : bad(text, where);
    },
  },
  {
    label: 'Rejected commands that were recorded',
    definition: 'Rejected commands that can still be found in some store.',
    compute({ outcome: { requests, stores } }) {
      const rejected = requests.filter(({ reply }) => reply?.kind === 'rejected');
      const rows = stores.flatMap(({ node, stores }) =>
        stores.flatMap(({ name, rows }) => rows.map((row) => ({ row, store: `${node}: ${name}` }))),
      );
      const kept = rejected.flatMap(({ id }) =>
        rows.filter(({ row }) => row.includes(`(${id},`) && /\brejected\b/.test(row)).slice(0, 1),
      );
      return good(
        `${kept.length} of ${rejected.length}`,
        listOf([...new Set(kept.map(({ store }) => store))]),
      );
    },
  },
  {
    label: 'Entries changed by a replay under release 2',
    definition:
      'Release 2 takes 10% off orders of exactly 100.00 too. The order log is replayed with it, and compared entry by entry.',
    compute(run) {
      const found = deployFix(run, { gate: false });
      if (found.kind === 'nothing-to-replay') return good('no log to replay');
      const { history, contradictions } = found;
      const changed = history.filter(({ differs }) => differs).length;
      const text = `${changed} of ${history.length} entries`;
      return contradictions.length === 0 ? good(text) : bad(text, contradictions.join(' '));
    },
  },
  {
    label: 'Can past states be rebuilt?',
    definition:
      'Users and orders as they were halfway through the run, rebuilt from what is stored at its end.',
    compute(run) {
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

/** An undefined span is a wait that never ended. */
function longest(spans: readonly (Time | undefined)[]): MetricValue {
  const open = spans.filter((span) => span === undefined).length;
  if (open > 0) return bad('forever', `${open} of ${spans.length}`);
  return good(spans.length === 0 ? 'nothing to wait for' : `${Math.max(...(spans as Time[]))} ms`);
}

function holdersOf({ workload, outcome: { stores } }: ShopRun): readonly string[] {
  const addresses = workload.flatMap(({ request }) => ('address' in request ? [request.address] : []));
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
