import type { Incident } from '../incident.ts';

const inboundLinksCut = ['n1', 'n2', 'n3', 'n4'].map((from) => `at 5s cut ${from} -> n5`).join('\n');

export default {
  id: 'every-few-seconds',
  title: 'Every few seconds',
  clock: '4:05',
  call: 'Every few seconds a payment fails, and then the next one succeeds. Nobody knows why.',
  planned: 'No maintenance is scheduled. Yesterday, an electrician was working next to n5.',
  faults: inboundLinksCut,
  preVote: false,
  truth:
    'n5 could send messages but not receive them. Because it got no heartbeats, it kept timing out and starting elections with higher terms. A server that sees a higher term must adopt it, so the healthy leader stepped down each time. The cluster was better off without n5.',
  signs: [
    {
      role: 'Customers',
      saw: 'a few payments failed at 4:05:07',
      but: 'a leader that paused briefly would have looked the same.',
      same: { faults: 'at 7050ms pause n1\nat 8450ms resume n1' },
    },
    {
      role: 'Servers',
      saw: 'three elections had started, and n5 was missing payments',
      but: 'the cause could already have gone away.',
      same: { faults: `${inboundLinksCut}\nat 10100ms heal everything` },
    },
    {
      role: 'Cables',
      saw: 'no server could reach n5, although n5 could reach all the others',
      but: 'many clusters use pre-vote, where a server first checks whether it could win an election. With pre-vote, n5 would have done no harm.',
      same: { preVote: true },
    },
  ],
  questions: [
    'Which of our machines could disrupt the others, even though it serves no customers?',
    'Do we monitor leader changes? Who would notice ten changes a minute?',
    'Would our on-call engineer feel safe shutting down a server at night? What would the runbook need to say?',
  ],
  lessons: ['/raft/pre-vote/', '/raft/leader-election/'],
} satisfies Incident;
