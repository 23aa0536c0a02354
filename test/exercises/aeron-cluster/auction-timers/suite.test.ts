import {
  assertRequirement,
  clearHistory,
  longHistory,
  manyCalls,
  recordFault,
  recordStep,
  shortSequences,
} from '#suite';
import { assert, it } from 'vitest';
import {
  bufferOf,
  bytesOf,
  createSingleMember,
  ExpandableArrayBuffer,
  type Cluster,
  type ClusteredService,
  type LogEvent,
} from '#course/aeron';
import { auctionHouseProtocol as protocol } from '#course/aeron-services';
import { AuctionHouse } from '#exercise/aeron-cluster/auction-timers';

const extension = 300;

/** A service whose `scheduleTimer` returns false `rejections` times before each success. */
function createService(rejections: number): ClusteredService {
  const service: ClusteredService = new AuctionHouse();
  const { onStart } = service;
  let refused = 0;
  service.onStart = (cluster, image) => {
    const scheduleTimer: Cluster['scheduleTimer'] = (id, deadline) => {
      if (refused === 0 && rejections > 0)
        recordFault(`\`scheduleTimer\` returns false for the next ${rejections} calls`);
      if (refused++ < rejections) return false;
      refused = 0;
      return cluster.scheduleTimer(id, deadline);
    };
    onStart.call(
      service,
      Object.create(cluster, { scheduleTimer: { value: scheduleTimer } }) as Cluster,
      image,
    );
  };
  return service;
}

/** One member, whose log the test writes. Every response and announcement is checked against the task's rules. */
function createMember({
  rejections = 0,
  clockAheadMs = 0,
  isLeader = true,
  isQuiet = false,
  maxDelayMs = Infinity,
} = {}) {
  const member = createSingleMember({
    service: () => createService(rejections),
    describe: (bytes) => protocol.decode(bufferOf(bytes), bytes.length / 2).text,
    clockAheadMs,
  });
  if (!isLeader) member.changeRole('FOLLOWER');
  const auctions = new Map<number, { name: string; price: number; deadline: number; isAnnounced: boolean }>();
  const record = (step: string) => isQuiet || recordStep(step);
  let now = 0;

  function checkAnnouncement(words: string): void {
    record(`Announcement: ${words}`);
    const id = Number(words.split(' ')[1]);
    const auction = auctions.get(id);
    assertRequirement(3, auction, `The service announced that ${words}, but nobody has bid in that auction.`);
    assertRequirement(
      2,
      now >= auction.deadline,
      `The painting in auction ${id} was sold at ${now} ms, but bidding was open until ${auction.deadline} ms.`,
    );
    assertRequirement(3, !auction.isAnnounced, `The sale in auction ${id} was announced twice.`);
    assertRequirement(
      3,
      now <= auction.deadline + maxDelayMs,
      `${auction.name} won auction ${id} at ${auction.deadline} ms, but the sale wasn’t announced until ${now} ms.`,
    );
    assertRequirement(
      1,
      words === `auction ${id} is sold to ${auction.name} for €${auction.price}`,
      `${auction.name} won with €${auction.price}, but the service announced that ${words}.`,
    );
    auction.isAnnounced = true;
  }

  /** @returns the responses */
  function apply(event: LogEvent): string[] {
    const messages = member.apply(event, now)['session 1 receives'] ?? [];
    messages.filter((words) => words.startsWith('auction')).forEach(checkAnnouncement);
    return messages.filter((words) => !words.startsWith('auction'));
  }

  const timersDueAt = (time: number) => [...member.timers].filter(([, due]) => due <= time).map(([id]) => id);

  function fire(timers: number[], time: number, remark = ''): void {
    now = time;
    for (const correlationId of timers) {
      record(`${now} ms: timer ${correlationId} fires${remark}`);
      apply({ kind: 'TimerEvent', correlationId });
    }
  }

  /** Fires each timer on time. */
  function runUntil(end: number): void {
    while (now < end) {
      const time = Math.max(now + 1, Math.min(end, ...member.timers.values()));
      fire(timersDueAt(time), time);
    }
  }

  /** Logs a bid without firing any timer first. */
  function logBid(time: number, name: string, price: number, id = 1): void {
    now = time;
    record(`${now} ms: ${name} bids €${price} in auction ${id}`);
    const before = auctions.get(id);
    const isLate = before !== undefined && now >= before.deadline;
    const isValid = !isLate && price > (before?.price ?? 0);
    if (isValid) auctions.set(id, { name, price, deadline: now + extension, isAnnounced: false });

    const request = new ExpandableArrayBuffer();
    const text = `${name} ${price} in ${id}`;
    const bytes = bytesOf(request, 0, protocol.encode(text, 1, request));
    const responses = apply({ kind: 'SessionMessage', clusterSessionId: 1, payload: { bytes, text } });
    if (!isLeader) return;
    assert(responses.length === 1, `${name} bid once and got ${responses.length} responses.`);
    record(`Response: ${responses[0]}`);
    const bid = `${name}’s €${price} in auction ${id}`;
    if (isValid)
      assertRequirement(
        1,
        responses[0] === 'accepted',
        `${bid} was the highest bid and was logged in time, but it was rejected.`,
      );
    else
      assertRequirement(
        1,
        responses[0] === 'rejected',
        isLate
          ? `${before.name} had won at ${before.deadline} ms, but ${bid} was still accepted at ${now} ms.`
          : `${bid} was accepted, although it doesn’t beat €${before?.price}.`,
      );
  }

  return {
    timersDueAt,
    fire,
    runUntil,
    logBid,
    bid(time: number, name: string, price: number, id = 1): void {
      runUntil(time - 1);
      logBid(time, name, price, id);
    },
    /** Ben's bid moves the deadline from 1300 to 1590 ms, but the old timer fires before the bid is applied. */
    bidJustBeforeTheTimer(): void {
      this.bid(1_000, 'Ana', 90);
      runUntil(1_289);
      const stale = timersDueAt(1_301);
      logBid(1_290, 'Ben', 100);
      fire(stale, 1_301, ': the leader logged this event before Ben’s bid was applied');
    },
    announceOnOldLeader(id: number): void {
      record(`The leader has applied the same entries, and announced the sale in auction ${id}`);
      auctions.get(id)!.isAnnounced = true;
    },
    becomeLeader(): void {
      record('The member becomes the leader');
      isLeader = true;
      member.changeRole('LEADER');
    },
    /** Lets the last deadline pass, with a margin. */
    checkAllAreSold(): void {
      const last = Math.max(now, ...[...auctions.values()].map(({ deadline }) => deadline));
      runUntil(last + 100);
      for (const [id, { name, deadline, isAnnounced }] of auctions)
        assertRequirement(
          3,
          isAnnounced,
          `${name} won auction ${id} at ${deadline} ms, but at ${now} ms the sale still hasn’t been announced. ${member.timers.size === 0 ? 'No timer is pending.' : `The next timer is due at ${Math.min(...member.timers.values())} ms.`}`,
        );
    },
  };
}

it(
  'sells each painting to its highest bidder when the timers are on time',
  {
    meta: {
      requirement: 1,
      hint: [
        'Which bids move the deadline, and what makes the service run when it has passed?',
        'Each accepted bid, and no other, sets the deadline to its `timestamp` plus `EXTENSION_MS`. A cluster timer has to be pending until the sale.',
      ],
    },
  },
  () => {
    const house = createMember();
    house.bid(1_000, 'Ana', 90);
    house.bid(1_100, 'Cleo', 20, 0);
    house.bid(1_200, 'Ben', 100);
    house.bid(1_350, 'Ana', 20, 0);
    house.bid(1_450, 'Ana', 101);
    house.bid(1_550, 'Ben', 30, 0);
    house.bid(1_749, 'Ana', 110);
    house.checkAllAreSold();
  },
);

it(
  'doesn’t sell a painting when the timer fires for an earlier deadline',
  {
    meta: {
      requirement: 2,
      hint: [
        'Moving a timer can’t remove an event that’s already in the log. How can `onTimerEvent` tell that its event is stale?',
        'Compare the event’s `timestamp` with the auction’s deadline.',
      ],
    },
  },
  () => {
    const house = createMember();
    house.bidJustBeforeTheTimer();
    house.bid(1_400, 'Ana', 120);
    house.checkAllAreSold();
  },
);

it(
  'still announces the sale after a stale timer event',
  {
    meta: {
      requirement: 3,
      hint: [
        'The stale event has the same ID as the moved timer, so the member removes that timer. What calls the service at the new deadline?',
        'When an event is too early, schedule the timer again for the auction’s deadline.',
      ],
    },
  },
  () => {
    const house = createMember();
    house.bidJustBeforeTheTimer();
    house.checkAllAreSold();

    clearHistory();
    recordFault('The service lags behind the log, so two events for this auction are stale');
    const lagging = createMember();
    lagging.bid(1_000, 'Ana', 90);
    for (const [time, name, price, oldDeadline] of [
      [1_290, 'Ben', 100, 1_300],
      [1_400, 'Ana', 110, 1_590],
    ] as const) {
      const due = lagging.timersDueAt(oldDeadline + 1);
      lagging.logBid(time, name, price);
      lagging.fire(due, oldDeadline + 1, `: the leader logged this event before ${name}’s bid was applied`);
    }
    lagging.checkAllAreSold();

    clearHistory();
    const slow = createMember();
    slow.bid(1_000, 'Ana', 90);
    const stale = slow.timersDueAt(1_301);
    slow.logBid(1_100, 'Ben', 100);
    slow.fire(stale, 1_301, ': the leader logged this event before Ben’s bid was applied');
    slow.checkAllAreSold();
  },
);

it(
  'rejects a bid after the deadline when the timer is late',
  {
    meta: {
      requirement: 1,
      hint: [
        'During a failover, no timer fires. What does `isSold` say between the deadline and the timer event?',
        'Keep the `isSold` check, and also compare each bid’s `timestamp` with the deadline. A bid at exactly the deadline is too late.',
      ],
    },
  },
  () => {
    const house = createMember();
    house.bid(1_000, 'Ana', 90);
    recordFault('The timer is late');
    house.logBid(1_300, 'Ben', 100);
    house.logBid(1_800, 'Ben', 200);
    house.checkAllAreSold();
  },
);

it(
  'announces a sale once when its timer fires twice',
  {
    meta: {
      requirement: 3,
      hint: [
        'Both events come after the deadline. What’s different when the second one arrives?',
        'Do nothing if the auction is already sold.',
      ],
    },
  },
  () => {
    const house = createMember();
    house.bid(1_000, 'Ana', 90);
    const stale = house.timersDueAt(1_600);
    house.logBid(1_290, 'Ben', 100);
    const moved = house.timersDueAt(1_600);
    house.fire(stale, 1_600, ' for the old deadline, after a long pause of the leader');
    house.fire(moved, 1_610, ' for the new deadline');
    house.checkAllAreSold();
  },
);

it(
  'announces the sale when timer calls meet back-pressure',
  {
    meta: {
      requirement: 3,
      hint: [
        'What does `scheduleTimer` return, and is there a timer if that’s `false`?',
        'Wherever you schedule a timer, call `this.cluster.idleStrategy.idle()` and try again until it returns `true`, without a limit.',
      ],
    },
  },
  () => {
    const single = createMember({ rejections: longHistory });
    single.bid(1_000, 'Ana', 90);
    single.checkAllAreSold();
    clearHistory();
    const house = createMember({ rejections: longHistory });
    house.bidJustBeforeTheTimer();
    house.checkAllAreSold();
  },
);

it(
  'sells the paintings on a follower that replays the log and takes over',
  {
    meta: {
      requirement: 3,
      hint: [
        'This member applies each entry a minute after it was logged, at first as a follower. What does your code do differently there?',
        'Use only `timestamp` for the time, and schedule timers in every role.',
      ],
    },
  },
  () => {
    recordStep('A follower replays the log, with its clock a minute ahead of the entries');
    const house = createMember({ isLeader: false, clockAheadMs: 60_000 });
    house.logBid(900, 'Cleo', 20, 2);
    house.logBid(1_000, 'Ana', 90);
    house.becomeLeader();
    house.runUntil(1_289);
    const stale = house.timersDueAt(1_301);
    house.logBid(1_290, 'Ben', 100);
    house.fire(stale, 1_301);
    house.checkAllAreSold();
  },
);

it(
  'never reopens an auction, however many follow it',
  {
    meta: {
      requirement: 1,
      hint: [
        'What does a bid do if the service has forgotten its auction?',
        'Keep every sold auction, or at least its ID.',
      ],
    },
  },
  () => {
    recordStep(`Ana bids €90 in each of ${manyCalls} auctions, and Ben bids in the first one 60 days later`);
    const house = createMember({ isQuiet: true });
    for (let id = 0; id < manyCalls; id++) house.logBid(1_000, 'Ana', 90, id);
    house.fire(house.timersDueAt(1_350), 1_350);
    const later = 60 * 24 * 3_600_000;
    house.logBid(later, 'Cleo', 10, manyCalls);
    house.logBid(later, 'Ben', 100, 0);
  },
);

it(
  'announces a sale once when a timer fired before the follower took over',
  {
    meta: {
      requirement: 3,
      hint: [
        'A follower applies timer events too. Does it end up with the same auctions and timers as the leader?',
        'Do the same with a timer event in every role. Aeron discards a follower’s announcements for you.',
      ],
    },
  },
  () => {
    for (const isSold of [false, true]) {
      clearHistory();
      recordStep('The member is a follower');
      const house = createMember({ isLeader: false });
      house.bidJustBeforeTheTimer();
      if (isSold) {
        house.runUntil(1_700);
        house.announceOnOldLeader(1);
      }
      house.becomeLeader();
      house.checkAllAreSold();
      house.bid(2_500, 'Cleo', 20, 2);
      house.checkAllAreSold();
    }
  },
);

it(
  'sells each of two paintings at its own deadline, after any few bids',
  {
    meta: {
      hint: [
        'Follow one auction through the list. What are its highest bid, its deadline and its timer after each step?',
        'Only an accepted bid changes the winner and the deadline, and only in its own auction. Each unsold auction needs a timer that fires by its deadline.',
      ],
    },
  },
  () => {
    // After 290 ms, a bid is logged 10 ms before the previous bid's deadline.
    const choices = [1, 2].flatMap((id) =>
      [90, 100].flatMap((price) => [145, 290].map((afterMs) => ({ id, price, afterMs }))),
    );
    for (const bids of shortSequences(choices, { maxLength: 3, maxPerLength: 64 })) {
      // The task allows 100 ms, and a timer is up to 10 ms late here.
      const house = createMember({ maxDelayMs: 110 });
      let time = 1_000;
      for (const [index, { id, price, afterMs }] of bids.entries()) {
        time += afterMs;
        house.runUntil(time - 1);
        const due = house.timersDueAt(time + 10);
        house.logBid(time, index === 1 ? 'Ana' : 'Ben', price, id);
        house.fire(due, time + 10, ': the leader logged this event before that bid was applied');
      }
      house.checkAllAreSold();
    }
  },
);
