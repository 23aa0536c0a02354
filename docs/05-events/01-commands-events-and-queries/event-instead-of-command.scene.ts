import { defineScene } from '../../../src/scenes/scene.ts';

/** When the shipping service receives the event. */
const receivedAt = 14;

/** The order service publishes OrderShipped before anyone has checked the stock. */
export default defineScene({
  description:
    'Ana orders a lamp. The order service should send shipping a command, which can be rejected. Instead it publishes the event OrderShipped and invoices her, before anyone has checked the stock.',
  goal: 'Drag “sold out” up, so that lamps run out before the OrderShipped event arrives.',
  handles: {
    gone: {
      label: 'Lamps sell out',
      sign: 'time',
      on: 'shipping',
      start: 30,
      from: 4,
      to: 34,
    },
  },
  play({ gone }) {
    const hasLamp = receivedAt < gone;
    return {
      time: [0, 36],
      actors: [
        {
          name: 'Ana',
          result: '€40',
          unit: hasLamp ? 'for a lamp' : 'for nothing',
          is: hasLamp ? 'good' : 'wrong',
        },
        { name: 'orders' },
        { name: 'shipping' },
      ],
      arrows: [
        { from: 'Ana', to: 'orders', at: [1, 4], text: 'order', hue: 2 },
        {
          from: 'orders',
          to: 'shipping',
          at: [8, receivedAt],
          text: 'OrderShipped',
          hue: 3,
        },
        { from: 'orders', to: 'Ana', at: [13, 16], text: 'invoice', hue: 4 },
        ...(hasLamp
          ? [
              {
                from: 'shipping',
                to: 'Ana',
                at: [19, 32],
                text: 'lamp',
                hue: 1,
              } as const,
            ]
          : []),
      ],
      marks: [
        {
          on: 'shipping',
          at: receivedAt,
          text: hasLamp ? 'sent' : 'none',
          is: hasLamp ? 'good' : 'wrong',
        },
        { on: 'shipping', at: gone, text: 'sold out', hue: 1 },
      ],
      isReached: !hasLamp,
      headline: hasLamp
        ? 'Ana gets the lamp that she pays for.'
        : 'Ana pays for nothing.',
      sentence: hasLamp
        ? 'The event was published before anyone checked the stock. This time, a lamp was available.'
        : 'The event says that the order has shipped, but the shipping service has no lamp.',
    };
  },
});
