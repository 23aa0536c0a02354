import type { Diagram } from '../../../src/figures/diagram/diagram.ts';
import {
  shopBoxes,
  shopCaptions,
  paymentScriptLine,
  shopSetupScript,
  shippedToStaleAddress,
  shopSystem,
} from '../../../src/figures/diagram/shop-diagram-parts.ts';

const system = shopSystem('fat');
const movesAt = (time: number) => `at ${time}ms client ana sends move ana to Bonn to users`;
const [paid, moved] = ['OrderPaid #7: lamp, Ana', 'UserMoved: Ana, Bonn'];

const diagram: Diagram = {
  ...shopCaptions,
  title: 'Event-carried state transfer',
  height: { wide: 326, narrow: 503 },
  boxes: shopBoxes('fat'),
  arrows: [
    ['orders', 'bus', 'order events'],
    ['users', 'bus', 'publishes addresses'],
    ['bus', 'shipping', 'delivers events with all the data'],
  ],

  cases: [
    {
      name: 'Normal case',
      system,
      script: [...shopSetupScript, paymentScriptLine(200), movesAt(260)],
      steps: [
        {
          at: 199,
          caption:
            'Each **event** carries the data that changed. The shipping service keeps a **local copy** of what it needs, so it never queries another service.',
          shows: { users: 'Ana: Berlin', shipping: 'Ana: Berlin' },
        },
        {
          at: 215,
          caption: 'Ana pays for her lamp. The `OrderPaid` event says what she bought, and who she is.',
          shows: { 'orders>bus': paid },
        },
        {
          at: 225,
          caption: 'The bus stores the event and delivers it to the shipping service.',
          shows: { bus: paid, 'bus>shipping': paid },
        },
        {
          at: 235,
          caption:
            'Shipping reads the address from its local copy and sends the parcel, without a single query.',
          shows: {
            shipping: '#7 to Berlin',
            'shipping>bus': 'OrderShipped #7',
          },
        },
        {
          at: 245,
          caption: 'The order service learns that the order has shipped.',
          shows: { 'bus>orders': 'OrderShipped #7' },
        },
        {
          at: 275,
          caption: 'Later, Ana moves. The user service owns her address, and publishes the new one.',
          shows: { users: 'Ana: Bonn', 'users>bus': moved },
        },
        {
          at: 285,
          caption: 'Until the event arrives, shipping’s copy still says Berlin.',
          shows: { shipping: 'Ana: Berlin', 'bus>shipping': moved },
        },
        {
          at: 305,
          caption:
            'The parcel left before Ana moved. Shipping’s copy now says Bonn, ready for her next order. The user service remains the **source of truth**.',
          shows: { shipping: 'Ana: Bonn', users: 'Ana: Bonn' },
        },
      ],
    },
    {
      name: 'User service down',
      system,
      script: [...shopSetupScript, 'at 190ms crash users', paymentScriptLine(200)],
      steps: [
        {
          at: 215,
          caption: 'The user service is down, and Ana pays for her lamp.',
          shows: { users: 'Crashed', 'orders>bus': paid },
        },
        {
          at: 225,
          caption: 'The event reaches shipping. It doesn’t contain an address.',
          shows: { 'bus>shipping': paid },
          predict: {
            question: 'Can shipping send the parcel?',
            options: ['Yes', 'No'],
            answer: 0,
          },
        },
        {
          at: 265,
          isSummary: true,
          caption:
            'Shipping has the address in its local copy, so it stays **available**. With event notification, this parcel would have to wait.',
          shows: {
            users: 'Crashed',
            shipping: '#7 to Berlin',
            orders: '#7 lamp: shipped',
          },
        },
      ],
    },
    {
      name: 'Stale copy',
      system,
      script: [...shopSetupScript, movesAt(200), paymentScriptLine(240)],
      goal: {
        text: 'Make the parcel go to Ana’s old address, Berlin.',
        hint: 'Drop `UserMoved`, so that `OrderPaid` reaches shipping before the retry does.',
        isMet: shippedToStaleAddress,
        solution: [1, 'drop bus>shipping'],
      },
      steps: [
        {
          at: 215,
          caption: 'This time, Ana moves to Bonn first, and pays right afterward.',
          shows: { 'users>bus': moved },
        },
        {
          at: 225,
          caption: 'The new address is on its way to shipping.',
          shows: { 'bus>shipping': moved, shipping: 'Ana: Berlin' },
        },
        {
          at: 255,
          caption: 'The copy is up to date, and Ana pays.',
          shows: { shipping: 'Ana: Bonn', 'orders>bus': paid },
        },
        {
          at: 265,
          caption: 'The bus delivers `OrderPaid`.',
          shows: { 'bus>shipping': paid },
        },
        {
          at: 305,
          isSummary: true,
          caption:
            'The parcel goes to Bonn, but only because `UserMoved` arrived before `OrderPaid`. Go back and change that.',
          shows: { shipping: '#7 to Bonn' },
        },
      ],
    },
  ],
};

export default diagram;
