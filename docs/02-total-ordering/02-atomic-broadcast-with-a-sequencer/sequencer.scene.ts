import { defineScene, type SceneEvent } from '../../../src/figures/scenes/scene.ts';

const deposit = {
  text: '+100',

  at: 5,
  apply: (balance: number) => balance + 100,
};
const withdrawal = {
  text: '−80',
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
      on: 'Sequencer',
      start: 15,
      from: 1,
      to: 16,
    },
    one: {
      label: 'Command 1 reaches replica 1',
      sign: 'message',
      on: 'Replica 1',
      start: 18,
      from: 17,
      to: 38,
    },
    two: {
      label: 'Command 1 reaches replica 2',
      sign: 'message',
      on: 'Replica 2',
      start: 20,
      from: 17,
      to: 38,
    },
  },
  play({ order, taken, one, two }) {
    const waits = order === 0;
    const numbered = [deposit, { ...withdrawal, at: taken }].sort((a, b) => a.at - b.at);
    const replicas = [replica('Replica 1', one), replica('Replica 2', two)] as const;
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
      const marks = applied.map(({ at, apply }): SceneEvent => {
        const before = balance;
        balance = apply(balance);
        return { on, at, text: balance === before ? 'rejects' : `€${balance}` };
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

        { name: 'Sequencer', role: 'leader' },
        actor(replicas[1]),
      ],
      arrows: replicas.flatMap(({ on, received }) =>
        received.map(({ at, text }, index) => ({
          from: 'Sequencer',
          to: on,
          at: [numbered[index]!.at, at] as const,
          text: `#${index + 1}: ${text}`,
        })),
      ),
      marks: [
        ...replicas.flatMap(({ marks }) => marks),
        ...numbered.map(({ text, at }) => ({
          on: 'Sequencer',
          at,
          text: `gets ${text}`,
        })),
      ],
      isReached: differ,
      headline: differ ? 'The replicas have diverged.' : `Both replicas end at €${replicas[0].balance}.`,
      sentence: differ
        ? `They applied the commands as they arrived, and ${one > two ? 'Replica 1' : 'Replica 2'} received #2 before #1.`
        : waits
          ? `Each replica applies #1 (${numbered[0]!.text}) before #2 (${numbered[1]!.text}), whichever arrives first.`
          : 'They happened to receive the commands in the same order.',
    };
  },
});
