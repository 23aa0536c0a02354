import { tryDecide } from '#course/events';
import { customer, type CustomerEvent } from './customer.ts';

const asOf = '2026-03-10'; // the day the lamp was shipped

// Ana's event log, with the date on which each event was recorded.
const log: [recordedOn: string, event: CustomerEvent][] = [
  ['2026-01-05', { type: 'AccountOpened', data: { address: 'Berlin' } }],
  [
    '2026-03-20',
    {
      type: 'CustomerMoved',
      data: { to: 'Bonn', since: '2026-03-01', today: '2026-03-20' },
    },
  ],
];

if (!/^\d{4}-\d\d-\d\d/.test(asOf))
  throw new Error("Write asOf as YYYY-MM-DD, such as '2026-03-10'.");
const known = log.filter(([recordedOn]) => recordedOn <= asOf);
console.log(`Address on record on ${asOf}:`, replay(known));
console.log('Address on record today:', replay(log));

// In May Bob reports a move, 19 days late.
const move = { to: 'Ulm', since: '2026-05-01', today: '2026-05-20' };
// Calls customer.decide, and returns a rejection instead of throwing it.
const decision = tryDecide(customer, 'Paris', move);
const response = decision.kind === 'rejected' ? decision.reason : 'Thank you.';
console.log('Response to Bob:', response);

function replay(entries: typeof log): string {
  let address = customer.initialState();
  for (const [_recordedOn, event] of entries)
    address = customer.evolve(address, event);
  return address;
}
