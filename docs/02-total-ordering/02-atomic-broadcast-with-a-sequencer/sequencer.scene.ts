import { defineScene, type SceneEvent } from '../../../src/scenes/scene.ts';

const deposit = {
  text: '+100',
  hue: 4,
  sent: 2,
  at: 12,
  apply: (balance: number) => balance + 100,
};
const withdrawal = {
  text: '−80',
  hue: 3,
  sent: 7,
  apply: (balance: number) => (balance >= 80 ? balance - 80 : balance),
};
/** When command 2 reaches the replicas. */
const second = 30;

/** A sequencer numbers two concurrent commands, so message delays can't make the replicas disagree. */
export default defineScene({
  description:
    'Ana deposits €100 into an empty account while Ben withdraws €80. A sequencer numbers the two commands and sends them to both replicas.',
  goal: 'Drag the envelopes to make the replicas disagree. Try it in both modes.',
  handles: {
    order: {
      label: 'Replicas apply commands',
      start: 0,
      options: ['in sequence order', 'in arrival order'],
    },
    taken: {
      label: '−80 reaches the sequencer',
      sign: 'message',
      on: 'sequencer',
      start: 18,
      from: 9,
      to: 20,
    },
    one: {
      label: 'Command 1 reaches replica 1',
      sign: 'message',
      on: 'replica 1',
      start: 23,
      from: 21,
      to: 38,
    },
    two: {
      label: 'Command 1 reaches replica 2',
      sign: 'message',
      on: 'replica 2',
      start: 25,
      from: 21,
      to: 38,
    },
  },
  play({ order, taken, one, two }) {
    const waits = order === 0;
    const numbered = [deposit, { ...withdrawal, at: taken }].sort(
      (a, b) => a.at - b.at,
    );
    const replicas = [
      replica('replica 1', one),
      replica('replica 2', two),
    ] as const;
    const differ = replicas[0].balance !== replicas[1].balance;

    function replica(on: string, first: number) {
      const received = numbered.map((command, index) => ({
        ...command,
        at: index === 0 ? first : second,
      }));
      // In sequence order, a replica buffers command 2 until it has command 1.
      const applied = waits
        ? received.map((command) => ({
            ...command,
            at: Math.max(command.at, first),
          }))
        : received.toSorted((a, b) => a.at - b.at);
      let balance = 0;
      const marks = applied.map(({ at, hue, apply }): SceneEvent => {
        balance = apply(balance);
        return { on, at, hue, text: `€${balance}` };
      });
      return { on, balance, marks, received };
    }

    const actor = ({ on, balance }: (typeof replicas)[number]) =>
      ({
        name: on,
        result: `€${balance}`,
        is: differ ? 'wrong' : 'good',
      }) as const;
    return {
      time: [0, 40],
      actors: [
        actor(replicas[0]),
        { name: 'ATMs' },
        { name: 'sequencer' },
        actor(replicas[1]),
      ],
      arrows: [
        ...numbered.map(({ text, hue, sent, at }) => ({
          from: 'ATMs',
          to: 'sequencer',
          at: [sent, at] as const,
          text,
          hue,
        })),
        ...replicas.flatMap(({ on, received }) =>
          received.map(({ at, hue }, index) => ({
            from: 'sequencer',
            to: on,
            at: [numbered[index]!.at, at] as const,
            text: `#${index + 1}`,
            hue,
          })),
        ),
      ],
      marks: replicas.flatMap(({ marks }) => marks),
      isReached: differ,
      headline: differ
        ? 'The replicas have diverged.'
        : `Both replicas end at €${replicas[0].balance}.`,
      sentence: differ
        ? 'They ignored the sequence numbers, and received the commands in different orders.'
        : waits
          ? `Each replica applies #1 (${numbered[0]!.text}) before #2 (${numbered[1]!.text}), whichever arrives first.`
          : 'They happened to receive the commands in the same order.',
    };
  },
});
