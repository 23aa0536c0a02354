import { setTimeout as pause } from 'node:timers/promises';
import { openAttempt, type Attempt, type Bank } from './attempt.ts';
import type { Link } from './database-proxy.ts';
import type { Fault } from './check-balance.ts';
import type { ServiceUnderTest } from './service-process.ts';
import { areAlike } from './wire-protocols.ts';

/** One way to do an experiment. It returns a fault only if it had to read the balance before its end. */
export type FaultPoint = (attempt: Attempt, running: ServiceUnderTest) => Promise<Fault | undefined | void>;

export interface Experiment {
  /** Its name on the command line. */
  readonly name: string;
  readonly title: string;
  /** How many instances of the service run. */
  readonly instances: 1 | 2;
  /** Whether Lockstep must stand between the service and its database. */
  readonly needsBack: boolean;
  readonly isRefund?: boolean;
  ways(bank: Bank): readonly FaultPoint[] | Promise<readonly FaultPoint[]>;
  /** What a fault usually means if no shorter experiment finds one. */
  readonly meaning: string;
  readonly lesson: Lesson;
}

/** A lesson of the course, and its address there. */
export interface Lesson {
  readonly title: string;
  readonly path: string;
}

const lessons = {
  clients: { title: 'Client sessions and exactly-once semantics', path: '/raft/client-sessions/' },
  disk: { title: 'Persistence and crash recovery', path: '/raft/crashes-and-persistence/' },
  follower: { title: 'Follower reads', path: '/in-production/ask-a-follower/' },
  order: { title: 'Total order and Lamport clocks', path: '/total-ordering/total-order-and-lamport-clocks/' },
  effects: {
    title: 'Side effects and the transactional outbox',
    path: '/in-production/effects-outside-the-log/',
  },
  leader: { title: 'Fencing tokens and distributed locks', path: '/in-production/the-leader-that-slept/' },
} satisfies Record<string, Lesson>;

const times = (count: number, ...ways: readonly FaultPoint[]): readonly FaultPoint[] =>
  ways.flatMap((way) => Array.from({ length: count }, () => way));

const again: FaultPoint = async (attempt) => {
  await attempt.insist();
  await attempt.pay();
};

/** A service may refuse the second payment, or repeat its first answer. */
const reuse: FaultPoint = async (attempt) => {
  await attempt.insist();
  await attempt.reuse();
};

/** Two customers may choose the same id, such as “order-1”. */
const reuseByAnother: FaultPoint = async (attempt) => {
  await attempt.pay(0, { account: attempt.other.id, to: attempt.other.id });
  await attempt.reuse();
};

const loseAnswer: FaultPoint = async (attempt, { front }) => {
  front.rules = {
    loses() {
      front.rules = {};
      attempt.tell('✂ the connection breaks before the answer arrives', 'client');
      return true;
    },
  };
  await attempt.insist();
};

const read: FaultPoint = async (attempt) => {
  await attempt.balance();
  await attempt.insist();
};

/**
 * Lets requests reach the service at the same moment. A payment may take several requests, such as one for a key: then
 * each of them waits for its counterparts.
 */
async function together<Result>(
  { front }: ServiceUnderTest,
  count: number,
  send: (nth: number) => Promise<Result>,
): Promise<readonly Result[]> {
  const waiting: (() => void)[] = [];
  let late: NodeJS.Timeout | undefined;
  const release = () => waiting.splice(0).forEach((go) => go());
  front.rules = {
    before: () =>
      new Promise((go) => {
        clearTimeout(late);
        if (waiting.push(go) === count) release();
        else late = setTimeout(release, 50);
      }),
  };
  const results = await Promise.all(Array.from({ length: count }, (_, nth) => send(nth)));
  front.rules = {};
  return results;
}

const sameAtOnce =
  (count: number): FaultPoint =>
  async (attempt, running) => {
    await together(running, count, () => attempt.pay());
    await attempt.insist();
  };

const manyAtOnce =
  (count: number): FaultPoint =>
  async (attempt, running) => {
    const answers = await together(running, count, (nth) => attempt.pay(nth));
    for (const [nth, answer] of answers.entries()) if (answer !== 'done') await attempt.insist(nth);
  };

/** Keeps back what the database answers to a reader until a payment is done. */
const slowRead: FaultPoint = async (attempt, running) => {
  let reader: Link | undefined;
  const held: (() => void)[] = [];
  running.rule({
    answer(link, bytes) {
      reader ??= link;
      if (link !== reader) return true;
      held.push(() => link.near.write(bytes));
      return false;
    },
  });
  const balance = attempt.balance();
  for (let waited = 0; held.length === 0 && waited < 500; waited++) await pause(1);
  const paid = attempt.insist();
  // With a single connection to the database, the payment waits for the balance.
  await Promise.race([paid, pause(300)]);
  running.rule({});
  for (const release of held) release();
  await Promise.all([balance, paid]);
};

async function startAgain(attempt: Attempt, running: ServiceUnderTest): Promise<void> {
  await running.kill();
  await running.start(1);
  attempt.tell('up again', 'service');
}

const killAfterwards: FaultPoint = async (attempt, running) => {
  await attempt.insist();
  attempt.tell('☠ kill -9', 'service');
  await startAgain(attempt, running);
  // To send the payment again would repair a loss.
  const fault = await attempt.judge();
  if (!fault) await attempt.insist();
  return fault;
};

/** A place between two packets of a payment to the database. */
interface Place {
  /** How many packets were sent before it. */
  readonly after: number;
  readonly last: string;
  readonly text: string;
}

/** Every place in one payment. */
async function placesIn(bank: Bank): Promise<readonly Place[]> {
  const { running, service } = bank;
  await (await openAttempt(bank)).insist();
  const attempt = await openAttempt(bank);
  const sent: string[] = [];
  running.rule({ ask: (_, statement) => sent.push(statement) > 0 });
  await attempt.insist();
  await pause(service.settles ?? 0);
  running.rule({});
  return sent.map((last, nth) => ({
    after: nth + 1,
    last,
    text: `after ${last}, before ${sent[nth + 1] ?? 'the answer'}`,
  }));
}

/**
 * Lets packets pass up to a place, and then none. The place is reached when the database has answered the last packet, or
 * when the service sends another: not every packet has an answer.
 */
function stopAt(
  running: ServiceUnderTest,
  { after, last, text }: Place,
  then: (link: Link, where: string) => void,
) {
  let asked = 0;
  let latest = '';
  let isOver = false;
  const stop = (link: Link) => {
    if (isOver) return false;
    isOver = true;
    // Other work of the service may have sent packets in between.
    then(link, areAlike(latest, last) ? text : `after ${latest}`);
    return false;
  };
  running.rule({
    ask(link, statement) {
      if (asked === after) return stop(link);
      asked += 1;
      latest = statement;
      return true;
    },
    answer: (link) => (asked < after ? true : stop(link)),
  });
}

const cutAt =
  (place: Place, settles: number): FaultPoint =>
  async (attempt, running) => {
    stopAt(running, place, (link, where) => {
      attempt.tell(`✂ the connection to ${link.name} breaks ${where}`, 'service');
      running.rule({});
      link.cut();
    });
    await attempt.insist();
    await pause(settles);
    running.rule({});
  };

/** @param arm gets what kills the service, and calls it at the right moment */
const killInside =
  (settles: number, arm: (running: ServiceUnderTest, kill: (where: string) => void) => void): FaultPoint =>
  async (attempt, running) => {
    const killed = new Promise<void>((resolve) =>
      arm(running, (where) => {
        running.strike();
        attempt.tell(`☠ kill -9, ${where}`, 'service');
        resolve();
      }),
    );
    const paid = attempt.pay();
    await Promise.race([killed, paid.then(() => pause(20 + settles))]);
    running.strike();
    await paid;
    await startAgain(attempt, running);
    await attempt.insist();
  };

/** Moments spread over the time that one payment takes, for a service whose database is a file. */
async function killsInTime(bank: Bank): Promise<readonly FaultPoint[]> {
  const taken: number[] = [];
  for (let nth = 0; nth < 9; nth++) {
    const attempt = await openAttempt(bank);
    const began = performance.now();
    await attempt.insist();
    taken.push(performance.now() - began);
  }
  const usual = taken.toSorted((one, other) => one - other)[4]!;
  const parts = 12;
  return Array.from({ length: parts }, (_, nth) => {
    const at = (usual * nth) / parts;
    return killInside(0, ({ front }, kill) => {
      front.rules = {
        before() {
          front.rules = {};
          setTimeout(kill, at, `${at.toFixed(1)} ms after the service got the request`);
        },
      };
    });
  });
}

const alone = { instances: 1, needsBack: false } as const;
const inTwo = { instances: 2, needsBack: false } as const;
const notOneTransaction =
  'The money and the id of a payment are not in one transaction, or the service repeats a transaction that was already committed.';
const ownMemory =
  'One instance does this well, but two do not know of each other: not of their caches, their locks, or the work that they have begun. Let the database decide. If your service never runs twice, write “instances: 1” in your file.';

/** The short ones first, so that the first fault has the shortest story. */
const payments: readonly Experiment[] = [
  {
    ...alone,
    name: 'read',
    title: 'a balance is read right after a payment',
    ways: () => times(5, read),
    meaning: 'The balance comes from a cache or a replica, and is older than the payment.',
    lesson: lessons.follower,
  },
  {
    ...alone,
    name: 'again',
    title: 'a payment is sent again',
    ways: () => times(2, again),
    meaning:
      'The service does not recognise a payment that it already has. Give each payment an id, and store it with the money.',
    lesson: lessons.clients,
  },
  {
    ...alone,
    name: 'lost-answer',
    title: 'the answer to a payment is lost, and it is sent again',
    ways: () => times(2, loseAnswer),
    meaning:
      'The client repeats a payment with another id, or the service undoes work when its client has gone.',
    lesson: lessons.clients,
  },
  {
    ...alone,
    name: 'together',
    title: 'the same payment comes several times at once',
    ways: () => times(8, sameAtOnce(2), sameAtOnce(5)),
    meaning:
      'The service looks whether it has the payment, and then writes it. Two requests can both look before one writes. Let a unique index decide.',
    lesson: lessons.clients,
  },
  {
    ...alone,
    name: 'many',
    title: 'different payments to one account come at once',
    ways: () => times(8, manyAtOnce(2), manyAtOnce(5)),
    meaning:
      'The service reads a balance, adds to it, and writes it back. A payment in between is overwritten. Let the database add, or lock the account.',
    lesson: lessons.order,
  },
  {
    ...alone,
    needsBack: true,
    name: 'slow-read',
    title: 'a payment comes while a balance is read',
    ways: () => times(2, slowRead),
    meaning: 'A balance that was read before the payment is put into a cache after it, and stays there.',
    lesson: lessons.follower,
  },
  {
    ...alone,
    needsBack: true,
    name: 'cut',
    title: 'the connection to the database breaks inside a payment, and it is sent again',
    ways: async (bank) => (await placesIn(bank)).map((place) => cutAt(place, bank.service.settles ?? 0)),
    meaning: notOneTransaction,
    lesson: lessons.effects,
  },
  {
    ...alone,
    name: 'restart',
    title: 'the service is killed after a payment, and the payment is sent again',
    ways: () => times(2, killAfterwards),
    meaning: 'Something that the service acknowledged, or the ids that it has seen, were only in its memory.',
    lesson: lessons.disk,
  },
  {
    ...inTwo,
    name: 'read-2',
    title: 'a balance is read right after a payment, from another instance',
    ways: () => times(5, read),
    meaning: ownMemory,
    lesson: lessons.follower,
  },
  {
    ...inTwo,
    name: 'again-2',
    title: 'a payment is sent again, to another instance',
    ways: () => times(2, again),
    meaning: ownMemory,
    lesson: lessons.leader,
  },
  {
    ...inTwo,
    name: 'together-2',
    title: 'the same payment comes at once to two instances',
    ways: () => times(8, sameAtOnce(2), sameAtOnce(5)),
    meaning: ownMemory,
    lesson: lessons.leader,
  },
  {
    ...inTwo,
    name: 'many-2',
    title: 'different payments to one account come at once to two instances',
    ways: () => times(8, manyAtOnce(2), manyAtOnce(5)),
    meaning: ownMemory,
    lesson: lessons.leader,
  },
  {
    ...alone,
    name: 'kill',
    title: 'the service is killed inside a payment, and the payment is sent again',
    async ways(bank) {
      if (!bank.running.hasBack) return killsInTime(bank);
      const settles = bank.service.settles ?? 0;
      return (await placesIn(bank)).map((place) =>
        killInside(settles, (running, kill) => stopAt(running, place, (_, where) => kill(where))),
      );
    },
    meaning: notOneTransaction,
    lesson: lessons.effects,
  },
  {
    ...alone,
    name: 'reuse',
    title: 'the id of a payment is used again, with another amount and by another customer',
    ways: ({ other }) => (other ? [reuse, reuseByAnother] : [reuse]),
    meaning:
      'The service looks only for the id. Compare the rest of the payment, too, and answer 422 if it differs. Keep the ids of different customers apart.',
    lesson: lessons.clients,
  },
];

/** A refund is a payment in the other direction. */
export const experiments: readonly Experiment[] = [
  ...payments,
  ...payments
    .filter(({ name }) => !/read|reuse/.test(name))
    .map((each) => ({
      ...each,
      name: `refund-${each.name}`,
      title: each.title.replaceAll('payment', 'refund'),
      isRefund: true,
    })),
];
