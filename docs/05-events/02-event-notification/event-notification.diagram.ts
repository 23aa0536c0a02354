import type { Diagram } from '../../../src/figures/diagram/diagram.ts';
import {
  shopBoxes,
  shopCaptions,
  paymentScriptLine,
  shopSetupScript,
  shopSystem,
} from '../../../src/figures/diagram/shop-diagram-parts.ts';

const system = shopSystem('thin');
const script = [...shopSetupScript, paymentScriptLine(200)];

const diagram: Diagram = {
  ...shopCaptions,
  title: 'Event notification',
  height: { wide: 278, narrow: 455 },
  boxes: shopBoxes('thin'),
  routes: [
    { between: ['shipping', 'orders'], narrow: [[14, 405]] },
    { between: ['shipping', 'users'], narrow: [[326, 405]] },
  ],
  arrows: [
    ['orders', 'bus', '1. publishes event'],
    ['bus', 'shipping', '2. delivers event (ID only)'],
    ['shipping', 'orders', '3. queries order'],
    ['shipping', 'users', '4. queries user'],
  ],

  cases: [
    {
      name: 'Normal case',
      system,
      script,
      steps: [
        {
          at: 199,
          caption:
            'A service publishes a small **event** to announce that something happened. A subscriber that needs the details **queries** the services that own them.',
          shows: { orders: '#7 lamp: placed', users: 'Ana: Berlin' },
        },
        {
          at: 215,
          caption:
            'Ana pays for her lamp. The order service publishes `OrderPaid`, with nothing but the order’s ID. It doesn’t know who subscribes.',
          shows: { orders: '#7 lamp: paid', 'orders>bus': 'OrderPaid #7' },
        },
        {
          at: 225,
          caption: 'The bus stores the event and delivers it to its subscriber, the shipping service.',
          shows: { bus: 'OrderPaid #7', 'bus>shipping': 'OrderPaid #7' },
        },
        {
          at: 235,
          caption: 'The event doesn’t say what to ship or where, so shipping queries the order service.',
          shows: {
            shipping: '#7 needs details (pending)',
            'shipping>orders': 'Order #7?',
          },
        },
        {
          at: 245,
          caption: 'The order is a lamp for Ana.',
          shows: { 'orders>shipping': 'lamp for Ana' },
        },
        {
          at: 255,
          caption: 'Ana’s address belongs to the user service. That takes a second query.',
          shows: { 'shipping>users': 'Address?' },
        },
        {
          at: 265,
          caption: 'The user service returns her current address.',
          shows: { 'users>shipping': 'Ana: Berlin' },
        },
        {
          at: 275,
          caption: 'Shipping sends the parcel, and publishes an event of its own.',
          shows: {
            shipping: '#7 to Berlin',
            'shipping>bus': 'OrderShipped #7',
          },
        },
        {
          at: 285,
          caption: 'The order service subscribes to `OrderShipped`.',
          shows: { 'bus>orders': 'OrderShipped #7' },
        },
        {
          at: 305,
          caption:
            '`OrderPaid` carried only an ID, so shipping had to query the order and then the address before it sent the parcel. Nobody called shipping, but it needed two other services to be up.',
          shows: { orders: '#7 lamp: shipped' },
        },
      ],
    },
    {
      name: 'Shipping down',
      system,
      script: [...script, 'at 190ms crash shipping', 'at 300ms restart shipping'],
      steps: [
        {
          at: 199,
          caption: 'The shipping service is down, and Ana is about to pay.',
          shows: { shipping: 'Crashed', orders: '#7 lamp: placed' },
          predict: {
            question: 'What happens to her payment?',
            options: ['It fails', 'It succeeds', 'It waits for shipping'],
            answer: 1,
          },
        },
        {
          at: 215,
          caption: 'The payment succeeds. A publisher doesn’t depend on its subscribers.',
          shows: { orders: '#7 lamp: paid', 'orders>bus': 'OrderPaid #7' },
        },
        {
          at: 225,
          caption: 'The delivery fails, so the bus keeps the event.',
          shows: { bus: 'OrderPaid #7', 'bus>shipping': 'OrderPaid #7 (lost)' },
        },
        {
          at: 325,
          caption:
            'Shipping restarts. The bus redelivers the event until it’s acknowledged: this is **at-least-once delivery**.',
          shows: { 'bus>shipping': 'OrderPaid #7' },
        },
        {
          at: 335,
          caption: 'Shipping continues as in the normal case: it queries the order.',
          shows: { 'shipping>orders': 'Order #7?' },
        },
        {
          at: 405,
          isSummary: true,
          caption:
            'After both queries, the parcel leaves. The outage delayed it, but nothing was lost, because the bus kept the event until shipping was back.',
          shows: { orders: '#7 lamp: shipped', shipping: '#7 to Berlin' },
        },
      ],
    },
    {
      name: 'User service down',
      system,
      script: [...script, 'at 190ms crash users', 'at 400ms restart users'],
      steps: [
        {
          at: 245,
          caption:
            'The user service is down. Ana has paid, and shipping has received the event and looked up the order.',
          shows: { users: 'Crashed', 'orders>shipping': 'lamp for Ana' },
          predict: {
            question: 'Can shipping send the parcel?',
            options: ['Yes', 'No'],
            answer: 1,
          },
        },
        {
          at: 255,
          caption: 'Only the user service has the address, and the query fails.',
          shows: {
            'shipping>users': 'Address? (lost)',
            shipping: '#7 needs details (pending)',
          },
        },
        {
          at: 355,
          caption:
            'Shipping retries. It’s running, but it can’t do its job: the queries tie its **availability** to that of the other services.',
          shows: { 'shipping>users': 'Address? (lost)' },
        },
        {
          at: 475,
          caption: 'The user service restarts, and the next retry gets through.',
          shows: { 'shipping>users': 'Address?' },
        },
        {
          at: 485,
          caption: 'The user service returns the address.',
          shows: { 'users>shipping': 'Ana: Berlin' },
        },
        {
          at: 525,
          isSummary: true,
          caption:
            'The parcel finally leaves. It was delayed for the whole outage, because only the user service had the address.',
          shows: { orders: '#7 lamp: shipped', shipping: '#7 to Berlin' },
        },
      ],
    },
  ],
};

export default diagram;
