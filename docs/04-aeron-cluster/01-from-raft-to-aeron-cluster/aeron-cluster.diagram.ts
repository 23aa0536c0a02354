import {
  routine,
  type DiagramArrow,
  type DiagramBox,
  type Diagram,
  type DiagramLayout,
  type DiagramPoint,
  type Rect,
} from '../../../src/figures/diagram/diagram.ts';
import { formatList } from '../../../src/lib/text/format-list.ts';
import { describeNodes } from '../../../src/figures/diagram/describe.ts';
import type { SystemSnapshot } from '../../../src/figures/diagram/system-snapshot.ts';
import { isLeading, type AeronMemberState } from '../../../src/systems/aeron/consensus/state.ts';
import type { LogEvent, Payload } from '../../../src/systems/aeron/log.ts';
import type { ClusterMessage } from '../../../src/systems/aeron/messages.ts';
import {
  appliedBids,
  bestPriceOf,
  observedAuctionSystem,
} from '../../../src/systems/aeron/services/observed-auction.ts';

const system = observedAuctionSystem();

const priceIn = ({ text }: Payload) => /\d+$/.exec(text)?.[0] ?? '?';
/** Null for the entries that the cluster adds by itself, such as the start of a session or a term. */
const bidIn = (event: LogEvent) => (event.kind === 'SessionMessage' ? `bid ${priceIn(event.payload)}` : null);
const bidsIn = ({ log }: AeronMemberState) => log.flatMap((entry) => bidIn(entry) ?? []);
/** A retry is left out, because its caption would repeat the original's. */
const newlyApplied = (old: AeronMemberState, now: AeronMemberState) =>
  appliedBids(now).findLast(({ price }) => !appliedBids(old).some((bid) => bid.price === price));

/** The top left corner of each member. On a phone, member 0 is upside down, so that the consensus modules face each other. */
const corners: readonly Record<DiagramLayout, DiagramPoint>[] = [
  { wide: [1, 112], narrow: [171, 1] },
  { wide: [276, 112], narrow: [1, 348] },
  { wide: [551, 112], narrow: [171, 348] },
];
const members = corners.map((_, id) => `m${id}`);

function layOut(id: number, rect: Rect, flippedTop = rect[1]): Record<DiagramLayout, Rect> {
  const [x, y, width, height] = rect;
  const { wide, narrow } = corners[id]!;
  return {
    wide: [wide[0] + x, wide[1] + y, width, height],
    narrow: [narrow[0] + x, narrow[1] + (id === 0 ? flippedTop : y), width, height],
  };
}

const partsOf = (id: number): readonly DiagramBox[] => [
  {
    id: `m${id}`,
    name: `Member ${id}`,
    heading: 'Consensus',
    kind: 'service',
    ...layOut(id, [5, 24, 158, 50], 200),
    show: (state: AeronMemberState) => ({
      role: state.role,
      status:
        state.electionState !== 'CLOSED'
          ? 'In an election'
          : `${state.role === 'leader' ? 'Leader' : 'Follower'}, term ${state.leadershipTermId}`,
    }),
  },
  {
    id: `archive${id}`,
    of: `m${id}`,
    name: `Member ${id}’s archive`,
    heading: 'Archive',
    kind: 'store',
    ...layOut(id, [4, 154, 77, 96], 24),
    show: (state: AeronMemberState) => ({
      sections: [{ storage: 'disk', rows: bidsIn(state).map((text) => ({ text })) }],
    }),
    write: (entry: LogEvent, key) => (key === 'log' ? bidIn(entry) : null),
  },
  {
    id: `service${id}`,
    of: `m${id}`,
    name: `Member ${id}’s service`,
    heading: 'Service',
    kind: 'part',
    ...layOut(id, [84, 154, 80, 96], 24),
    show: (state: AeronMemberState) => ({
      status: 'auction',
      sections: [{ storage: 'memory', label: 'Best bid', value: `€${bestPriceOf(state) ?? '?'}` }],
    }),
    apply: bidIn,
  },
];

const running = (now: SystemSnapshot) =>
  members.filter(now.isUp).map((id) => now.state<AeronMemberState>(id));
const leaderOf = (now: SystemSnapshot) =>
  running(now)
    .filter(isLeading)
    .sort((a, b) => b.leadershipTermId - a.leadershipTermId)[0];
const memberName = (id: string) => `Member ${id.slice(1)}`;
const nameOf = ({ memberId }: AeronMemberState) => memberName(`m${memberId}`);

function* decisionsOf(old: AeronMemberState, now: AeronMemberState): Generator<string> {
  const [wasClosed, isClosed] = [old, now].map(({ electionState }) => electionState === 'CLOSED');
  if (wasClosed && !isClosed && now.electionState === 'CANVASS' && old.role !== 'candidate')
    yield old.role === 'leader'
      ? 'can no longer count on a majority, so it steps down and enters an **election**.'
      : '(have|has) lost contact with the leader, so (they|it) enter(s) an **election**.';
  if (now.role === 'leader' && old.role !== 'leader')
    yield 'has won the votes of a majority, so it becomes the **leader**.';
  if (!isLeading(now)) return;
  const bid = bidsIn(now).slice(bidsIn(old).length).at(-1);
  if (bid)
    yield `is the leader, so it appends \`${bid}\` to the log${bidsIn(old).includes(bid) ? ' again: the client has retried' : ''}.`;
  const applied = newlyApplied(old, now);
  if (applied) yield `applies the bid of €${applied.price}, because a majority has recorded it.`;
}

function* copiesOf(old: AeronMemberState, now: AeronMemberState): Generator<string> {
  if (isLeading(now)) return;
  if (old.electionState !== 'CLOSED' && now.electionState === 'CLOSED')
    yield `now follow(s) Member ${now.leaderMemberId}.`;
  if (bidsIn(now).length > bidsIn(old).length) yield `record(s) \`${bidsIn(now).at(-1)}\`.`;
  const applied = newlyApplied(old, now);
  if (applied)
    yield `appl(y|ies) the committed bid of €${applied.price}${bestPriceOf(now) === null ? ' without offering a response, so the diagram can’t show the best bid' : ''}.`;
}

const script = [
  'at 11ms fire election of m0',
  'at 300ms client ben sends Ben 50 to client',
  'at 552ms client ana sends Ana 90 to client',
];

const diagram: Diagram = {
  title: 'An auction on Aeron Cluster',
  solution: {
    exercise: 'aeron-cluster/first-service',
    boxes: corners.map((_, id) => `service${id}`),
    system,
  },
  height: { wide: 368, narrow: 604 },
  groups: corners.map((_, id) => ({
    name: `Member ${id}`,
    ...layOut(id, [0, 0, 168, 255]),
  })),
  boxes: [
    {
      id: 'client',
      name: 'Client',
      kind: 'client',
      wide: [30, 2, 110, 40],
      narrow: [40, 30, 100, 44],
    },
    ...corners.flatMap((_, id) => partsOf(id)),
  ],
  routes: [
    { between: ['client', 'm0'], narrow: [[112, 226]] },
    { between: ['client', 'm1'], wide: [[350, 30]], narrow: [[76, 300]] },
    {
      between: ['client', 'm2'],
      wide: [[690, 14]],
      narrow: [
        [94, 274],
        [310, 322],
      ],
    },
    {
      between: ['m0', 'm2'],
      wide: [
        [150, 90],
        [650, 90],
      ],
      narrow: [[280, 300]],
    },
    {
      between: ['m1', 'm2'],
      narrow: [
        [110, 330],
        [250, 330],
      ],
    },
  ],
  arrows(now) {
    const leader = leaderOf(now) && `m${leaderOf(now)!.memberId}`;
    const internalArrows = members.flatMap((member, id): DiagramArrow[] => [
      [member, `archive${id}`, '2. records'],
      [member, `service${id}`, '3. applies'],
    ]);
    if (leader === undefined) return internalArrows;
    return [
      ['client', leader, '1. bids'],
      ...members.filter((id) => id !== leader).map((id): DiagramArrow => [leader, id, '2. replicates']),
      ...internalArrows,
    ];
  },
  label(message: ClusterMessage, { from, to }) {
    switch (message.kind) {
      case 'SessionMessage':
        return { text: `bid ${priceIn(message.payload)}` };
      case 'SessionEgress':
        return { kind: 'reply', text: `best ${priceIn(message.payload)}` };
      case 'NewLeaderEvent':
        return {
          kind: 'reply',
          text: 'new leader',
          reason: `The client can send bids only to the leader, so ${memberName(from)} tells it about the change.`,
        };
      case 'Log': {
        const bid = message.entries.map(bidIn).findLast(Boolean);
        return bid ? { text: bid } : null;
      }
      case 'AppendPosition':
        return {
          kind: 'reply',
          text: `append ${message.logPosition}`,
          isIdle: true,
        };
      case 'CommitPosition':
        return {
          text: `commit ${message.logPosition}`,
          isIdle: true,
        };
      case 'CatchupPosition':
        return {
          text: 'catch up',
          reason: `${memberName(from)} is behind, so it asks ${memberName(to)} for the rest of the log.`,
        };
      case 'RequestVote':
        return {
          text: 'vote?',
          reason: `${memberName(from)} has heard from a majority, and none of them has a better log, so it asks for votes.`,
        };
      case 'Vote':
        return {
          kind: 'reply',
          text: message.vote ? 'yes' : 'no',
          reason: message.vote
            ? `${memberName(from)} votes for ${memberName(to)}, because its own log isn’t ahead.`
            : `${memberName(from)} denies the vote, because its log is ahead or it has already voted in that term.`,
        };
      default:
        return null;
    }
  },

  changes: (before, after) => [
    ...describeNodes(members, before, after, decisionsOf, memberName),
    ...describeNodes(members, before, after, copiesOf, memberName).map(routine),
  ],
  outcome(end) {
    const leader = leaderOf(end);
    if (running(end).length < 2)
      return {
        kind: 'stalled',
        text: 'Fewer than two of the three members are running. Without a **majority**, nothing can be committed. Restart a member to continue.',
      };
    if (!leader)
      return {
        kind: 'stalled',
        text: 'The members haven’t finished their election yet, so bids have to wait.',
      };
    if (end.client('ana').done.length === 0 || end.client('ben').waiting.length > 0)
      return {
        kind: 'stalled',
        text: `${nameOf(leader)} is the leader, but the client is still waiting for a response.`,
      };
    const bids = appliedBids(leader);
    const current = running(end).filter((each) => appliedBids(each).length === bids.length);
    const lateNote = bids.some(({ isLate }) => isLate)
      ? ' The auction closed before the last bid was logged.'
      : '';
    return {
      kind: 'ok',
      text: `${nameOf(leader)} is the leader, and the client knows the best bid: ${end.client<string, string>('ana').done.at(-1)!.reply}. Every bid has been applied on ${formatList(current.map(nameOf))}.${lateNote}`,
    };
  },

  cases: [
    {
      name: 'Normal case',
      system,
      script,
      steps: [
        {
          at: 555,
          caption:
            'The leader’s **consensus module** puts the bids in one log, and every member’s **archive** records it. Once a majority has recorded a bid, each **clustered service**, your code, applies it.',
          shows: {
            m0: 'Leader, term 0',
            archive1: 'bid 50',
            service0: '€50',
            service1: '€50',
            service2: '€50',
          },
        },
        {
          at: 567,
          caption: 'The client bids €90. Its request, the **ingress**, goes to the leader.',
          shows: { 'client>m0': 'bid 90' },
        },
        {
          at: 577,
          caption:
            'The leader appends the bid to the log. Its archive records the log, and the followers receive it.',
          shows: {
            'm0>archive0': 'bid 90',
            'm0>m1': 'bid 90',
            'm0>m2': 'bid 90',
            service0: '€50',
          },
        },
        {
          at: 587,
          caption:
            'Each follower records the bid and reports its **append position**: its recording now reaches byte 384.',
          shows: {
            archive1: 'bid 90',
            archive2: 'bid 90',
            'm1>m0': 'append 384',
          },
        },
        {
          at: 597,
          caption:
            'A majority has recorded the log up to byte 384, so that’s the **commit position**. The leader’s service applies the bid, and its response, the **egress**, goes to the client.',
          shows: {
            service0: '€90',
            'm0>client': 'best 90',
            'm0>m1': 'commit 384',
            service1: '€50',
          },
        },
        {
          at: 607,
          caption:
            'The followers learn the commit position, so their services apply the bid too. Their responses aren’t sent.',
          shows: { 'm1>service1': 'bid 90', 'm1>client': 'not best 90' },
        },
        {
          at: 617,
          caption:
            'The leader’s service applied the bid once a majority had recorded it, and the followers’ services when they learned of that commit. All have a best bid of €90.',
          shows: { service0: '€90', service1: '€90', service2: '€90' },
        },
      ],
    },
    {
      name: 'Leader crashes',
      system,
      script: [...script, 'at 625ms crash m0', 'at 1272ms client ben sends Ben 60 to client'],
      steps: [
        {
          at: 630,
          caption: 'The leader has confirmed the bid of €90, and now it crashes.',
          shows: { m0: 'Crashed', service0: 'erased' },
        },
        {
          at: 1123,
          caption:
            'Every service has applied the same log, so either follower can take over. They time out, and Member 2 asks for votes.',
          shows: { service1: '€90', service2: '€90', 'm2>m1': 'vote?' },
        },
        {
          at: 1133,
          caption: 'Member 1 votes for it. That’s a majority.',
          shows: { 'm1>m2': 'yes' },
          predict: {
            question: 'How does the client find the new leader?',
            options: ['It tries each member', 'The new leader tells it'],
            answer: 1,
          },
        },
        {
          at: 1243,
          caption: 'Member 2 is the leader, and tells the client where to send its ingress.',
          shows: { m2: 'Leader, term 1', 'm2>client': 'new leader' },
        },
        {
          at: 1287,
          caption: 'The client sends a lower bid, €60, to the new leader.',
          shows: { 'client>m2': 'bid 60' },
        },
        {
          at: 1297,
          caption: 'Member 2 records the bid, and replicates it.',
          shows: { 'm2>m1': 'bid 60' },
        },
        {
          at: 1307,
          caption: 'Member 1 records it too, which makes a majority.',
          shows: { 'm1>archive1': 'bid 60' },
        },
        {
          at: 1317,
          caption: 'Member 2’s service applies the bid, and responds that the best bid is still €90.',
          shows: { 'm2>client': 'best 90' },
        },
        {
          at: 1327,
          caption: 'Member 1 learns of the commit, and applies the bid too.',
          shows: { 'm1>service1': 'bid 60' },
        },
        {
          at: 1340,
          caption:
            'The auction carries on from €90, because Member 2 had applied the same log before Member 0 crashed.',
          shows: { m0: 'Crashed', m2: 'Leader, term 1', service2: '€90' },
        },
      ],
    },
    {
      name: 'Member restarts',
      system,
      script: [...script, 'at 505ms crash m2', 'at 660ms restart m2'],
      steps: [
        {
          at: 655,
          caption:
            'Member 2 crashed and missed the bid of €90. The other two are a majority, so they committed it.',
          shows: {
            m2: 'Crashed',
            archive2: ['bid 50', 'not bid 90'],
            service0: '€90',
            service1: '€90',
          },
          predict: {
            question: 'Member 2 restarts. Which best bid does its service start with?',
            options: ['€0', '€50', '€90'],
            answer: 0,
          },
        },
        {
          at: 665,
          caption:
            'The service kept its state only in memory, and there’s no snapshot, so it starts from nothing.',
          shows: { service2: '€0' },
        },
        {
          at: 685,
          caption: 'Member 2 **replays** the log from its own archive, and asks the leader for the rest.',
          shows: {
            'm2>service2': 'bid 50',
            service2: '€50',
            'm2>m0': 'catch up',
          },
        },
        {
          at: 695,
          caption: 'The leader sends the part of the log that Member 2 missed.',
          shows: { 'm0>m2': 'bid 90' },
        },
        {
          at: 705,
          caption: 'Member 2 records and applies it.',
          shows: { 'm2>archive2': 'bid 90', 'm2>service2': 'bid 90' },
        },
        {
          at: 715,
          caption:
            'Member 2’s service is back at €90. It lost its memory in the crash, and rebuilt the same state from the log alone.',
          shows: {
            m2: 'Follower, term 0',
            archive2: 'bid 90',
            service2: '€90',
          },
        },
      ],
    },
  ],
};

export default diagram;
