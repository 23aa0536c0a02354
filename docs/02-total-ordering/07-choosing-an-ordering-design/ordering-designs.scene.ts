import { defineScene } from '../../../src/scenes/scene.ts';

/** One-way latencies, in milliseconds. */
const near = 10;
const far = 40;
const takesOverAfter = 25;
const end = 220;

/** How long each design waits before it confirms a command, and when its next leader has a copy. */
const designs = [
  { name: 'sequencer', waits: 0, copied: far },
  { name: 'gating', waits: 2 * far, copied: far },
  { name: 'Kafka', waits: 4 * far, copied: far },
  { name: 'consensus', waits: 2 * near, copied: near },
];

/** Four ordering designs receive the same command, and their leaders crash at the same time. */
export default defineScene({
  description:
    'Each line is the leader of a different design, and all four receive the same withdrawal. The plain sequencer confirms it immediately, a gating sequencer waits for its standby, Kafka for all in-sync replicas, and consensus for a majority. Then every leader crashes.',
  goal: 'Drag the crash (×) up until a design loses a confirmed withdrawal.',
  handles: {
    death: {
      label: 'Every leader crashes',
      sign: 'crash',
      on: 'sequencer',
      start: 205,
      from: 12,
      to: 210,
    },
  },
  play({ death }) {
    const results = designs.map(({ name, waits, copied }) => {
      const confirmed = near + waits;
      const isConfirmed = confirmed <= death;
      return {
        name,
        confirmed,
        isConfirmed,
        isLost: isConfirmed && near + copied > death + takesOverAfter,
      };
    });
    const waiting = results.filter(({ isConfirmed }) => !isConfirmed).length;
    const lost = results.find(({ isLost }) => isLost);
    return {
      time: [0, end],
      actors: results.map(({ name, isConfirmed, isLost }) => ({
        name,
        result: isLost ? 'lost' : isConfirmed ? 'safe' : 'retry',
        off: [[death, end]],
        ...(isConfirmed && {
          is: isLost ? ('wrong' as const) : ('good' as const),
        }),
      })),
      marks: results.flatMap(({ name, confirmed, isConfirmed }) => [
        ...(isConfirmed
          ? [{ on: name, at: confirmed, text: 'confirmed', hue: 3 }]
          : []),
        { on: name, at: death, text: '', is: 'crash' as const },
      ]),
      isReached: lost !== undefined,
      headline: lost
        ? `The ${lost.name} loses a confirmed withdrawal.`
        : waiting === 0
          ? 'No design loses the withdrawal.'
          : 'No confirmed withdrawal is lost.',
      sentence:
        waiting === 0
          ? 'All four had confirmed it, and had replicated it to another node before the crash.'
          : 'The designs marked “retry” hadn’t confirmed it yet, so their client can retry.',
    };
  },
});
