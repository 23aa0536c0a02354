import { defineScene, type SceneArrow, type SceneEvent } from '../../../src/figures/scenes/scene.ts';

const latency = 1;
const commitDuration = 6;
const perSecond = 4;
/** Mia closes the app after ten seconds. */
const timeout = 10 * perSecond;
const others = [
  { name: 'Ben', sent: 7 },
  { name: 'Mia', sent: 12 },
];

/** Unrelated payments queue for the lock on the bank's fee account. */
export default defineScene({
  description:
    "Ana, Ben and Mia make unrelated payments. Each also adds a cent to the bank's fee account, and locks that row until it commits. Mia's app gives up after 10 seconds.",
  goal: "Drag the hourglass, Ana's commit, down until Mia's request times out.",
  handles: {
    unlockAt: {
      label: "Ana's payment commits",
      sign: 'wait',
      on: 'Fees',
      start: 22,
      from: 17,
      to: 44,
    },
  },
  play({ unlockAt }) {
    const waited = (time: number) => `${Math.round(time / perSecond)} s`;
    const arrows: SceneArrow[] = [
      { from: 'Ana', to: 'Fees', at: [2, 2 + latency], text: 'pay, locks' },
      {
        from: 'Fees',
        to: 'Ana',
        at: [unlockAt, unlockAt + latency],
        text: 'Ana done',
        isReply: true,
      },
    ];
    const marks: SceneEvent[] = [];
    const actors = others.map(({ name, sent }, index) => {
      const committedAt = unlockAt + (index + 1) * commitDuration;
      const time = committedAt + latency - sent;
      const timesOut = name === 'Mia' && time > timeout;
      arrows.push({
        from: name,
        to: 'Fees',
        at: [sent, sent + latency],
        text: 'pay, waits',
      });
      if (timesOut)
        marks.push({
          on: name,
          at: sent + timeout,
          text: 'times out',
          is: 'wrong',
        });
      else
        arrows.push({
          from: 'Fees',
          to: name,
          at: [committedAt, committedAt + latency],
          text: `${name} done`,
          isReply: true,
        });
      return {
        name,
        result: waited(Math.min(time, timesOut ? timeout : time)),
        unit: timesOut ? 'timed out' : 'waited',
        is: timesOut ? 'wrong' : 'good',
      } as const;
    });
    const isLate = actors.some(({ is }) => is === 'wrong');
    return {
      time: [0, 56],
      actors: [
        {
          name: 'Ana',
          result: waited(unlockAt + latency - 2),
          unit: 'waited',
          is: 'good',
        },
        ...actors,
        { name: 'Fees' },
      ],
      arrows,
      marks,
      isReached: isLate,
      headline: isLate
        ? "Mia's payment times out waiting for the lock."
        : 'The three payments run one at a time.',
      sentence: isLate
        ? 'She waits behind Ana and Ben for the fee account, the only row that their payments share.'
        : 'Each waits for the lock until the previous one has committed.',
    };
  },
});
