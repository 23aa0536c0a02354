import { defineScene, type SceneArrow, type SceneEvent } from '../../../src/figures/scenes/scene.ts';

const latency = 2;
const payments = [
  { name: 'Mia', euros: 50, sent: 2, isAnswered: true },
  { name: 'Ana', euros: 20, sent: 18, isAnswered: false },
  { name: 'Ben', euros: 20, sent: 34, isAnswered: true },
];

/** Two discrepancies of the same amount cancel out in the totals. */
export default defineScene({
  description:
    "An acquiring bank charges three cards for you, and its response for Ana is lost. At its daily cutoff, it writes a file of that day's charges.",
  goal: 'Drag the cutoff to a time at which the two totals are equal.',
  handles: {
    midnight: {
      label: 'Daily cutoff',
      sign: 'time',
      on: 'Acquirer',
      start: 50,
      from: 28,
      to: 52,
    },
  },
  play({ midnight }) {
    const booked = payments.filter(({ isAnswered }) => isAnswered);
    const charged = payments.filter(({ sent }) => sent + latency < midnight);
    const sum = (list: typeof payments) => list.reduce((euros, each) => euros + each.euros, 0);
    const areEqual = sum(booked) === sum(charged);
    const arrows = payments.flatMap(({ name, euros, sent, isAnswered }): SceneArrow[] => {
      const arrivesAt = sent + latency;
      return [
        {
          from: 'Ledger',
          to: 'Acquirer',
          at: [sent, arrivesAt],
          text: `charge ${name} €${euros}`,
        },
        {
          from: 'Acquirer',
          to: 'Ledger',
          at: [arrivesAt + 4, arrivesAt + 4 + latency],
          text: isAnswered ? 'charged' : 'lost',
          isReply: true,
          isLost: !isAnswered,
        },
      ];
    });
    const marks = booked.map(({ sent, euros }): SceneEvent => ({
      on: 'Ledger',
      at: sent + 2 * latency + 4,
      text: `records €${euros}`,
    }));
    marks.push({ on: 'Acquirer', at: midnight, text: 'cutoff' });
    return {
      time: [0, 56],
      actors: [
        {
          name: 'Ledger',
          result: `€${sum(booked)}`,
          unit: 'in total',
          is: 'wrong',
        },
        {
          name: 'Acquirer',
          result: `€${sum(charged)}`,
          unit: 'in its file',
          is: areEqual ? 'wrong' : 'good',
        },
      ],
      arrows,
      marks,
      isReached: areEqual,
      headline: areEqual ? "The totals match, but Ana's €20 is missing." : 'The totals differ by €20.',
      sentence: areEqual
        ? "The ledger is missing Ana's €20 and the file is missing Ben's, so the two differences cancel out."
        : "The acquirer charged Ana's card, and the ledger has no record of it.",
    };
  },
});
