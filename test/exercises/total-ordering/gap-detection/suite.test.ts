import { failRequirement, longHistory, recordStep } from '#suite';
import { it } from 'vitest';
import { GapDetector } from '#exercise/total-ordering/gap-detection';

/** A number is the arrival of that message. */
type Input = number | { heartbeat: number } | 'timer';

/** Gives these inputs to a new replica, and checks its requests after each one. */
function checkRequests(inputs: readonly Input[]): void {
  const detector = new GapDetector();
  const arrived = new Set<number>();
  // Recorded only after a failure, because a test can check many replicas.
  const steps: string[] = [];
  function fail(sentence: string, requirement?: number): never {
    for (const step of steps) recordStep(step);
    failRequirement(requirement, sentence);
  }

  let known = 0;
  for (const input of inputs) {
    const knownBefore = known;
    let call: string;
    let requested: number[];
    if (input === 'timer') {
      [call, requested] = ['onTimer()', detector.onTimer()];
    } else if (typeof input === 'number') {
      [call, requested] = [`onMessage(${input})`, detector.onMessage(input)];
      arrived.add(input);
      known = Math.max(known, input);
    } else {
      [call, requested] = [`onHeartbeat(${input.heartbeat})`, detector.onHeartbeat(input.heartbeat)];
      known = Math.max(known, input.heartbeat);
    }
    if (!Array.isArray(requested) || !requested.every(Number.isInteger))
      fail(
        `The replica can’t send its requests: \`${call}\` must return an array of numbers, even an empty one.`,
      );
    const shown = requested.length > 8 ? [...requested.slice(0, 8), '…'] : requested;
    steps.push(`\`${call}\` returns \`[${shown.join(', ')}]\``);

    const sent = new Set<number>();
    for (const sequence of requested) {
      if (sequence < 1 || sequence > known)
        fail(`The replica requested message ${sequence}, but nothing shows that there is one.`);
      if (arrived.has(sequence)) fail(`The replica requested message ${sequence}, which it already has.`, 4);
      if (sent.has(sequence)) fail(`The replica requested message ${sequence} twice in one call.`, 2);
      if (input !== 'timer' && sequence <= knownBefore)
        fail(`The replica requested message ${sequence} again, without waiting for its timer.`, 2);
      sent.add(sequence);
    }
    for (let sequence = input === 'timer' ? 1 : knownBefore + 1; sequence <= known; sequence++)
      if (!arrived.has(sequence) && !sent.has(sequence))
        fail(
          input === 'timer'
            ? `Message ${sequence} is still missing, but the replica didn’t request it when its timer fired.`
            : `\`${call}\` shows that message ${sequence} is missing, but the replica didn’t request it.`,
          input === 'timer' ? 3 : 1,
        );
  }
}

it(
  'requests the messages before one that arrives early',
  {
    meta: {
      requirement: 1,
      hint: [
        'Message 5 has arrived. Which other messages must exist?',
        'Keep the highest number that you know of in a field, starting at 0. Request the numbers between it and the new message.',
      ],
    },
  },
  () => {
    checkRequests([1, 2, 5]);
    checkRequests([3]);
  },
);

it(
  'doesn’t repeat a request when other messages arrive',
  {
    meta: {
      requirement: 2,
      hint: [
        'Which of the missing numbers did you know about before this message?',
        'Request only numbers above the highest one that you knew of. A late message must not lower that number.',
      ],
    },
  },
  () => {
    checkRequests([1, 3, 4, 6]);
    checkRequests([4, 2, 5, 2, 1, 3, 6]);
  },
);

it(
  'requests the last message when a heartbeat shows that it was lost',
  {
    meta: {
      requirement: 1,
      hint: [
        'No later message will reveal this gap. What does the heartbeat tell you?',
        'Treat it like a message, except that `latest` itself can be missing.',
      ],
    },
  },
  () => {
    checkRequests([{ heartbeat: 0 }, 1, { heartbeat: 1 }, { heartbeat: 2 }]);
    checkRequests([{ heartbeat: 3 }]);
  },
);

it(
  'doesn’t repeat a request at a repeated or late heartbeat',
  {
    meta: {
      requirement: 2,
      hint: [
        'Can a heartbeat be older than what you already know?',
        'Messages and heartbeats both raise the highest known number, and neither lowers it.',
      ],
    },
  },
  () => checkRequests([1, 3, { heartbeat: 4 }, { heartbeat: 4 }, { heartbeat: 2 }, 5, { heartbeat: 6 }]),
);

it(
  'requests everything that’s still missing each time the timer fires',
  {
    meta: {
      requirement: 3,
      hint: [
        'Does a message stop being missing when you request it?',
        'Keep the missing numbers in a `new Set<number>()`, including those from heartbeats. `Array.from(set)` copies it to an array.',
      ],
    },
  },
  () => {
    checkRequests([1, 'timer']);
    checkRequests([1, 3, 6, { heartbeat: 7 }, 'timer', 'timer']);
  },
);

it(
  'stops requesting a message once it has arrived',
  {
    meta: {
      requirement: 4,
      hint: 'What happens to a missing number when its message arrives late? Remove it, and leave the others.',
    },
  },
  () => checkRequests([4, 2, 'timer', { heartbeat: 6 }, 6, 1, 'timer', 3, 5, 'timer']),
);

it(
  'handles every order of messages, heartbeats and timers',
  {
    meta: {
      hint: 'Follow the calls in the list. Which numbers are known, and which are missing, before the last one?',
    },
  },
  () => {
    const inputs: Input[] = [1, 2, 3, 11, { heartbeat: 2 }, { heartbeat: 4 }, 'timer'];
    for (const first of inputs)
      for (const second of inputs)
        for (const third of inputs)
          for (const fourth of inputs) checkRequests([first, second, third, fourth, 'timer']);
  },
);

it(
  'requests many messages after an outage',
  {
    meta: {
      requirement: 1,
      hint: 'How far behind can a replica be? Don’t limit how many numbers you request or remember.',
    },
  },
  () => {
    checkRequests([1, { heartbeat: longHistory }, 'timer']);
    checkRequests([1, longHistory, 2, 'timer']);
  },
);
