import { defineScene, type SceneArrow } from './scene.ts';

/** When the phone sends the payment, and when the response arrives. */
const sent = 9;
const answered = 19;
const laptop = 28;

/** A lost response makes a customer retry a payment from a second device. */
export const retryFromSecondDevice = defineScene({
  description:
    'Ana sends a €40 payment from her phone on a train, and loses her signal in a tunnel. If the phone has received no response when she gets home, she retries from her laptop.',
  goal: 'Drag the loss of signal to a time at which Ana pays twice.',
  handles: {
    tunnel: { label: 'The train enters a tunnel', sign: 'cut', on: 'phone', start: 23, from: 5, to: 26 },
  },
  play({ tunnel }) {
    const isPaid = tunnel > sent;
    const isAnswered = tunnel > answered;
    const paid = (isPaid ? 1 : 0) + (isAnswered ? 0 : 1);
    const isTwice = paid === 2;
    const payment = (from: string, at: number): SceneArrow => ({
      from,
      to: 'bank',
      at: [at, at + 4],
      text: 'pay 40',
      hue: 3,
    });
    const done = (to: string, at: number): SceneArrow => ({
      from: 'bank',
      to,
      at: [at, at + 4],
      text: 'done',
      hue: 4,
    });
    return {
      time: [0, 42],
      actors: [
        { name: 'phone', off: [[tunnel, laptop - 2]] },
        { name: 'bank', result: `€${40 * paid}`, unit: 'paid', is: isTwice ? 'wrong' : 'good' },
        { name: 'laptop' },
      ],
      arrows: [
        { ...payment('phone', sent), isLost: !isPaid },
        ...(isPaid ? [{ ...done('phone', answered - 4), isLost: !isAnswered }] : []),
        ...(isAnswered ? [] : [payment('laptop', laptop), done('laptop', laptop + 6)]),
      ],
      isReached: isTwice,
      headline: isTwice ? 'Ana has paid twice.' : 'Ana has paid once.',
      sentence: isTwice
        ? 'The bank executed the payment, but its response was lost in the tunnel.'
        : isPaid
          ? 'The phone received the response before the tunnel.'
          : "The phone's request was lost, so the bank received only the laptop's.",
    };
  },
});
