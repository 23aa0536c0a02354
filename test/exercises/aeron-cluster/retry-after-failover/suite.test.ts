import {
  assertRequirement,
  clearHistory,
  dependentTest,
  failWithCause,
  manyCalls,
  recordFault,
  recordStep,
  rerunSeedHint,
  seeds,
  shortSequences,
  type RecordedStep,
} from '#suite';
import { assert, it } from 'vitest';
import {
  ADMIN_ACTION,
  BACK_PRESSURED,
  bufferOf,
  bytesOf,
  CLOSED,
  clusterSystem,
  ExpandableArrayBuffer,
  NOT_CONNECTED,
  type AeronCluster,
  type Application,
  type ClusterMessage,
  type DirectBuffer,
  type EgressListener,
} from '#course/aeron';
import { parseScenario, runScenario, send, setTimer, withFakeGlobals, type Effect } from '#course/sim';
import { BiddingClient } from '#exercise/aeron-cluster/retry-after-failover';

const timeout = 1_000;
const tick = 50;
/** A client that calls the library this often in one callback is taken to be stuck. */
const endlessCalls = 5_000;

/** The service's state: it deduplicates, as in the lesson. */
class Auction {
  bestPrice = 0;
  lastId = -Infinity;
  wasAccepted = false;

  /** @returns whether the bid is accepted, or undefined if it's ignored */
  bid(correlationId: number, price: number): boolean | undefined {
    if (correlationId < this.lastId) return undefined;
    if (correlationId > this.lastId) {
      this.lastId = correlationId;
      this.wasAccepted = price > this.bestPrice;
      if (this.wasAccepted) this.bestPrice = price;
    }
    return this.wasAccepted;
  }
}

function responseOf(correlationId: number, accepted: boolean, offset = 0): DirectBuffer {
  const buffer = new ExpandableArrayBuffer(offset + 16);
  buffer.putLong(offset, correlationId);
  buffer.putLong(offset + 8, Number(accepted));
  return buffer;
}

const verdictOf = (accepted: boolean) => (accepted ? 'accepted' : 'rejected');

interface PlacedBid {
  price: number;
  previous: PlacedBid | undefined;
  correlationId?: number;
  firstOfferAt?: number;
  sent: number;
  /** The new leaders and sessions since it was placed. Each justifies a resend. */
  changes: number;
  /** The response that has reached the client. */
  response?: boolean;
  isReported: boolean;
}

/** Ana's client, with a fake library. Every message and result is checked against the task's rules. */
function createAna({ isQuiet = false } = {}) {
  const auction = new Auction();
  const network = { loses: '' as '' | 'bid' | 'response', responseDelay: tick, offerResult: 1 };
  const bids = new Set<PlacedBid>();
  let latest: PlacedBid | undefined;
  let inbox: { at: number; deliver(listener: EgressListener): void }[] = [];
  let session = { isClosed: false };
  let [now, calls, leadershipTermId] = [0, 0, 0];
  const record = (step: string, marks?: Omit<RecordedStep, 'text'>) =>
    isQuiet || recordStep({ text: `${now} ms: ${step}`, ...marks });
  const countCall = () =>
    assert(
      ++calls < endlessCalls,
      `Ana’s client hangs: it has called the library ${endlessCalls} times without returning.`,
    );

  function checkSend(bid: PlacedBid, correlationId: number): void {
    const { price, previous } = bid;
    assertRequirement(
      2,
      (bid.correlationId ??= correlationId) === correlationId,
      `Ana’s €${price} was sent with ID ${bid.correlationId}, and then with ID ${correlationId}. The service takes that for a new bid, so she competes with herself.`,
    );
    assertRequirement(
      2,
      !previous || previous.response !== undefined,
      `Ana’s €${price} was sent before her €${previous?.price} had a response. If the earlier bid has to be resent, the service will ignore it.`,
    );
    assertRequirement(
      2,
      !previous || correlationId > previous.correlationId!,
      `Ana’s €${price} has ID ${correlationId}, and her previous bid had ID ${previous?.correlationId}, so the service takes it for a duplicate.`,
    );
    assertRequirement(
      4,
      bid.response === undefined,
      `Ana’s €${price} was resent although its response had arrived.`,
    );
    // The margin allows for a client that remembers the time of its last `doWork`.
    const elapsed = now - bid.firstOfferAt!;
    assertRequirement(
      4,
      ++bid.sent <= 1 + bid.changes + Math.floor((elapsed + 2 * tick) / timeout),
      `Ana’s €${price} was sent ${bid.sent} times within ${elapsed} ms, which adds load to a cluster that’s only slow.`,
    );
  }

  function connect(listener: EgressListener): AeronCluster {
    const own = (session = { isClosed: false });
    return {
      offer(buffer, offset) {
        countCall();
        const [correlationId, price] = [buffer.getLong(offset), buffer.getLong(offset + 8)];
        const matches = [...bids].filter((each) => each.price === price);
        const bid = matches.find(({ response }) => response === undefined) ?? matches.at(-1);
        assert(bid, `The client sent a bid of €${price} with ID ${correlationId}, which Ana never placed.`);
        bid.firstOfferAt ??= now;
        if (own.isClosed) return CLOSED;
        if (network.offerResult < 0) return network.offerResult;
        record(
          `the client sends €${price} with ID ${correlationId}${network.loses && `, and the ${network.loses} is lost`}`,
        );
        checkSend(bid, correlationId);
        const accepted = network.loses === 'bid' ? undefined : auction.bid(correlationId, price);
        if (accepted !== undefined && network.loses === '')
          inbox.push({
            at: now + network.responseDelay,
            deliver(to) {
              record(`\`onMessage\`: ID ${correlationId} is ${verdictOf(accepted)}`);
              bid.response = accepted;
              to.onMessage(1, now, responseOf(correlationId, accepted, 32), 32, 16);
            },
          });
        return 64;
      },
      pollEgress() {
        countCall();
        const due = own.isClosed ? [] : inbox.filter(({ at }) => at <= now);
        inbox = inbox.filter((message) => !due.includes(message));
        for (const message of due) message.deliver(listener);
        return due.length;
      },
      sendKeepAlive: () => !own.isClosed,
      isClosed: () => own.isClosed,
    };
  }

  /** A client can read the clock, so `Date.now()` agrees with the time that `doWork` receives. */
  function call<Result>(run: () => Result): Result {
    calls = 0;
    return withFakeGlobals({ now: () => now, random: () => 0.5 }, run);
  }
  const client = call(() => new BiddingClient(connect));

  function run(duration: number): void {
    for (const end = now + duration; now < end;) {
      now += tick;
      call(() => client.doWork(now));
    }
  }

  run(5 * tick);
  return {
    auction,
    network,
    run,
    countSends: () => [...bids].reduce((sum, { sent }) => sum + sent, 0),
    placeBid(price: number, afterResult = () => {}): void {
      record(`Ana bids €${price}`, { names: [`her €${price}`] });
      const bid: PlacedBid = { price, previous: latest, sent: 0, changes: 0, isReported: false };
      bids.add((latest = bid));
      call(() =>
        client.placeBid(price, (accepted) => {
          const told = `Ana was told that her €${price} was ${verdictOf(accepted)}`;
          assertRequirement(1, !bid.isReported, `Ana got a second result for her €${price}.`);
          assertRequirement(
            1,
            bid.response !== undefined,
            `${told}, but no response to that bid has arrived.`,
          );
          assertRequirement(1, accepted === bid.response, `${told}, but it was ${verdictOf(bid.response)}.`);
          record(told);
          bid.isReported = true;
          afterResult();
        }),
      );
    },
    electLeader(): void {
      network.loses = '';
      inbox.push({
        at: now,
        deliver(to) {
          record('`onNewLeader`', { isKey: true });
          for (const bid of bids.values()) bid.changes++;
          to.onNewLeader(1, ++leadershipTermId, 2);
        },
      });
    },
    closeSession(): void {
      record('the cluster restarts, which closes the session', { isKey: true });
      for (const bid of bids.values()) bid.changes++;
      session.isClosed = true;
      inbox = [];
    },
    /** Runs for this long, by when every bid must have its result. */
    checkResultsWithin(duration: number, requirement?: number): void {
      run(duration);
      for (const { price, sent, response, isReported } of bids.values()) {
        const waiting = `At ${now} ms, Ana is still waiting for the result of her €${price}`;
        assertRequirement(requirement, isReported || sent > 0, `${waiting}, which hasn’t been sent.`);
        assertRequirement(
          requirement,
          isReported || response !== undefined,
          `${waiting}, which wasn’t resent in time.`,
        );
        assertRequirement(1, isReported, `${waiting}, although its response has arrived.`);
      }
    },
  };
}

it(
  'sends a bid and reports its result',
  {
    meta: {
      requirement: 1,
      hint: [
        'What does the client have to remember between `placeBid` and `onMessage`?',
        'Store each bid with a new, higher correlation ID and its `onResult`. Pass it to `this.send`, and forget it when the response arrives.',
      ],
    },
  },
  () => {
    const ana = createAna();
    ana.placeBid(110);
    ana.checkResultsWithin(4 * tick);
    recordStep('Ben bids €200');
    ana.auction.bestPrice = 200;
    ana.placeBid(120);
    ana.checkResultsWithin(4 * tick);
    ana.run(2 * timeout);
  },
);

it(
  'resends the bid to the new leader',
  {
    meta: {
      requirement: 3,
      hint: [
        'The library doesn’t resend anything. How does the service recognize your retry, and does it have to wait for the timeout?',
        'After `onNewLeader`, send the bid in flight again, if there is one, with its original correlation ID.',
      ],
    },
  },
  () => {
    const ana = createAna();
    for (const [loses, price] of [
      ['response', 110],
      ['bid', 120],
    ] as const) {
      ana.network.loses = loses;
      ana.placeBid(price);
      ana.run(4 * tick);
      ana.electLeader();
      ana.checkResultsWithin(5 * tick);
    }
    ana.network.loses = 'bid';
    ana.placeBid(130);
    for (let failover = 0; failover < 2; failover++) {
      ana.network.loses = 'bid';
      ana.run(4 * tick);
      ana.electLeader();
    }
    ana.checkResultsWithin(5 * tick);
    ana.electLeader();
    ana.run(4 * tick);
  },
);

it(
  'resends after each timeout, for as long as it takes',
  {
    meta: {
      requirement: 4,
      hint: [
        'A message can be lost without a failover. Can the client tell whether the bid or its response is missing?',
        'Remember when you last sent the bid. In `doWork`, resend it once `RETRY_TIMEOUT_MS` has passed, and start the timeout again.',
      ],
    },
  },
  () => {
    const ana = createAna();
    for (const [loses, price, timeouts] of [
      ['response', 110, 0],
      ['bid', 120, 2],
      ['response', 130, 120],
    ] as const) {
      ana.network.loses = loses;
      ana.placeBid(price);
      ana.run(timeouts * timeout + 4 * tick);
      ana.network.loses = '';
      ana.checkResultsWithin(timeout + 4 * tick);
    }
  },
);

it(
  'sends several bids one at a time',
  {
    meta: {
      requirement: 2,
      hint: [
        'If the first bid is lost and the second arrives, what does the service do with a retry of the first?',
        'Keep the bids in a queue, and send the next one only when the first has its response.',
      ],
    },
  },
  () => {
    const ana = createAna();
    ana.network.loses = 'bid';
    for (const price of [110, 120, 100]) ana.placeBid(price);
    ana.run(4 * tick);
    ana.electLeader();
    ana.checkResultsWithin(12 * tick);
  },
);

it(
  'keeps the timeout of the bid in flight when Ana places another',
  {
    meta: {
      requirement: 4,
      hint: [
        'What does `placeBid` change while an earlier bid is waiting for its response?',
        'A new bid only joins the queue. It must neither end nor restart the timeout of the bid in flight.',
      ],
    },
  },
  () => {
    const ana = createAna();
    ana.network.loses = 'bid';
    ana.placeBid(110);
    ana.run(15 * tick);
    ana.network.loses = '';
    ana.placeBid(120);
    ana.checkResultsWithin(18 * tick);
  },
);

it(
  'ignores a second response to an earlier bid',
  {
    meta: {
      requirement: 1,
      hint: [
        'A slow response causes a retry, and the retry gets a response too. Which bid is in flight by then?',
        'Ignore a response unless its correlation ID is that of the bid in flight.',
      ],
    },
  },
  () => {
    const ana = createAna();
    recordFault('Each response takes 1500 ms');
    ana.network.responseDelay = 1_500;
    ana.placeBid(110);
    ana.placeBid(100);
    ana.checkResultsWithin(5 * timeout);

    clearHistory();
    const again = createAna();
    recordFault('Each response takes 600 ms');
    again.network.responseDelay = 600;
    again.placeBid(110);
    again.run(4 * tick);
    again.electLeader();
    again.run(10 * tick);
    again.placeBid(120);
    again.checkResultsWithin(2 * timeout);
  },
);

it(
  'keeps a bid that can’t be sent yet',
  {
    meta: {
      requirement: 4,
      hint: [
        'What happens to a bid if `send` returns false?',
        'Keep the bid and its ID, and try again in a later `doWork`. Don’t retry in a loop: the library finds the new leader only while you poll.',
      ],
    },
  },
  () => {
    for (const [name, result] of Object.entries({ BACK_PRESSURED, ADMIN_ACTION, NOT_CONNECTED })) {
      clearHistory();
      recordFault(`For 200 ms, \`offer\` returns \`${name}\``);
      const ana = createAna();
      ana.network.offerResult = result;
      ana.placeBid(110);
      ana.run(4 * tick);
      ana.network.offerResult = 1;
      ana.checkResultsWithin(timeout + 4 * tick);
    }
  },
);

it(
  'resends the bid in a new session',
  {
    meta: {
      requirement: 2,
      hint: [
        'The service remembers Ana’s highest ID across sessions. How does it recognize a retry in a new one?',
        'A new session changes nothing about the bids: keep their IDs, and keep counting from the last one.',
      ],
    },
  },
  () => {
    const ana = createAna();
    ana.network.loses = 'response';
    ana.placeBid(140);
    ana.run(4 * tick);
    ana.network.loses = '';
    ana.closeSession();
    ana.placeBid(150);
    ana.checkResultsWithin(timeout + 8 * tick);
    ana.placeBid(160);
    ana.checkResultsWithin(timeout + 8 * tick);
  },
);

it(
  'takes a bid that Ana places when she gets a result',
  {
    meta: {
      requirement: 2,
      hint: [
        '`onResult` can call `placeBid`. What state is your client in at that moment, and what does it do afterward?',
        'Finish updating your state before you call `onResult`.',
      ],
    },
  },
  () => {
    const ana = createAna();
    ana.placeBid(110, () => {
      recordStep('Ana’s `onResult` calls `placeBid`');
      ana.placeBid(120);
    });
    ana.checkResultsWithin(8 * tick);
  },
);

it(
  'keeps many waiting bids',
  {
    meta: {
      requirement: 2,
      hint: ['What happens to a bid if the queue is long?', 'Keep every bid until it has a response.'],
    },
  },
  () => {
    recordStep(`Ana places ${manyCalls} bids at once`);
    const ana = createAna({ isQuiet: true });
    for (let price = 1; price <= manyCalls; price++) ana.placeBid(price);
    ana.checkResultsWithin(3 * tick * manyCalls);
  },
);

it(
  'keeps resending when one fault follows another',
  {
    meta: {
      hint: [
        'A retry can be lost too, or `send` can return false for it. What makes your client send the bid again after that?',
        'Whatever happened before, keep the bid and its ID, and resend it once for each new leader and each timeout.',
      ],
    },
  },
  () => {
    const choices = [true, false].flatMap((canSend) =>
      (['leader', 'session', 'timeout'] as const).map((fault) => ({ fault, canSend })),
    );
    for (const steps of shortSequences(choices, { maxLength: 2, maxPerLength: 36 })) {
      const ana = createAna();
      ana.network.loses = 'response';
      ana.placeBid(110);
      ana.run(2 * tick);
      for (const { fault, canSend } of steps) {
        const [sends, duration] = [ana.countSends(), fault === 'timeout' ? timeout : 4 * tick];
        if (!canSend) recordFault(`For ${duration} ms, \`offer\` returns \`NOT_CONNECTED\``);
        if (fault === 'leader') ana.electLeader();
        if (fault === 'session') ana.closeSession();
        Object.assign(ana.network, { loses: 'response', offerResult: canSend ? 1 : NOT_CONNECTED });
        ana.run(duration);
        if (fault === 'leader' && canSend)
          assertRequirement(
            3,
            ana.countSends() > sends,
            `There’s a new leader, but ${duration} ms later, Ana’s €110 hasn’t been sent to it.`,
          );
      }
      Object.assign(ana.network, { loses: '', offerResult: 1 });
      ana.checkResultsWithin(timeout + 4 * tick, 4);
    }
  },
);

const application: Application = {
  service() {
    const auction = new Auction();
    const ignore = () => {};
    return {
      onSessionMessage(session, _timestamp, buffer, offset) {
        const accepted = auction.bid(buffer.getLong(offset), buffer.getLong(offset + 8));
        if (accepted !== undefined) session?.offer(responseOf(buffer.getLong(offset), accepted), 0, 16);
      },
      onStart: ignore,
      onSessionOpen: ignore,
      onSessionClose: ignore,
      onTimerEvent: ignore,
      onTakeSnapshot: ignore,
      onRoleChange: ignore,
      onTerminate: ignore,
    };
  },
  protocol: {
    // The solution encodes the requests.
    encode: () => 0,
    decode: (buffer) => ({ correlationId: buffer.getLong(0), text: verdictOf(buffer.getLong(8) === 1) }),
  },
};

/** Three members, and the solution on top of the model's client, which finds the leader and keeps a session. */
function clusterWithSolution(onTick: (client: BiddingClient, now: number) => void) {
  const cluster = clusterSystem(application);
  const library = cluster.program('client');
  const inbox: ((listener: EgressListener) => void)[] = [];
  let offer: AeronCluster['offer'] = () => NOT_CONNECTED;
  const client = new BiddingClient((listener) => ({
    offer: (...message) => offer(...message),
    pollEgress: () => inbox.splice(0).map((deliver) => deliver(listener)).length,
    sendKeepAlive: () => true,
    isClosed: () => false,
  }));

  const step: typeof library.step = (state, input) => {
    if (!('clusterSessionId' in state)) throw new Error('This program is only for the client.');
    const { members, leaderMemberId, leadershipTermId, clusterSessionId, silentSince } = state;
    if (input.kind === 'timer' && input.timer === 'doWork') {
      const sends: Effect<ClusterMessage, string>[] = [];
      offer = (buffer, offset, length) => {
        if (clusterSessionId === null) return NOT_CONNECTED;
        const payload = { bytes: bytesOf(buffer, offset, length), text: `bid ${buffer.getLong(offset + 8)}` };
        const message = { kind: 'SessionMessage', clusterSessionId, leadershipTermId, payload } as const;
        return sends.push(send(members[leaderMemberId]!, message));
      };
      withFakeGlobals({ now: () => input.clock, random: () => 0.5 }, () => onTick(client, input.clock));
      return {
        state: sends.length > 0 ? { ...state, silentSince: silentSince ?? input.clock } : state,
        effects: [...sends, setTimer('doWork', tick)],
      };
    }
    const message = input.kind === 'message' ? input.message : undefined;
    if (message?.kind === 'SessionEgress')
      inbox.push((to) => to.onMessage(1, message.timestamp, bufferOf(message.payload.bytes, 32), 32, 16));
    if (message?.kind === 'NewLeaderEvent')
      inbox.push((to) => to.onNewLeader(1, message.leadershipTermId, message.leaderMemberId));
    const next = library.step(state, input);
    return input.kind === 'start' ? { ...next, effects: [...next.effects, setTimer('doWork', tick)] } : next;
  };
  return {
    ...cluster,
    program: (node: string) => (node === 'client' ? { ...library, step } : cluster.program(node)),
  };
}

dependentTest(
  'gets every result from a cluster whose members crash in turn',
  {
    meta: {
      hint: [
        'Here a failover, a timeout and a duplicate response can all affect one bid. Does handling one of them undo another?',
        'Whatever happens, keep the bid and its ID until a response with that ID arrives, and keep its timeout running.',
      ],
    },
  },
  () => {
    for (const seed of seeds(3)) {
      const results = new Map<number, boolean[]>();
      recordFault(`Seed ${seed}: each member crashes once, and the network loses and repeats messages`);
      const system = clusterWithSolution((client, now) => {
        client.doWork(now);
        if (results.size === 8 || now < 500 * (results.size + 1)) return;
        const price = 110 + 10 * results.size;
        const own: boolean[] = [];
        results.set(price, own);
        client.placeBid(price, (accepted) => {
          recordStep(`${Math.round(now)} ms: Ana bids €${price}, which is later ${verdictOf(accepted)}`);
          own.push(accepted);
        });
      });
      const faults = ['m0', 'm1', 'm2'].flatMap((member, at) => [
        `loss 15% on client <-> ${member}`,
        `duplication 15% on client <-> ${member}`,
        `at ${1_000 + 1_500 * at + 20 * seed}ms crash ${member}`,
        `at ${2_000 + 1_500 * at}ms restart ${member}`,
        `at 5s loss 0% on client <-> ${member}`,
      ]);
      const script = [`seed ${seed}`, 'latency 1ms to 20ms', ...faults, 'until 12s'].join('\n');
      const { failure, error } = runScenario(system, parseScenario(script, system));
      const again = rerunSeedHint('aeron-cluster/retry-after-failover', seed);
      if (failure) failWithCause(`${failure.message}\n${again}`, error);
      for (const [price, own] of results) {
        assert(own.length === 1, `Ana got ${own.length} results for her €${price}.\n${again}`);
        assert(own[0], `Ana was the only bidder, but was told that her €${price} was rejected.\n${again}`);
      }
    }
  },
);

it(
  'sends a bid from `onResult` after those that are already waiting',
  {
    meta: {
      requirement: 2,
      hint: 'While `onResult` runs, earlier bids can still be waiting. Does the new one join the end of the queue?',
    },
  },
  () => {
    const ana = createAna();
    ana.placeBid(110, () => {
      recordStep('Ana’s `onResult` calls `placeBid`');
      ana.placeBid(130);
    });
    ana.placeBid(120);
    ana.checkResultsWithin(12 * tick);
  },
);

it(
  'treats bids with the same price as separate bids',
  {
    meta: {
      requirement: 1,
      hint: 'Does your code identify a bid by its price? Each call of `placeBid` needs its own correlation ID and its own result.',
    },
  },
  () => {
    const ana = createAna();
    ana.placeBid(110);
    ana.placeBid(110);
    ana.checkResultsWithin(8 * tick);
    ana.placeBid(110);
    ana.checkResultsWithin(4 * tick);
  },
);
