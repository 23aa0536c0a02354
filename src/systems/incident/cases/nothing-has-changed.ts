import type { Incident } from '../incident.ts';

export default {
  id: 'nothing-has-changed',
  title: 'Nothing has changed',
  clock: '22:30',
  call: 'Payments have started to fail. Everyone you ask says, “We haven’t changed anything today.”',
  planned: 'On Friday, n4 and n5 were shut down until Monday to save money. The other three are a majority.',
  faults: 'at 1s stop n4\nat 1s stop n5\nat 8s syncs take 850ms on n3\nat 45s stop n2\nat 53s restart n2',
  truth:
    'Only three of the five servers were up, so every payment had to reach all three disks, and n3’s disk had become slow. With a fourth server, the leader wouldn’t have had to wait for n3. At 22:30:45, n2 crashed for eight seconds, which was harmless only if both n4 and n5 were back.',
  signs: [
    {
      role: 'Customers',
      saw: 'payments began to fail at 22:30:08',
      but: 'a slow disk on the leader would have looked the same.',
      same: { faults: 'at 8s syncs take 450ms on n1' },
    },
    {
      role: 'Disks',
      saw: 'n3 was slow',
      but: 'if the links to n4 and n5 had been down, restarting them wouldn’t have helped.',
      same: {
        faults:
          'at 1s partition n1 n2 n3 | n4 n5\nat 1s stop n4\nat 1s stop n5\nat 8s syncs take 850ms on n3',
      },
    },
    {
      role: 'Servers',
      saw: 'n4 and n5 were down',
      but: 'if n3 had been fast, three servers could have handled every payment.',
      same: { faults: 'at 1s stop n4\nat 1s stop n5' },
    },
    {
      role: 'Cables',
      saw: 'n4 and n5 didn’t respond',
      but: 'network monitoring doesn’t show a slow disk.',
      same: { faults: 'at 1s stop n4\nat 1s stop n5' },
    },
    {
      role: 'Runbook',
      saw: 'n4 and n5 were shut down on Friday',
      but: 'that had caused no problems so far.',
      same: { faults: 'at 1s stop n4\nat 1s stop n5' },
    },
  ],
  questions: [
    'How many server failures can we tolerate today, and how many did we design the cluster for?',
    'Which of our servers is slower than the others, and how long have we known about it?',
    'What do we shut down to save money, and would the on-call engineer know?',
  ],
  lessons: ['/total-ordering/quorums-and-commit/', '/in-production/slow-is-worse-than-dead/'],
} satisfies Incident;
