import { defineScene } from '../../../src/figures/scenes/scene.ts';

/** One-way latencies, in milliseconds. */
const localDelay = 10;
const remoteDelay = 40;
const end = 220;

/** How long each design waits before it confirms a command, and when its next leader has a copy. */
const designs = [
  { name: 'Plain', note: 'sequencer', ackDelay: 0, copyDelay: remoteDelay },
  { name: 'Gating', note: 'sequencer', ackDelay: 2 * remoteDelay, copyDelay: remoteDelay },
  { name: 'Kafka', note: 'leader', ackDelay: 4 * remoteDelay, copyDelay: remoteDelay },
  { name: 'Consensus', note: 'leader', ackDelay: 2 * localDelay, copyDelay: localDelay },
];

/** Four ordering designs receive the same command, and their leaders crash at the same time. */
export default defineScene({
  description:
    'Each line is the leader of a different design, and all four receive the same withdrawal. The plain sequencer confirms it immediately, a gating sequencer waits for its standby, Kafka for its in-sync followers, and consensus for a majority. Then every leader crashes.',
  goal: 'Drag the crash (×) up until a design loses a confirmed withdrawal.',
  handles: {
    crashAt: {
      label: 'Every leader crashes',
      sign: 'crash',
      on: 'Plain',
      start: 205,
      from: 12,
      to: 210,
    },
  },
  play({ crashAt }) {
    const results = designs.map(({ name, note, ackDelay, copyDelay }) => {
      const events = [
        { on: name, at: localDelay + copyDelay, text: 'copied' },
        { on: name, at: localDelay + ackDelay, text: 'confirms' },
      ].filter(({ at }) => at <= crashAt);
      const isConfirmed = localDelay + ackDelay <= crashAt;
      return {
        name,
        note,
        events,
        isConfirmed,
        isLost: isConfirmed && localDelay + copyDelay > crashAt,
      };
    });
    const waiting = results.filter(({ isConfirmed }) => !isConfirmed).length;
    const hasLost = results.some(({ isLost }) => isLost);
    return {
      time: [0, end],
      actors: results.map(({ name, note, isConfirmed, isLost }) => ({
        name,
        note,
        role: 'leader',
        result: isLost ? 'lost' : isConfirmed ? 'safe' : 'retry',
        off: [[crashAt, end]],
        ...(isConfirmed && {
          is: isLost ? ('wrong' as const) : ('good' as const),
        }),
      })),
      marks: [
        ...results.flatMap(({ events }) => events),
        ...designs.map(({ name }, index) => ({
          on: name,
          at: crashAt,
          text: index === 0 ? 'all crash' : '',
          is: 'crash' as const,
        })),
      ],
      isReached: hasLost,
      headline: hasLost
        ? 'The plain sequencer loses a confirmed withdrawal.'
        : waiting === 0
          ? 'No design loses the withdrawal.'
          : 'No confirmed withdrawal is lost.',
      sentence: hasLost
        ? 'It confirmed the withdrawal, and crashed before its standby had a copy.'
        : waiting === 0
          ? 'All four had confirmed it, and had copied it to another node before the crash.'
          : 'The designs marked “retry” hadn’t confirmed it yet, so their client can retry.',
    };
  },
});
