import { defineScene } from '../../../src/figures/scenes/scene.ts';

/** When the shipping service receives the event. */
const receivedAt = 14;

/** The order service publishes OrderShipped before anyone has checked the stock. */
export default defineScene({
  description:
    'Ana orders a lamp. The order service should send shipping a command, which can be rejected. Instead it publishes the event OrderShipped and invoices her, before anyone has checked the stock.',
  goal: 'Drag “sold out” up, so that lamps run out before the OrderShipped event arrives.',
  handles: {
    soldOutAt: {
      label: 'Lamps sell out',
      sign: 'time',
      on: 'Shipping',
      start: 30,
      from: 4,
      to: 34,
    },
  },
  play({ soldOutAt }) {
    const hasLamp = receivedAt < soldOutAt;
    return {
      time: [0, 36],
      actors: [
        {
          name: 'Ana',
          result: '€40',
          unit: hasLamp ? 'for a lamp' : 'for nothing',
          is: hasLamp ? 'good' : 'wrong',
        },
        { name: 'Orders' },
        { name: 'Shipping' },
      ],
      arrows: [
        { from: 'Ana', to: 'Orders', at: [1, 4], text: 'order a lamp' },
        {
          from: 'Orders',
          to: 'Shipping',
          at: [9, receivedAt],
          text: 'OrderShipped',
        },
        { from: 'Orders', to: 'Ana', at: [12, 15], text: 'invoice: €40' },
        ...(hasLamp
          ? [
              {
                from: 'Shipping',
                to: 'Ana',
                at: [19, 26],
                text: 'lamp',
              } as const,
            ]
          : []),
      ],
      marks: [
        {
          on: 'Shipping',
          at: receivedAt,
          text: hasLamp ? 'in stock' : 'no lamp',
          is: hasLamp ? 'good' : 'wrong',
        },
        { on: 'Shipping', at: soldOutAt, text: 'sold out' },
      ],
      isReached: !hasLamp,
      headline: hasLamp ? 'Ana gets the lamp that she pays for.' : 'Ana pays for nothing.',
      sentence: hasLamp
        ? 'The event was published before anyone checked the stock. This time, a lamp was available.'
        : 'The event says that the order has shipped, but the shipping service has no lamp.',
    };
  },
});
