import type { Incident } from '../incident.ts';

export default {
  id: 'a-healthy-cluster',
  title: 'A healthy cluster',
  clock: '5:50',
  call: 'Payments stopped five seconds ago, but the cluster is healthy: it has a leader and a majority.',
  planned:
    'No maintenance is scheduled. Clients time out after one second, and wait 0.6 seconds for each server that they try.',
  faults: 'at 5s partition n1 n2 | n3 n4 n5',
  truth:
    'A network partition separated n1 and n2 from the other three servers, which elected a leader and carried on. But clients try n1 first and then n2, so they timed out before n3 could respond. Many of those payments were committed anyway, a moment too late.',
  signs: [
    {
      role: 'Customers',
      saw: 'clients tried n1 first, and every payment failed from 5:50:05 on',
      but: 'a cluster without a majority would have looked the same.',
      same: { faults: 'at 5s partition n1 n2 | n3 n4 | n5' },
    },
    {
      role: 'Cables',
      saw: 'n1 and n2 could reach only each other',
      but: 'if clients had tried n3 first, nobody would have noticed.',
      same: { firstServer: 'n3' },
    },
    {
      role: 'Servers',
      saw: 'n3 was the leader, and n1 and n2 had no leader',
      but: 'the cluster can tolerate losing two of five servers. If clients had tried n3 first, nobody would have noticed.',
      same: { firstServer: 'n3' },
    },
  ],
  questions: [
    'Where do our clients get their list of server addresses, and which one do they try first?',
    'How long do our clients wait for an unresponsive server, and how long will a user wait?',
    'Which of our alerts monitors the system from the outside, as a customer sees it?',
  ],
  lessons: ['/raft/client-sessions/', '/in-production/where-the-servers-stand/'],
} satisfies Incident;
