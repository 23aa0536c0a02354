import type { Incident } from '../incident.ts';

export default {
  id: 'no-customer-complains',
  title: 'No customer complaints',
  clock: '2:40',
  call: 'You get paged: “Something is wrong with the payment cluster.” No customer has complained.',
  planned: 'At 2:40:45 a colleague will take n2 down for 20 seconds to upgrade it.',
  faults: 'at 5s partition n1 n2 n3 | n4 n5',
  plan: 'at 45s stop n2\nat 65s restart n2',
  truth:
    'A network partition separated n4 and n5 from the other three servers. Three of five is still a majority, so customers didn’t notice. But the upgrade was about to take n2 down, and two of five servers can’t commit anything.',
  signs: [
    {
      role: 'Cables',
      saw: 'n4 and n5 could reach only each other',
      but: 'without the upgrade, three servers could have handled every payment until morning.',
      same: { plan: '' },
    },
    {
      role: 'Servers',
      saw: 'n4 and n5 were falling further behind every second',
      but: 'that would have done no harm without the upgrade.',
      same: { plan: '' },
    },
    {
      role: 'Runbook',
      saw: 'an upgrade would take n2 down',
      but: 'with a healthy network, nobody would have noticed the upgrade.',
      same: { faults: '' },
    },
  ],
  questions: [
    'Where are the servers of our most important cluster running right now? Check the machines, not the design document.',
    'If any one rack, zone or region fails, is a majority of the servers left?',
    'What stops one of our upgrades if a server is already down?',
  ],
  lessons: ['/total-ordering/quorums-and-commit/', '/in-production/where-the-servers-stand/'],
} satisfies Incident;
