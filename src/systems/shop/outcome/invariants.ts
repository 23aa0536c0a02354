import type { ShopUserRecord } from '../architecture.ts';
import { percentOf, formatCents } from '../domain/money.ts';
import { queryResultLines } from '../domain/rows.ts';
import type { ShopRun } from '../run.ts';
import { taxRates, type ShopQuery, type ShopRequest } from '../protocol.ts';
import type { OrderOutcome } from './orders.ts';
import type { RequestOutcome } from './requests.ts';
import { lastStateByNode } from './state-history.ts';

/**
 * Checks what every architecture must guarantee once the faults are over and the system is idle. A parcel's
 * address isn't checked, because a copy of an address can be stale.
 *
 * @returns a message for each violated invariant
 */
export function findInvariantViolations({ architecture, trace, outcome, failure }: ShopRun): string[] {
  if (failure) return [failure.sentence];
  const states = lastStateByNode(trace);
  const { orders, requests } = outcome;
  const end: FinalState = { users: architecture.users(states.get('users') ?? null), orders };
  return [
    ...orders.flatMap((order) => checkOrder(order, end.users)),
    ...requests.flatMap((request) => checkRequest(request, requests, end)),
    ...queries.flatMap((query) => {
      const node = architecture.route(query);
      return checkReader(node, query, architecture.answer(query, node, states.get(node) ?? null), end);
    }),
  ];
}

/** The users and orders that their owners know at the end of the run. */
interface FinalState {
  readonly users: readonly ShopUserRecord[];
  readonly orders: readonly OrderOutcome[];
}

const queries: readonly ShopQuery[] = [
  { kind: 'list-users' },
  { kind: 'list-shipped' },
  { kind: 'show-revenue' },
];

function checkOrder(
  { order, user, total, paid, parcels, invoices }: OrderOutcome,
  users: FinalState['users'],
): string[] {
  const due = paid ? 1 : 0;
  const once = (done: string, times: number) =>
    times === due ? [] : [`Order ${order} was ${done} ${times} times instead of ${due}.`];
  const country = users.find((each) => each.user === user)?.country;
  const tax = country && percentOf(total, taxRates[country]);
  const wrong = invoices.filter((each) => each.total !== total || each.tax !== tax);
  return [
    ...once('shipped', parcels.length),
    ...once('invoiced', invoices.length),
    ...wrong.map(
      (each) =>
        `Order ${order} costs ${formatCents(total)}, but was invoiced at ${formatCents(each.total)} + ${formatCents(each.tax)} tax.`,
    ),
  ];
}

function checkRequest(outcome: RequestOutcome, all: readonly RequestOutcome[], end: FinalState): string[] {
  const { request, reply, words, client } = outcome;
  const competing = all.filter(
    (each) => each.reply?.kind !== 'rejected' && makesSameChange(each.request, request),
  );
  if (reply?.kind === 'done' && !competing.some((each) => isVisible(each.request, end)))
    return [`“${words}” was confirmed to ${client}, but is missing at the end of the run.`];
  if (reply?.kind === 'rejected' && competing.length === 0 && isVisible(request, end))
    return [`“${words}” was rejected for ${client}, but took effect anyway.`];
  return [];
}

/**
 * Whether two requests make the same change. If one is rejected, the other may have succeeded. If both
 * succeed, the later one is visible.
 */
const makesSameChange = (one: ShopRequest, other: ShopRequest): boolean =>
  one.kind === other.kind && subjectOf(one) === subjectOf(other);

const subjectOf = (request: ShopRequest): string | number | undefined =>
  'order' in request ? request.order : 'user' in request ? request.user : undefined;

/** Whether the effect of a request is visible at the end. */
function isVisible(request: ShopRequest, { users, orders }: FinalState): boolean {
  switch (request.kind) {
    case 'create-user':
      return users.some(({ user }) => user === request.user);
    case 'move-user':
      return users.some(({ user, address }) => user === request.user && address === request.address);
    case 'delete-user':
      return users.some(({ user, deleted }) => user === request.user && deleted);
    case 'place-order':
      return orders.some(({ order }) => order === request.order);
    case 'pay-order':
      return orders.some(({ order, paid }) => order === request.order && paid);
    default:
      return true;
  }
}

function checkReader(node: string, query: ShopQuery, lines: readonly string[], end: FinalState): string[] {
  const expected = queryResultLines(query, [
    ...end.users,
    ...end.orders.map((order) => ({ ...order, shipped: order.parcels.length > 0 })),
    ...end.orders.flatMap(({ invoices }) => invoices),
  ]);
  const isSame = JSON.stringify([...lines].sort()) === JSON.stringify([...expected].sort());
  return isSame
    ? []
    : [`${node} shows “${lines.join('; ')}” for ${query.kind}, but should show “${expected.join('; ')}”.`];
}
