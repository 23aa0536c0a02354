import { failRequirement, failWithCause, recordStep, shortSequences } from '#suite';
import { it } from 'vitest';
import {
  decide,
  evolve,
  initialState,
  type OrderCommand,
  type OrderEvent,
} from '#exercise/events/event-sourced-order';

const euros = (cents: number) => `€${cents / 100}`;
const placed = (priceCents: number, totalCents = priceCents): OrderEvent => ({
  type: 'OrderPlaced',
  priceCents,
  totalCents,
});
const paid = (cents: number): OrderEvent => ({ type: 'PaymentReceived', cents });
const shipped: OrderEvent = { type: 'OrderShipped' };
const place = (priceCents: number): OrderCommand => ({ type: 'PlaceOrder', priceCents });
const pay = (cents: number): OrderCommand => ({ type: 'PayOrder', cents });
const ship: OrderCommand = { type: 'ShipOrder' };

/** Only the fields that the task names, so an event can have others. */
function describeMessage(message: OrderEvent | OrderCommand): string {
  const { type } = message;
  if (type === 'OrderPlaced')
    return `${type} (priceCents: ${message.priceCents}, totalCents: ${message.totalCents})`;
  if (type === 'PlaceOrder') return `${type} (priceCents: ${message.priceCents})`;
  return type === 'PayOrder' || type === 'PaymentReceived' ? `${type} (cents: ${message.cents})` : type;
}

const describeEvents = (events: readonly OrderEvent[]) =>
  events.map((event) => `\`${describeMessage(event)}\``).join(', ') || 'no events';

function replay(history: readonly OrderEvent[]) {
  let order = initialState();
  for (const event of history)
    try {
      order = evolve(order, { ...event });
    } catch (error) {
      failWithCause(
        `Ana’s order can’t be loaded any more: \`evolve\` throws “${(error as Error).message}” for ${describeEvents([event])}, which has already happened.\nThe log has ${describeEvents(history)}`,
        error,
      );
    }
  return order;
}

/** The tests see the state only through `decide`, so a solution can represent it in any way. */
function execute(history: readonly OrderEvent[], command: OrderCommand) {
  const order = replay(history);
  // The shop has other orders too, so state that is kept outside `order` gets mixed up.
  replay([placed(700)]);
  try {
    return decide(order, { ...command });
  } catch (error) {
    const { name = 'Error' } = error as Partial<Error>;
    if (name === 'CommandRejected') return 'rejected';
    // These aren't attempts to reject the command.
    if (/^(Type|Reference|Unfinished|EndlessLoop)Error$/.test(name)) throw error;
    return failWithCause(
      'To reject a command, throw `new CommandRejected(…)`. The shop treats any other error as a crash.',
      error,
    );
  }
}

function fail(
  consequence: string,
  history: readonly OrderEvent[],
  command: OrderCommand,
  result: string,
  requirement?: number,
) {
  recordStep(`The log has ${describeEvents(history)}`);
  recordStep(`Your \`evolve\` turns that into \`${JSON.stringify(replay(history))}\``);
  recordStep(`Your \`decide\` gets \`${describeMessage(command)}\`, and ${result}`);
  failRequirement(requirement, consequence);
}

function checkAccepted(
  history: OrderEvent[],
  command: OrderCommand,
  event: OrderEvent,
  ifRejected: string,
  requirement?: number,
) {
  const result = execute(history, command);
  if (result === 'rejected') return fail(ifRejected, history, command, 'rejects it', requirement);
  const [actual, expected] = [describeEvents(result), describeEvents([event])];
  if (actual !== expected)
    fail(
      `Ana’s log should gain ${expected}, but it gains ${actual}.`,
      history,
      command,
      `returns ${actual}`,
      requirement,
    );
}

function checkRejected(
  history: OrderEvent[],
  command: OrderCommand,
  ifAccepted: string,
  requirement?: number,
) {
  const result = execute(history, command);
  if (result === 'rejected') return;
  const consequence =
    result.length > 0
      ? ifAccepted
      : `The sender of \`${command.type}\` is told that it worked, although nothing happened. Throw \`CommandRejected\` instead of returning no events.`;
  fail(consequence, history, command, `returns ${describeEvents(result)}`, requirement);
}

it(
  'places an order once, at today’s total',
  {
    meta: {
      requirement: 1,
      hint: [
        'What does the state say about an order that already exists, and what does the event have to record?',
        'Reject the command if `order.isPlaced`. Otherwise return one `OrderPlaced`, with the price and its `discountedTotal`.',
      ],
    },
  },
  () => {
    checkAccepted([], place(4000), placed(4000), 'Ana can’t order a €40 lamp.');
    checkAccepted([], place(12_000), placed(12_000, 10_800), 'Ana can’t order a €120 lamp.');
    const history = [placed(4000), paid(4000), shipped];
    for (const length of [1, 2, 3])
      checkRejected(history.slice(0, length), place(900), 'Ana’s order was placed a second time.');
  },
);

it(
  'accepts payments up to what’s still due',
  {
    meta: {
      requirement: 2,
      hint: [
        'How much is due after the payments so far, and which function can still say no?',
        'In `decide`, reject a payment above `order.dueCents`. Otherwise return one `PaymentReceived`.',
      ],
    },
  },
  () => {
    const order = placed(12_000, 10_800);
    for (const [history, due] of [
      [[order], 10_800],
      [[order, paid(5000)], 5800],
      [[order, paid(5000), paid(5000)], 800],
    ] as const) {
      for (const cents of [due, 100])
        checkAccepted(
          [...history],
          pay(cents),
          paid(cents),
          `Ana owes ${euros(due)}, but her payment of ${euros(cents)} is rejected.`,
        );
      checkRejected([...history], pay(due + 1), `Ana owed ${euros(due)}, but was charged ${euros(due + 1)}.`);
    }
    for (const history of [
      [order, paid(10_800)],
      [order, paid(10_800), shipped],
    ])
      checkRejected(history, pay(100), 'Ana had paid in full, but was charged another €1.');
    checkRejected([], pay(100), 'Ana was charged €1 for an order that was never placed.');
  },
);

it(
  'ships an order once, after it’s paid',
  {
    meta: {
      requirement: 3,
      hint: [
        'Look at the state in the list. Which of its three fields decide whether a lamp can leave?',
        'All three: the order is placed, it isn’t shipped yet, and nothing is due.',
      ],
    },
  },
  () => {
    const history = [placed(12_000, 10_800), paid(10_799), paid(1)];
    checkAccepted(history, ship, shipped, 'Ana has paid in full, but her lamp can’t be shipped.');
    checkRejected(history.slice(0, 1), ship, 'Ana’s lamp was shipped although she has paid nothing.');
    checkRejected(history.slice(0, 2), ship, 'Ana’s lamp was shipped although she still owes a cent.');
    checkRejected([...history, shipped], ship, 'Ana’s lamp was shipped twice.');
    checkRejected([], ship, 'A lamp was shipped for an order that was never placed.');
  },
);

it(
  'keeps the total that an old order was placed for',
  {
    meta: {
      requirement: 4,
      hint: [
        'Compare the total in the log with the state after the replay. Where does the state’s amount come from?',
        '`evolve` must not calculate the total with today’s discount. Take `totalCents` from the event.',
      ],
    },
  },
  () => {
    checkAccepted(
      [placed(12_000), paid(12_000)],
      ship,
      shipped,
      'Ana paid her total of €120 in March, but her lamp can’t be shipped.',
    );
    checkRejected(
      [placed(12_000), paid(10_800)],
      ship,
      'Ana agreed to €120 in March and has paid only €108, but her lamp was shipped.',
    );
    checkAccepted(
      [placed(12_000)],
      pay(12_000),
      paid(12_000),
      'Ana agreed to €120 in March, but her payment of €120 is rejected.',
    );
    checkRejected(
      [placed(4000, 2000)],
      pay(4000),
      'Ana ordered her lamp in a sale for €20, but was charged €40.',
    );
    checkAccepted([placed(4000, 0)], ship, shipped, 'Ana’s lamp was free, but it can’t be shipped.');
  },
);

it(
  'counts an old overpayment',
  {
    meta: {
      requirement: 4,
      hint: [
        'Today’s rules would reject this payment, but the shop has the money. Does the state show that?',
        '`evolve` has to apply every payment. Less than nothing can then be due, and `decide` has to treat that as paid.',
      ],
    },
  },
  () => {
    const history = [placed(4000), paid(5000)];
    checkAccepted(history, ship, shipped, 'Ana paid €50 for a €40 lamp in March, but it can’t be shipped.');
    checkRejected(history, pay(100), 'Ana had already paid €10 too much, but was charged another €1.');
  },
);

it(
  'counts an old shipment that came before the payment',
  {
    meta: {
      requirement: 4,
      hint: [
        'Today’s rules would reject this shipment, but the lamp has left. Does the state show that, and what is still due?',
        '`evolve` has to apply every event without a condition, and change only what the event is about.',
      ],
    },
  },
  () => {
    const history = [placed(4000), shipped];
    checkRejected(
      [...history, paid(4000)],
      ship,
      'Ana got her lamp in March and paid afterward. Now it was shipped a second time.',
    );
    checkAccepted(
      history,
      pay(4000),
      paid(4000),
      'Ana got her lamp in March and still owes €40, but her payment is rejected.',
    );
    checkRejected(
      [...history, paid(4000)],
      pay(4000),
      'Ana got her lamp in March and paid afterward. Now she was charged a second time.',
    );
  },
);

it(
  'decides every command to the cent, after any short history',
  {
    meta: {
      hint: 'Compare the log with your state. A new total comes from `discountedTotal`, and what’s due is the recorded total minus all payments, however small they are.',
    },
  },
  () => {
    for (const [price, total] of [
      [1, 1],
      [9999, 9999],
      [10_000, 9000],
      [10_001, 9001],
      [10_005, 9005],
      [10_009, 9008],
    ] as const)
      checkAccepted([], place(price), placed(price, total), `Ana can’t order a ${euros(price)} lamp.`, 1);

    for (const events of [
      [],
      ...shortSequences([paid(1), paid(2), shipped], { maxLength: 3, maxPerLength: 27 }),
    ])
      for (const total of [1, 3, 0]) {
        const shipments = events.filter((event) => event === shipped).length;
        // Not even the old rules shipped an order twice.
        if (shipments > 1) continue;
        const history = [placed(total || 4000, total), ...events];
        const due = events.reduce((rest, event) => rest - ('cents' in event ? event.cents : 0), total);
        const owes = `Ana owes ${due > 0 ? euros(due) : 'nothing'}`;
        checkRejected(history, place(1), 'Ana’s order was placed a second time.', 1);
        const tooMuch = Math.max(due, 0) + 1;
        checkRejected(history, pay(tooMuch), `${owes}, but was charged ${euros(tooMuch)}.`, 2);
        for (let cents = 1; cents <= due; cents++)
          checkAccepted(history, pay(cents), paid(cents), `${owes}, but can’t pay ${euros(cents)}.`, 2);
        if (shipments > 0) checkRejected(history, ship, 'Ana’s lamp was shipped twice.', 3);
        else if (due > 0) checkRejected(history, ship, `${owes}, but her lamp was shipped.`, 3);
        else checkAccepted(history, ship, shipped, `${owes}, but her lamp can’t be shipped.`, 3);
      }
  },
);
