import { assertRequirement, clearHistory, recordStep, shortSequences } from '#suite';
import { assert, it } from 'vitest';
import {
  ADMIN_ACTION,
  BACK_PRESSURED,
  bufferOf,
  bytesOf,
  CLOSED,
  ExpandableArrayBuffer,
  MOCKED_OFFER,
  NOT_CONNECTED,
  type ClientSession,
  type Cluster,
  type ClusteredService,
  type Role,
} from '#course/aeron';
import { bidProtocol } from '#course/aeron-services';
import { AuctionService } from '#exercise/aeron-cluster/back-pressure';

const maxIdles = 100;
/** A service that makes this many attempts for one bid is taken to be stuck. */
const endlessAttempts = 5_000;
const MAX_POSITION_EXCEEDED = -5;
const resultNames = new Map([
  [BACK_PRESSURED, 'BACK_PRESSURED'],
  [ADMIN_ACTION, 'ADMIN_ACTION'],
  [NOT_CONNECTED, 'NOT_CONNECTED'],
  [CLOSED, 'CLOSED'],
  [MAX_POSITION_EXCEEDED, 'MAX_POSITION_EXCEEDED'],
]);

/** One member, whose clients' buffers the test controls. */
function createMember(initialRole: Role = 'LEADER') {
  let role = initialRole;
  let idles = 0;
  let correlationId = 0;
  const sessions: ClientSession[] = [];
  const sessionOf = (id: number) => sessions.find((session) => session.id === id) ?? null;
  const cluster: Partial<Cluster> = {
    get role() {
      return role;
    },
    time: () => correlationId,
    idleStrategy: { reset() {}, idle: () => void idles++ },
    clientSessions: () => sessions,
    getClientSession: sessionOf,
    closeClientSession: (id) => (sessionOf(id)?.close(), true),
  };
  const service: ClusteredService = new AuctionService();
  service.onStart(cluster as Cluster, null);
  if (role === 'LEADER') service.onRoleChange(role);

  /** Every `offer` to this client returns `error`, until the service has idled `forIdles` times for that bid. */
  function connect(name: string, error = BACK_PRESSURED, forIdles = 0) {
    let [attempts, idlesBefore] = [0, 0];
    let responses: string[] = [];
    const session = {
      id: sessions.length + 1,
      responseChannel: name,
      isClosing: false,
      close() {
        if (!session.isClosing) recordStep(`The service closes ${name}’s session`);
        session.isClosing = true;
      },
      offer(...[buffer, offset, length]: Parameters<ClientSession['offer']>) {
        assertRequirement(
          2,
          ++attempts < endlessAttempts,
          `Nobody else can bid: the service has offered one response to ${name} ${endlessAttempts} times, and is still trying.`,
        );
        if (role !== 'LEADER') return MOCKED_OFFER;
        if (idles - idlesBefore < forIdles) return error;
        const response = bidProtocol.decode(bufferOf(bytesOf(buffer, offset, length).padEnd(48, '0')), 24);
        if (response.correlationId === correlationId) responses.push(response.text);
        return 96 * correlationId;
      },
    };
    sessions.push(session);
    service.onSessionOpen(session, 0);

    function send(price: number) {
      const request = new ExpandableArrayBuffer();
      const length = bidProtocol.encode(`${name} ${price}`, ++correlationId, request);
      [attempts, idlesBefore, responses] = [0, idles, []];
      const buffer = bufferOf(bytesOf(request, 0, length), 32);
      service.onSessionMessage(session, correlationId, buffer, 32, length, { position: 96 * correlationId });
    }
    const describeBuffer = () =>
      forIdles === 0
        ? ''
        : `, and \`offer\` returns \`${resultNames.get(error)}\` ${forIdles === Infinity ? 'every time' : `until the service has idled ${forIdles} times`}`;

    return {
      session,
      /** Changes what `offer` returns for later bids. */
      setBuffer(next: { error: number; forIdles: number }): void {
        ({ error, forIdles } = next);
      },
      /** Places `count` bids that rise from €1. @returns how often the service idled */
      flood(count: number): number {
        recordStep(
          `${name} bids ${count === 1 ? '€1' : `${count} times, up to €${count}`}${describeBuffer()}`,
        );
        const before = idles;
        for (let price = 1; price <= count; price++) send(price);
        return idles - before;
      },
      /** @returns the winning bid, according to the response */
      bid(price: number): string {
        recordStep(`${name} bids €${price}${describeBuffer()}`);
        send(price);
        assertRequirement(
          1,
          responses.length > 0,
          `${name}’s client is reading, but got no response to the bid of €${price}. Calls of \`offer\`: ${attempts}. Idles: ${idles - idlesBefore}.`,
        );
        assertRequirement(
          1,
          responses.length === 1,
          `${name} bid once and got ${responses.length} responses.`,
        );
        assertRequirement(
          1,
          !session.isClosing,
          `${name}’s client is reading its responses, but was disconnected.`,
        );
        return responses[0]!;
      },
    };
  }

  return {
    connect,
    becomeLeader() {
      recordStep('The member becomes the leader');
      service.onRoleChange((role = 'LEADER'));
    },
  };
}

it(
  'responds to a client that is briefly slow',
  {
    meta: {
      requirement: 1,
      hint: [
        'Which results of `offer` are worth another attempt, and what has to happen between two attempts?',
        'Make at least three attempts for each response, and idle after each `BACK_PRESSURED` or `ADMIN_ACTION`.',
      ],
    },
  },
  () => {
    for (const error of [BACK_PRESSURED, ADMIN_ACTION]) {
      clearHistory();
      const winner = createMember().connect('Ana', error, 2).bid(120);
      assert(
        winner === 'Ana at €120',
        `Ana’s €120 is the only bid, but she was told that ${winner} is winning.`,
      );
    }
  },
);

it(
  'responds to Ana when Ben has stopped reading',
  {
    meta: {
      requirement: 2,
      hint: [
        'One thread serves every client. What ends the loop if Ben never reads again?',
        'Limit the attempts for one response, for example to three.',
      ],
    },
  },
  () => {
    for (const error of [BACK_PRESSURED, ADMIN_ACTION]) {
      clearHistory();
      const member = createMember();
      const idles = member.connect('Ben', error, Infinity).flood(1);
      assert(
        idles <= maxIdles,
        `Ana had to wait while the service idled ${idles} times for Ben. The limit is ${maxIdles}.`,
      );
      member.connect('Ana').bid(120);
    }
  },
);

it(
  'disconnects a client whose buffer stays full',
  {
    meta: {
      requirement: 3,
      hint: [
        'How does Ben’s client find out that a response was dropped?',
        'Call `session.close()` after the last attempt.',
      ],
    },
  },
  () => {
    const ben = createMember().connect('Ben', BACK_PRESSURED, Infinity);
    ben.flood(1);
    assert(
      ben.session.isClosing,
      'Ben’s response was dropped, but his session is still open, so his client doesn’t know that it has to reconnect.',
    );
  },
);

it(
  'doesn’t wait for Ben again for each bid that is already in the log',
  {
    meta: {
      requirement: 2,
      hint: [
        'The close joins the log behind Ben’s other bids. What does the service do for each of them until then?',
        'Skip the response while `session.isClosing` is true.',
      ],
    },
  },
  () => {
    const idles = createMember().connect('Ben', BACK_PRESSURED, Infinity).flood(1_000);
    recordStep(
      'Ben’s other bids are already in the log, so they still arrive, with `session.isClosing` true',
    );
    assert(
      idles <= maxIdles,
      `Ana had to wait while the service idled ${idles} times for Ben’s 1000 bids. The limit is ${maxIdles}.`,
    );

    const member = createMember();
    const frozen = ['Ben', 'Cleo'].map((name) => member.connect(name, BACK_PRESSURED, Infinity));
    let total = 0;
    for (let turn = 0; turn < 500; turn++) for (const client of frozen) total += client.flood(1);
    clearHistory();
    recordStep('Ben’s and Cleo’s clients have both frozen, and their bids alternate in the log, 500 each');
    assert(
      total <= 2 * maxIdles,
      `Ana had to wait while the service idled ${total} times for Ben and Cleo. The limit is ${maxIdles} for each.`,
    );
  },
);

it(
  'counts the bids whose responses were dropped',
  {
    meta: {
      requirement: 4,
      hint: [
        'On a follower, every `offer` succeeds and Ben’s session isn’t closing. Does the leader end up in the same state?',
        'Always apply the bid. Only the response can depend on `offer` or on `isClosing`.',
      ],
    },
  },
  () => {
    for (const role of ['LEADER', 'FOLLOWER'] as const)
      for (const count of [1, 50]) {
        clearHistory();
        recordStep(`The member is ${role === 'LEADER' ? 'the leader' : 'a follower'}`);
        const member = createMember(role);
        const ben = member.connect('Ben', BACK_PRESSURED, role === 'LEADER' ? Infinity : 0);
        ben.flood(count);
        if (role === 'FOLLOWER') {
          assert(
            !ben.session.isClosing,
            'A follower closed Ben’s session, although every `offer` succeeded there.',
          );
          member.becomeLeader();
        }
        const winner = member.connect('Ana').bid(1);
        assert(
          winner === `Ben at €${count}`,
          `Ben’s €${count} is in the log, but according to this member, ${winner} is winning.`,
        );
      }
  },
);

it(
  'doesn’t wait for a client that has disconnected',
  {
    meta: {
      requirement: 2,
      hint: [
        'Can idling change this result of `offer`?',
        'Retry only after `BACK_PRESSURED` and `ADMIN_ACTION`.',
      ],
    },
  },
  () => {
    for (const error of [NOT_CONNECTED, CLOSED, MAX_POSITION_EXCEEDED]) {
      clearHistory();
      const idles = createMember().connect('Ben', error, Infinity).flood(1_000);
      assert(
        idles <= maxIdles,
        `Ben has disconnected, but Ana had to wait while the service idled ${idles} times for him. The limit is ${maxIdles}.`,
      );
    }
  },
);

it(
  'keeps responding to slow clients after it has given up on one',
  {
    meta: {
      requirement: 1,
      hint: [
        'What does the service remember from one response to the next?',
        'Count the attempts for each response separately, and give up on a session, not on a bidder or on everyone.',
      ],
    },
  },
  () => {
    const member = createMember();
    member.connect('Ben', BACK_PRESSURED, Infinity).flood(10);
    recordStep('Ben reconnects');
    member.connect('Ben', BACK_PRESSURED, 2).bid(10);
    const ana = member.connect('Ana', BACK_PRESSURED, 2);
    for (let price = 11; price <= 11 + maxIdles; price++) ana.bid(price);
  },
);

it(
  'handles clients that slow down, freeze and disconnect in any order',
  {
    meta: {
      hint: [
        'Follow the list. Does a result of `offer` affect another response, another session or the winner?',
        'Apply every bid, and give each response its own few attempts. If they all meet a full buffer, close that session and no other.',
      ],
    },
  },
  () => {
    const choices = (['Ana', 'Ben'] as const).flatMap((name) => [
      { name, error: BACK_PRESSURED, forIdles: 2 },
      { name, error: BACK_PRESSURED, forIdles: Infinity },
      { name, error: NOT_CONNECTED, forIdles: Infinity },
    ]);
    for (const steps of shortSequences(choices, { maxLength: 2, maxPerLength: 36 })) {
      const { connect } = createMember();
      const clients = { Ana: connect('Ana'), Ben: connect('Ben'), Cleo: connect('Cleo') };
      for (const [index, { name, error, forIdles }] of steps.entries()) {
        clients[name].setBuffer({ error, forIdles });
        if (forIdles < Infinity) clients[name].bid(index + 1);
        else {
          const idles = clients[name].flood(index + 1);
          assertRequirement(
            2,
            idles <= maxIdles,
            `The others had to wait while the service idled ${idles} times for ${name}. The limit is ${maxIdles}.`,
          );
          assertRequirement(
            3,
            error === NOT_CONNECTED || clients[name].session.isClosing,
            `${name}’s response was dropped, but the session is still open, so the client doesn’t know that it has to reconnect.`,
          );
          recordStep(`${name} reconnects`);
          clients[name] = connect(name);
        }
      }
      const [winner, expected] = [clients.Cleo.bid(1), `${steps.at(-1)!.name} at €${steps.length}`];
      assertRequirement(
        4,
        winner === expected,
        `The winner is ${expected}, but Cleo was told that it’s ${winner}.`,
      );
    }
  },
);
