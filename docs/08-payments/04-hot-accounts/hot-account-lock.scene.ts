import {
  defineScene,
  type SceneArrow,
  type SceneEvent,
} from '../../../src/scenes/scene.ts';

const latency = 3;
const commitDuration = 5;
const perSecond = 4;
/** Mia closes the app after ten seconds. */
const timeout = 10 * perSecond;
const others = [
  { name: 'Ben', sent: 6, hue: 4 },
  { name: 'Mia', sent: 8, hue: 5 },
];

/** Unrelated payments queue for the lock on the bank's fee account. */
export default defineScene({
  description:
    "Ana, Ben and Mia make unrelated payments. Each also adds a cent to the bank's fee account, and locks that row until it commits.",
  goal: "Drag the round handle, Ana's commit, down until Mia's request times out.",
  handles: {
    stored: {
      label: "Ana's payment commits",
      sign: 'wait',
      on: 'fees',
      start: 13,
      from: 10,
      to: 40,
    },
  },
  play({ stored }) {
    const waited = (time: number) => `${Math.round(time / perSecond)} s`;
    const arrows: SceneArrow[] = [
      { from: 'Ana', to: 'fees', at: [4, 4 + latency], hue: 3 },
      { from: 'fees', to: 'Ana', at: [stored, stored + latency], hue: 3 },
    ];
    const marks: SceneEvent[] = [
      { on: 'fees', at: 4 + latency, text: 'locked', hue: 3 },
    ];
    const actors = others.map(({ name, sent, hue }, index) => {
      const committedAt = stored + (index + 1) * commitDuration;
      const time = committedAt + latency - sent;
      const givesUp = name === 'Mia' && time > timeout;
      arrows.push({ from: name, to: 'fees', at: [sent, sent + latency], hue });
      if (givesUp)
        marks.push({
          on: name,
          at: sent + timeout,
          text: 'times out',
          is: 'wrong',
        });
      else
        arrows.push({
          from: 'fees',
          to: name,
          at: [committedAt, committedAt + latency],
          hue,
        });
      return {
        name,
        result: waited(Math.min(time, givesUp ? timeout : time)),
        unit: givesUp ? 'timed out' : 'waited',
        is: givesUp ? 'wrong' : 'good',
      } as const;
    });
    const isLate = actors.some(({ is }) => is === 'wrong');
    return {
      time: [0, 54],
      actors: [
        {
          name: 'Ana',
          result: waited(stored + latency - 4),
          unit: 'waited',
          is: 'good',
        },
        ...actors,
        { name: 'fees', result: isLate ? '2' : '3', unit: 'cents earned' },
      ],
      arrows,
      marks,
      isReached: isLate,
      headline: isLate
        ? "Mia's payment times out waiting for the lock."
        : 'The three payments run one at a time.',
      sentence: isLate
        ? 'The only row that the payments share is the fee account.'
        : 'Each waits for the lock until the previous one has committed.',
    };
  },
});
