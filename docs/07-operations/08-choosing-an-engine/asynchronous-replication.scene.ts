import { defineScene } from '../../../src/scenes/scene.ts';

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
      on: 'primary',
      start: 32,
      from: 12,
      to: 34,
    },
  },
  play({ crash }) {
    const isCopied = crash > replicateAt;
    return {
      time: [0, 48],
      actors: [
        {
          name: 'Ana',
          result: '3',
          unit: 'is her seat',
          is: isCopied ? 'good' : 'wrong',
        },
        { name: 'primary', off: [[crash, 48]] },
        { name: 'standby' },
        {
          name: 'Ben',
          result: isCopied ? '4' : '3',
          unit: 'is his seat',
          is: isCopied ? 'good' : 'wrong',
        },
      ],
      arrows: [
        { from: 'Ana', to: 'primary', at: [2, 5], text: 'buy', hue: 2 },
        { from: 'primary', to: 'Ana', at: [7, 10], text: '3', hue: 4 },
        ...(isCopied
          ? [
              {
                from: 'primary',
                to: 'standby',
                at: [replicateAt, replicateAt + 3],
                text: '3',
                hue: 4,
              } as const,
            ]
          : []),
        {
          from: 'Ben',
          to: 'standby',
          at: [crash + 4, crash + 7],
          text: 'buy',
          hue: 2,
        },
        {
          from: 'standby',
          to: 'Ben',
          at: [crash + 9, crash + 12],
          text: isCopied ? '4' : '3',
          hue: 4,
        },
      ],
      marks: [{ on: 'primary', at: crash, text: '', is: 'crash' }],
      isReached: !isCopied,
      headline: isCopied
        ? 'Ana and Ben have different seats.'
        : 'Seat 3 is sold twice.',
      sentence: isCopied
        ? 'Ana’s sale reached the standby before the crash.'
        : 'The primary confirmed Ana’s sale, and crashed before replicating it.',
    };
  },
});
