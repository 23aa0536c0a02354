import type { Incident } from '../incident.ts';

const onlyN3 = 'at 6s partition n1 | n2 | n4 | n5';

export default {
  id: 'the-failure-is-over',
  title: 'The outage is over',
  clock: '3:33',
  call: 'Payments stopped four seconds ago. Your network provider says, “We’ve replaced a switch, and the outage is over.”',
  planned: 'No maintenance is scheduled. Before the switch was replaced, n3 was isolated for four seconds.',
  // n3 is isolated until the switch is replaced. After that, it's the only server that can reach the others.
  faults: `at 2s partition n3 | n1 n2 n4 n5
    at 6s heal n3 <-> n2
    at 6s heal n3 <-> n4
    at 6s heal n3 <-> n5
    ${onlyN3}`,
  truth:
    'Only n3 could reach a majority. But n3 had been isolated for four seconds and was missing payments, so the others wouldn’t vote for it, and no other server could reach enough voters. Repairing the links of n2, n4 or n5 lets the cluster elect a leader. However, clients try n1 first and then n2, so one of those two must also know who the leader is.',
  signs: [
    {
      role: 'Customers',
      saw: 'every payment failed from 3:33:06 on',
      but: 'a slow disk would have looked the same.',
      same: { faults: 'at 6s syncs take 500ms on n1' },
    },
    {
      role: 'Cables',
      saw: 'only n3 could reach a majority',
      but: 'if n3 hadn’t been isolated earlier, it would soon have become the leader.',
      same: { faults: `at 6s cut n1 <-> n3\n${onlyN3}` },
    },
    {
      role: 'Servers',
      saw: 'there was no leader, and n3 was missing payments',
      but: 'a network that was slow everywhere would have looked the same.',
      same: { faults: 'at 2s partition n3 | n1 n2 n4 n5\nat 6s heal everything\nat 6s latency 5s' },
    },
  ],
  questions: [
    'Does our monitoring show which servers can reach each other, or only which ones are up?',
    'What do we do first when a provider says that an outage is over, but our customers still see failures?',
    'Which of our servers has the most recent data right now, and how would we find out?',
  ],
  lessons: ['/raft/leader-election/', '/raft/log-replication/'],
} satisfies Incident;
