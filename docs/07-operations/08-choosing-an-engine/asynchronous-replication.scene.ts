import { defineScene } from '../../../src/figures/scenes/scene.ts';

/** When the primary sends the sale to the standby. */
const replicateAt = 22;

/** A primary that replicates asynchronously crashes after confirming a sale. */
export default defineScene({
  description:
    'A PostgreSQL primary sells seat 3 to Ana, and replicates the sale to its standby a moment later. The primary crashes, the standby takes over, and Ben buys the next free seat.',
  goal: 'Drag the crash to a time at which seat 3 is sold twice.',
  handles: {
    crash: {
      label: 'The primary crashes',
      sign: 'crash',
      on: 'Primary',
      start: 32,
      from: 12,
      to: 34,
    },
  },
  play({ crash }) {
    const isCopied = crash > replicateAt;
    const bensSeat = isCopied ? 'seat 4' : 'seat 3';
    return {
      time: [0, 48],
      actors: [
        {
          name: 'Ana',
          result: 'seat 3',
          is: isCopied ? 'good' : 'wrong',
        },
        { name: 'Primary', role: 'leader', off: [[crash, 48]] },
        { name: 'Standby', role: 'follower' },
        {
          name: 'Ben',
          result: bensSeat,
          is: isCopied ? 'good' : 'wrong',
        },
      ],
      arrows: [
        { from: 'Ana', to: 'Primary', at: [2, 3], text: 'buy' },
        {
          from: 'Primary',
          to: 'Ana',
          at: [7, 8],
          text: 'seat 3',
          isReply: true,
        },
        ...(isCopied
          ? [
              {
                from: 'Primary',
                to: 'Standby',
                at: [replicateAt, replicateAt + 1],
                text: 'seat 3 sold',
              } as const,
            ]
          : []),
        { from: 'Ben', to: 'Standby', at: [crash + 8, crash + 9], text: 'buy' },
        {
          from: 'Standby',
          to: 'Ben',
          at: [crash + 13, crash + 14],
          text: bensSeat,
          isReply: true,
        },
      ],
      marks: [
        { on: 'Primary', at: crash, text: 'crashes', is: 'crash' },
        { on: 'Standby', at: crash + 3, text: 'now primary', role: 'leader' },
      ],
      isReached: !isCopied,
      headline: isCopied ? 'Ana and Ben have different seats.' : 'Seat 3 is sold twice.',
      sentence: isCopied
        ? 'Ana’s sale reached the standby before the crash.'
        : 'The primary confirmed Ana’s sale, and crashed before replicating it.',
    };
  },
});
