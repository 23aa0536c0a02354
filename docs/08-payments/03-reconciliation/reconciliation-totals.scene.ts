import {
  defineScene,
  type SceneArrow,
  type SceneEvent,
} from '../../../src/scenes/scene.ts';

const latency = 4;
const payments = [
  { name: 'Mia', euros: 50, sent: 4, isAnswered: true, hue: 4 },
  { name: 'Ana', euros: 20, sent: 18, isAnswered: false, hue: 3 },
  { name: 'Ben', euros: 20, sent: 32, isAnswered: true, hue: 5 },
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
      on: 'acquirer',
      start: 49,
      from: 24,
      to: 52,
    },
  },
  play({ midnight }) {
    const booked = payments.filter(({ isAnswered }) => isAnswered);
    const charged = payments.filter(({ sent }) => sent + latency < midnight);
    const sum = (list: typeof payments) =>
      list.reduce((euros, each) => euros + each.euros, 0);
    const areEqual = sum(booked) === sum(charged);
    const arrows = payments.flatMap(
      ({ name, euros, sent, isAnswered, hue }): SceneArrow[] => {
        const arrives = sent + latency;
        return [
          {
            from: 'ledger',
            to: 'acquirer',
            at: [sent, arrives],
            text: `${name} ${euros}`,
            hue,
          },
          {
            from: 'acquirer',
            to: 'ledger',
            at: [arrives + 1, arrives + 1 + latency],
            hue,
            isLost: !isAnswered,
          },
        ];
      },
    );
    const marks = booked.map(({ sent, hue }): SceneEvent => ({
      on: 'ledger',
      at: sent + 2 * latency + 1,
      text: 'recorded',
      hue,
    }));
    return {
      time: [0, 56],
      actors: [
        {
          name: 'ledger',
          result: `€${sum(booked)}`,
          unit: 'in total',
          is: 'wrong',
        },
        {
          name: 'acquirer',
          result: `€${sum(charged)}`,
          unit: 'in its file',
          is: areEqual ? 'wrong' : 'good',
        },
      ],
      arrows,
      marks,
      isReached: areEqual,
      headline: areEqual
        ? "The totals match, but Ana's €20 is missing."
        : 'The totals differ by €20.',
      sentence: areEqual
        ? "The ledger is missing Ana's €20 and the file is missing Ben's, so the two differences cancel out."
        : "The acquirer charged Ana's card, and the ledger has no record of it.",
    };
  },
});
