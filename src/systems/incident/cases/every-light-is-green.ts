import type { Incident } from '../incident.ts';

const slowDisks = 'at 3s syncs take 600ms on n3\nat 6s syncs take 500ms on n1';

export default {
  id: 'every-light-is-green',
  title: 'Every light is green',
  clock: '0:17',
  call: 'Payments stopped four seconds ago. All five servers are up, and every light is green.',
  planned:
    'The nightly backup copies two disks at a time. It’s now copying n1 and n3, and moves from n3 to n2 at 0:17:35.',
  faults: slowDisks,
  plan: 'at 35s syncs take 500ms on n2\nat 35s syncs take 2ms on n3',
  truth:
    'During its backup, n1 took half a second for each fsync, and n1 was the leader. Every payment had to wait for that disk, behind all the earlier payments. n3’s disk was even slower but did no harm, because a leader waits only for its fastest followers. Transferring leadership to n2 would have brought the problem back at 0:17:35. Shutting down n1 would have left two slow disks among the remaining four.',
  signs: [
    {
      role: 'Disks',
      saw: 'n1 and n3 were slow, and n3 was the slower one',
      but: 'with n4 as the leader, the same two slow disks would have done no harm.',
      same: { faults: `at 1s client admin sends transfer to n4 to n1\n${slowDisks}`, plan: '' },
    },
    {
      role: 'Servers',
      saw: 'n1 was the leader',
      but: 'n1 is normally the leader.',
      same: { faults: '' },
    },
    {
      role: 'Runbook',
      saw: 'n1 and n3 were being backed up, and n2 was next',
      but: 'the backup usually goes unnoticed.',
      same: { faults: '' },
    },
    {
      role: 'Customers',
      saw: 'payments stopped at 0:17:06',
      but: 'a network partition would have looked the same.',
      same: { faults: 'at 6s partition n1 n2 | n3 n4 | n5' },
    },
  ],
  questions: [
    'Which of our health checks perform a real operation, such as a write? Which only check that the process responds?',
    'How slow can our database get before a health check fails, and what do customers see in the meantime?',
    'Which command moves work off a slow server, and who on the team has run it?',
  ],
  lessons: ['/in-production/slow-is-worse-than-dead/', '/raft/leader-election/'],
} satisfies Incident;
