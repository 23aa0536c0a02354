import { failRequirement, manyCalls, recordStep } from '#suite';
import { it } from 'vitest';
import { HoldBackBuffer } from '#exercise/total-ordering/in-order-delivery';

const range = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, at) => from + at);

/** Sends these messages to a new replica, and checks what it delivers after each one. */
function checkArrivals(
  arrivals: readonly number[],
  { ifStuck = '', commands = ['deposit 100', 'withdraw 80'] } = {},
): void {
  const commandOf = (sequence: number) => commands[sequence - 1] ?? `deposit ${sequence}`;
  const nameOf = (sequence: number) => `#${sequence} (${commandOf(sequence)})`;
  const buffer = new HoldBackBuffer();
  const arrived = new Set<number>();
  // Recorded only after a failure, because a test can check many replicas.
  const steps: string[] = [];
  function fail(sentence: string, requirement?: number): never {
    if (steps.length > 7) recordStep(`${steps.length - 6} earlier messages arrive`);
    for (const step of steps.slice(steps.length > 7 ? -6 : 0)) recordStep(step);
    failRequirement(requirement, sentence);
  }

  let next = 1;
  for (const sequence of arrivals) {
    arrived.add(sequence);
    const delivered = buffer.receive({ sequence, command: commandOf(sequence) });
    if (!Array.isArray(delivered))
      fail(`The replica needs an array of messages, even an empty one, but got ${String(delivered)}.`);
    const shown = delivered.slice(0, 6).map((message) => `#${message?.sequence}`);
    if (delivered.length > 6) shown.push('…');
    steps.push(`#${sequence} arrives, and you deliver ${shown.join(', ') || 'nothing'}`);
    for (const message of delivered) {
      if (!arrived.has(message?.sequence) || message.command !== commandOf(message.sequence))
        fail(`The replica was given ${JSON.stringify(message)}, which isn’t a message that it received.`);
      if (message.sequence < next) fail(`The replica applied ${nameOf(message.sequence)} twice.`, 3);
      if (message.sequence > next)
        fail(`The replica applied ${nameOf(message.sequence)} before ${nameOf(next)}.`, 1);
      next++;
    }
    if (arrived.has(next))
      fail(
        `The replica is stuck: ${nameOf(next)} has arrived and is next in line, but wasn’t delivered.${ifStuck}`,
        2,
      );
  }
}

it(
  'delivers messages that arrive in order',
  {
    meta: {
      requirement: 2,
      hint: [
        'How does a replica know which message it needs next?',
        'Keep that number in a field, such as `private nextSequence = 1`, and read it as `this.nextSequence`.',
      ],
    },
  },
  () => {
    checkArrivals([1, 2, 3]);
    checkArrivals([1, 2], {
      ifStuck: ' This is a second replica: does it share a static or top-level variable with the first?',
    });
  },
);

it(
  'holds back a message that arrives early',
  {
    meta: {
      requirement: 1,
      hint: [
        'What could the missing message do to the balance?',
        'Deliver nothing while the number that you need next is missing, even if this is the first message.',
      ],
    },
  },
  () => {
    checkArrivals([2]);
    checkArrivals([1, 3, 4]);
  },
);

it(
  'delivers the early messages once the gap is filled',
  {
    meta: {
      requirement: 2,
      hint: [
        'One arrival can unblock several messages. Where are they in the meantime, and which of them still have to wait?',
        'Keep early messages in a `new Map<number, Message>()`. After each arrival, take out the next number in a loop, until `get` returns `undefined`.',
      ],
    },
  },
  () => {
    checkArrivals([2, 1, 3]);
    checkArrivals([4, 2, 3, 1, 5]);
    checkArrivals([2, 4, 1, 3]);
  },
);

it(
  'drops a duplicate of a delivered message',
  {
    meta: {
      requirement: 3,
      hint: [
        'How can you tell from its number that a message has been delivered?',
        'Drop a message whose number is below the one that you need next, and change nothing else.',
      ],
    },
  },
  () => {
    checkArrivals([1, 2, 2, 1, 3]);
    checkArrivals([1, 3, 1, 2, 3, 4]);
  },
);

it(
  'delivers an early message once, even if it arrived twice',
  {
    meta: {
      requirement: 3,
      hint: [
        'What does your buffer contain after the second copy has arrived?',
        'Keep one message for each sequence number. A `Map` with the number as its key does that.',
      ],
    },
  },
  () => checkArrivals([2, 2, 3, 1, 5, 4]),
);

it(
  'delivers different messages that have the same command',
  {
    meta: {
      requirement: 2,
      hint: 'Ana can deposit €5 more than once. What makes a message a duplicate? Compare only sequence numbers.',
    },
  },
  () => {
    const options = {
      commands: ['deposit 5', 'deposit 5', 'deposit 5'],
      ifStuck: ' All three messages have the same command, but each is a separate deposit.',
    };
    checkArrivals([1, 2, 3], options);
    checkArrivals([2, 3, 1], options);
  },
);

it(
  'handles every order of arrival',
  {
    meta: {
      requirement: 1,
      hint: [
        'Follow the arrivals in the list. What is in your buffer before the last one?',
        'If you sort, pass a comparator such as `(a, b) => a - b`. Without one, JavaScript sorts numbers as text, so 10 comes before 9.',
      ],
    },
  },
  () => {
    // Every five arrivals of the messages 9 to 12.
    for (let code = 0; code < 4 ** 5; code++)
      checkArrivals([...range(1, 8), ...range(0, 4).map((digit) => 9 + (Math.floor(code / 4 ** digit) % 4))]);
  },
);

it(
  'keeps many early messages',
  {
    meta: {
      requirement: 2,
      hint: 'Who would resend a message that you dropped? Don’t limit the size of the buffer.',
    },
  },
  () => {
    checkArrivals([...range(2, manyCalls), 1]);
    checkArrivals([manyCalls, ...range(1, manyCalls - 1)]);
  },
);

it(
  'drops a duplicate after many other messages',
  {
    meta: {
      requirement: 3,
      hint: 'Do you need a list of recent messages? Every number below the next one has been delivered.',
    },
  },
  () => checkArrivals([...range(1, manyCalls), 1, manyCalls + 1]),
);
