import { defineScene } from '../../../src/scenes/scene.ts';

/** When the price that n2 writes arrives. */
const corrected = 27;

/** A paused leader resumes and completes a stale write. */
export default defineScene({
  description:
    'The leader, n1, reads a mistyped price of €10 and pauses before writing it to the database. n2 takes over and writes the correct price, €110.',
  goal: 'Drag the end of n1’s pause so that the final price is €10.',
  handles: {
    wakes: {
      label: 'n1 resumes',
      sign: 'wake',
      on: 'n1',
      start: 12,
      from: 9,
      to: 38,
    },
  },
  play({ wakes }) {
    const arrives = wakes + 4;
    const isWrong = arrives > corrected;
    return {
      time: [0, 43],
      actors: [
        { name: 'n1', off: [[6, wakes]] },
        {
          name: 'database',
          result: isWrong ? '€10' : '€110',
          unit: 'stored price',
          is: isWrong ? 'wrong' : 'good',
        },
        { name: 'n2' },
      ],
      arrows: [
        { from: 'n1', to: 'database', at: [wakes + 1, arrives], hue: 3 },
        {
          from: 'n2',
          to: 'database',
          at: [corrected - 4, corrected],
          text: '110',
          hue: 4,
        },
      ],
      marks: [
        { on: 'n1', at: 4, text: 'reads 10', hue: 3 },
        { on: 'n2', at: 16, text: 'elected' },
      ],
      isReached: isWrong,
      headline: isWrong ? 'The stale price of €10 wins.' : 'The price is €110.',
      sentence: isWrong
        ? 'n1 can’t tell that it was paused, and overwrites the newer price.'
        : 'n1’s write arrives first, and n2 overwrites it.',
    };
  },
});
