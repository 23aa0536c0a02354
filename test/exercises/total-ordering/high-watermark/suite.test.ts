import { failRequirement, recordStep, shortSequences } from '#suite';
import { it } from 'vitest';
import { PartitionLeader } from '#exercise/total-ordering/high-watermark';

type Input =
  | { append: number }
  | { follower: string; offset: number }
  | { isr: string[] }
  /** A consumer reads from this offset. */
  | number;

const append = (count: number): Input => ({ append: count });
const fetchFrom = (follower: string, offset: number): Input => ({ follower, offset });
const isrOf = (...followers: string[]): Input => ({ isr: ['b1', ...followers] });

/** Gives these inputs to a new leader, and checks each read. */
function checkReads(inputs: readonly Input[], defaultRequirement?: number): void {
  const leader = new PartitionLeader();
  const log: string[] = [];
  const ends = new Map<string, number>();
  let isr = ['b1', 'b2', 'b3'];
  let committed = 0;
  // Recorded only after a failure, because a test can check many leaders.
  const steps: string[] = [];
  function fail(sentence: string, requirement = defaultRequirement): never {
    for (const step of steps) recordStep(step);
    failRequirement(requirement, sentence);
  }
  const endOf = (broker: string) => (broker === 'b1' ? log.length : (ends.get(broker) ?? 0));
  const brokerWithout = (offset: number) => isr.find((broker) => endOf(broker) <= offset);

  function checkRead(from: number): void {
    const records = leader.read(from);
    if (!Array.isArray(records) || !records.every((record) => log.includes(record)))
      fail(`The consumer needs an array of records from the log, but got ${JSON.stringify(records)}.`);
    const offsets = records.map((record) => log.indexOf(record));
    steps.push(
      `A consumer reads from offset ${from}, and gets ${offsets.length > 0 ? `offsets ${offsets.join(', ')}` : 'nothing'}`,
    );
    if (offsets.some((offset, at) => offset !== from + at))
      fail(
        `The consumer asked for the records from offset ${from} in order, but got offsets ${offsets.join(', ')}.`,
      );
    const unsafe = offsets.find((offset) => offset >= committed);
    if (unsafe !== undefined)
      fail(
        brokerWithout(unsafe)
          ? `The consumer read offset ${unsafe}, which ${brokerWithout(unsafe)} doesn’t have. If it becomes the leader, that record is gone.`
          : `The consumer read offset ${unsafe}, although b1 is the only in-sync replica. If its disk fails, that record can be lost.`,
        brokerWithout(unsafe) ? undefined : 3,
      );
    const hidden = from + offsets.length;
    if (hidden < committed)
      fail(
        isr.length < 2 || brokerWithout(hidden)
          ? `The consumer can’t read offset ${hidden}, which became readable earlier, when every in-sync replica had it.`
          : `The consumer can’t read offset ${hidden}, although every in-sync replica (${isr.join(', ')}) has it.`,
        isr.length < 2 || brokerWithout(hidden) ? 4 : undefined,
      );
  }

  for (const input of inputs) {
    if (typeof input === 'number') checkRead(input);
    else if ('append' in input) {
      steps.push(`b1 stores offsets ${log.length} to ${log.length + input.append - 1}`);
      for (let count = 0; count < input.append; count++) {
        log.push(`withdraw ${80 + log.length}`);
        leader.append(log.at(-1)!);
      }
    } else if ('isr' in input) {
      ({ isr } = input);
      steps.push(`The ISR changes to ${isr.join(', ')}`);
      leader.onIsrChange([...isr]);
    } else {
      steps.push(`${input.follower} fetches from offset ${input.offset}`);
      ends.set(input.follower, input.offset);
      leader.onFollowerFetch(input.follower, input.offset);
    }
    if (isr.length >= 2) committed = Math.max(committed, Math.min(...isr.map(endOf)));
  }
}

it(
  'hides a record that only the leader has',
  {
    meta: {
      requirement: 1,
      hint: 'What do you know about a follower that hasn’t fetched yet? The high watermark starts at 0.',
    },
  },
  () => checkReads([append(2), 0]),
);

it(
  'shows the records that every in-sync replica has',
  {
    meta: {
      requirement: 1,
      hint: [
        'A follower fetches from offset 4. Which offsets does it have? And the leader never fetches: what does it have?',
        'Keep each follower’s offset in a `Map`, where a missing one counts as 0. The high watermark is the smallest in the ISR. `this.log.slice(from, to)` excludes `to`.',
      ],
    },
  },
  () => {
    checkReads([append(6), fetchFrom('b2', 5), 0, fetchFrom('b3', 4), 0, 2, 4, 5, fetchFrom('b3', 6), 0]);
    const bothFetch = (offset: number) => [fetchFrom('b2', offset), fetchFrom('b3', offset)];
    checkReads([append(2), ...bothFetch(2), 0, append(2), 0, ...bothFetch(4), 0]);
  },
);

it(
  'stops waiting for a follower that leaves the ISR',
  {
    meta: {
      requirement: 2,
      hint: [
        'Which brokers can become the leader after the change?',
        'Take the smallest offset among the current ISR only, and recalculate it when the ISR changes.',
      ],
    },
  },
  () =>
    checkReads([
      append(6),
      fetchFrom('b2', 5),
      fetchFrom('b3', 1),
      isrOf('b2'),
      0,
      fetchFrom('b3', 2),
      fetchFrom('b2', 6),
      0,
    ]),
);

it(
  'shows nothing new while the leader is the only in-sync replica',
  {
    meta: {
      requirement: 3,
      hint: 'How many copies does a new record have now? Leave the high watermark where it is while the ISR is too small.',
    },
  },
  () => checkReads([append(2), isrOf(), 0, append(2), fetchFrom('b2', 1), 0]),
);

it(
  'counts a follower again when it rejoins the ISR',
  {
    meta: {
      requirement: 2,
      hint: 'What did the follower fetch while it was out of sync? Remember every follower’s offset, in sync or not.',
    },
  },
  () => {
    checkReads([append(4), isrOf(), fetchFrom('b3', 3), isrOf('b3'), 0]);
    checkReads([append(4), fetchFrom('b3', 3), isrOf('b2'), isrOf('b2', 'b3'), fetchFrom('b2', 4), 0]);
    checkReads([append(4), isrOf(), fetchFrom('b3', 3), { isr: ['b3', 'b1'] }, 0]);
  },
);

it(
  'never hides a record that was readable',
  {
    meta: {
      requirement: 4,
      hint: [
        'Can you still tell from the current ISR what was readable before it changed?',
        'Keep the high watermark in a field. Update it after every fetch and every ISR change, and only ever upward.',
      ],
    },
  },
  () => {
    checkReads([append(4), isrOf('b2'), fetchFrom('b3', 3), fetchFrom('b2', 4), 0, isrOf('b2', 'b3'), 0]);
    checkReads([append(4), fetchFrom('b2', 3), fetchFrom('b3', 3), isrOf(), 0]);
  },
);

it(
  'handles every order of fetches and ISR changes',
  { meta: { hint: 'Follow the list. What is the high watermark after each step?' } },
  () => {
    const changes = [isrOf(), isrOf('b2'), isrOf('b3'), isrOf('b2', 'b3'), 'b2', 'b3'];
    for (let code = 0; code < changes.length ** 4; code++) {
      const inputs = [0, 1, 2, 3].map((step) => {
        const change = changes[Math.floor(code / changes.length ** step) % changes.length]!;
        return typeof change === 'string' ? fetchFrom(change, 8 + step) : change;
      });
      checkReads([append(12), ...inputs, 7]);
    }
  },
);

it(
  'handles appends and reads between fetches and ISR changes',
  {
    meta: {
      hint: 'Follow the list. What is the high watermark after each step? Only a fetch or an ISR change can move it, and only upward.',
    },
  },
  () => {
    const fetches = ['b2', 'b3'].flatMap((name) => [0, 2].map((lag) => ({ name, lag })));
    const choices = [append(3), ...fetches, isrOf(), isrOf('b2'), isrOf('b3', 'b2')];
    for (const steps of shortSequences(choices, { maxLength: 5, maxPerLength: 256 })) {
      let end = 3;
      const offsets = new Map<string, number>();
      const inputs = steps.map((step): Input => {
        if (typeof step === 'number') return step;
        if ('append' in step) end += step.append;
        if (!('lag' in step)) return step;
        // A follower never loses a record.
        offsets.set(step.name, Math.max(offsets.get(step.name) ?? 0, end - step.lag));
        return fetchFrom(step.name, offsets.get(step.name)!);
      });
      // A read can hide a bug as well as cause one.
      checkReads([append(3), ...inputs, 1, 0], 1);
      checkReads([append(3), ...inputs.flatMap((input) => [input, 0])], 1);
    }
  },
);
