import { defineScene } from '../../../src/figures/scenes/scene.ts';

/** When the price that n2 writes arrives. */
const correctedAt = 27;

/** A paused leader resumes and completes a stale write. */
export default defineScene({
  description:
    'The leader, n1, reads a mistyped price of €10 and pauses before writing it to the database. n2 takes over and writes the correct price, €110.',
  goal: 'Drag the end of n1’s pause so that the final price is €10.',
  handles: {
    resumeAt: {
      label: 'n1 resumes',
      sign: 'wake',
      on: 'n1',
      start: 12,
      from: 9,
      to: 38,
    },
  },
  play({ resumeAt }) {
    const arrivesAt = resumeAt + 4;
    const isWrong = arrivesAt > correctedAt;
    return {
      time: [0, 43],
      actors: [
        { name: 'n1', role: 'leader', note: 'leader', off: [[4, resumeAt]] },
        {
          name: 'Database',
          result: isWrong ? '€10' : '€110',
          unit: 'stored price',
          is: isWrong ? 'wrong' : 'good',
        },
        { name: 'n2', role: 'follower', note: 'follower' },
      ],
      arrows: [
        {
          from: 'n1',
          to: 'Database',
          at: [resumeAt + 1, arrivesAt],
          text: 'write €10',
        },
        {
          from: 'n2',
          to: 'Database',
          at: [correctedAt - 4, correctedAt],
          text: 'write €110',
        },
      ],
      marks: [
        { on: 'n1', at: 0, text: 'reads €10' },
        { on: 'n1', at: 4, text: 'pauses' },
        { on: 'n1', at: resumeAt, text: 'resumes' },
        { on: 'n2', at: 8, text: 'now leader', role: 'leader' },
      ],
      isReached: isWrong,
      headline: isWrong ? 'The stale price of €10 wins.' : 'The price is €110.',
      sentence: isWrong
        ? 'n1 can’t tell that it was paused, and overwrites the newer price.'
        : 'n1’s write arrives first, and n2 overwrites it.',
    };
  },
});
