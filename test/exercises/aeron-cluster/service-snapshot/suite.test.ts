import {
  assertRequirement,
  clearHistory,
  failRequirement,
  failWithCause,
  longHistory,
  recordFault,
  recordStep,
  shortSequences,
} from '#suite';
import { assert, it } from 'vitest';
import {
  ADMIN_ACTION,
  BACK_PRESSURED,
  bufferOf,
  bytesOf,
  CLOSED,
  ExpandableArrayBuffer,
  NOT_CONNECTED,
  type Bytes,
  type Cluster,
  type Image,
} from '#course/aeron';
import { BoxOfficeService } from '#exercise/aeron-cluster/service-snapshot';

type State = Pick<BoxOfficeService, 'seatsLeft' | 'nextReservationId' | 'reservations'>;

const version = 2;
const maxFragmentLength = 1_376;
const MAX_POSITION_EXCEEDED = -5;
/** A service that makes this many calls without progress is taken to be stuck. */
const endlessAttempts = 20_000;

/** Reservations 4, 8 and 9 were paid for, so the next ID can't be derived from the others. */
const evening: State = {
  seatsLeft: 0,
  nextReservationId: 10,
  reservations: new Map([
    [3, { customerId: 12, seats: 30 }],
    [5, { customerId: 13, seats: 4 }],
    [7, { customerId: 11, seats: 1 }],
  ]),
};
const allPaid: State = { seatsLeft: 62, nextReservationId: 6, reservations: new Map() };
/** Too many reservations for one fragment, in case a solution writes several per message. */
const premiere: State = {
  seatsLeft: 20,
  nextReservationId: 201,
  reservations: new Map(Array.from({ length: 200 }, (_, at) => [1 + at, { customerId: 500 + at, seats: 2 }])),
};

/** The error that the solution throws, if any. A failed assertion and an unfinished method don't count. */
function errorOf(run: () => void): Error | undefined {
  try {
    run();
    return undefined;
  } catch (error) {
    if (!(error instanceof Error)) return new Error(String(error));
    if (['AssertionError', 'UnfinishedError'].includes(error.name)) throw error;
    return error;
  }
}

function createCluster(onIdle: () => void = () => {}): Cluster {
  const cluster: Partial<Cluster> = {
    role: 'FOLLOWER',
    time: () => 0,
    idleStrategy: { reset() {}, idle: onIdle },
    scheduleTimer: (id) =>
      failRequirement(
        1,
        `The service scheduled timer ${id}, which Aeron doesn’t allow here. The consensus module saves and restores the timers.`,
      ),
    cancelTimer: (id) =>
      failRequirement(1, `The service canceled timer ${id}, so that reservation will never expire.`),
  };
  return cluster as Cluster;
}

/** The first way in which a service's state differs, as the end of a sentence. */
function difference(expected: State, actual: State): string | undefined {
  for (const [id, { customerId, seats }] of expected.reservations) {
    const found = actual.reservations.get(id);
    if (!found) return `reservation ${id} is missing, so its timer will never release its seats`;
    if (found.seats !== seats) return `reservation ${id} holds ${found.seats} seats instead of ${seats}`;
    if (found.customerId !== customerId)
      return `reservation ${id} belongs to customer ${found.customerId} instead of ${customerId}`;
  }
  for (const id of actual.reservations.keys())
    if (!expected.reservations.has(id)) return `there’s a reservation ${id} that nobody made`;
  if (actual.seatsLeft !== expected.seatsLeft)
    return `${actual.seatsLeft} seats are for sale instead of ${expected.seatsLeft}`;
  if (actual.nextReservationId !== expected.nextReservationId)
    return `Ben’s reservation gets ID ${actual.nextReservationId} on this member, and ${expected.nextReservationId} on the others`;
  return undefined;
}

/**
 * Lets a service with this state write a snapshot.
 *
 * @param refusal the result of an offer, or undefined to accept it. It receives the number of accepted messages, and of
 *   attempts for this one.
 * @param running a service that has already started, to use instead of a new one
 */
function tryToWrite(
  state: State,
  refusal: (written: number, attempts: number) => number | undefined,
  running?: BoxOfficeService,
) {
  const messages: Bytes[] = [];
  let [attempts, idles] = [0, 0];
  const service = running ?? new BoxOfficeService();
  if (!running)
    service.onStart(
      createCluster(() => idles++),
      null,
    );
  service.seatsLeft = state.seatsLeft;
  service.nextReservationId = state.nextReservationId;
  service.reservations.clear();
  for (const [id, reservation] of state.reservations) service.reservations.set(id, { ...reservation });
  const error = errorOf(() =>
    service.onTakeSnapshot({
      position: 0,
      offer(buffer, offset, length) {
        assert(
          ++attempts < endlessAttempts,
          `The whole cluster is paused: the service has offered one message ${endlessAttempts} times, and is still trying.`,
        );
        const result = refusal(messages.length, attempts);
        if (result !== undefined) return result;
        assert(
          attempts < 100 || idles > 0,
          `The service offered one message ${attempts} times without idling, which takes the CPU from the archive that has to make room.`,
        );
        [attempts, idles] = [0, 0];
        return 64 * messages.push(bytesOf(buffer, offset, length));
      },
    }),
  );
  const changed = difference(state, service);
  assertRequirement(1, !changed, `Taking the snapshot changed the running service: ${changed}.`);
  return { messages, error };
}

/** @returns the snapshot's fragments */
function write(
  state: State,
  refusal: Parameters<typeof tryToWrite>[1] = () => undefined,
  running?: BoxOfficeService,
): Bytes[] {
  recordStep(
    `${running ? 'The' : 'A'} member takes a snapshot: ${state.seatsLeft} seats left, ${state.reservations.size} unpaid reservations, next ID ${state.nextReservationId}`,
  );
  const { messages, error } = tryToWrite(state, refusal, running);
  if (error)
    failWithCause(
      `No snapshot was saved, because \`onTakeSnapshot\` threw an error: ${error.message}`,
      error,
    );
  const fragments = messages.flatMap(fragmentsOf);
  recordStep(`Messages written: ${messages.length}`);
  const tooLong = messages.find((message) => message.length > 2 * maxFragmentLength);
  if (tooLong)
    recordStep(
      `A message has ${tooLong.length / 2} bytes, so \`poll\` passes it to your function in ${fragmentsOf(tooLong).length} separate fragments of at most ${maxFragmentLength} bytes`,
    );
  return fragments;
}

const fragmentsOf = (message: Bytes): Bytes[] =>
  message.match(new RegExp(`.{1,${2 * maxFragmentLength}}`, 'g')) ?? [''];

/** Starts a new service. As in Aeron, all fragments share one buffer. A slow image has a fragment at every third poll. */
function tryToRestart(fragments: Bytes[], isSlow = false) {
  const shared = new ExpandableArrayBuffer(2 * maxFragmentLength);
  let [next, polls, pollsAtEnd] = [0, 0, 0];
  const image: Image = {
    get isEndOfStream() {
      return next === fragments.length;
    },
    poll(handler, limit) {
      assert(
        !image.isEndOfStream || ++pollsAtEnd < endlessAttempts,
        'The member never starts: it keeps polling after the end of the snapshot.',
      );
      const count = Math.min(limit, fragments.length - next, isSlow ? Number(++polls % 3 === 0) : Infinity);
      for (let delivered = 0; delivered < count; delivered++) {
        const fragment = bufferOf(fragments[next++]!);
        for (let at = 0; at < fragment.capacity; at++) shared.putByte(32 + at, fragment.getByte(at));
        handler(shared, 32, fragment.capacity, { position: 64 * next });
      }
      return count;
    },
  };
  const service = new BoxOfficeService();
  return { service, error: errorOf(() => service.onStart(createCluster(), image)) };
}

function checkRestart(state: State, fragments: Bytes[], isSlow = false): BoxOfficeService {
  recordFault(`The member restarts${isSlow ? ', and two of every three polls return 0' : ''}`);
  const { service, error } = tryToRestart(fragments, isSlow);
  if (error) failWithCause(`The member can’t start from the snapshot that it wrote: ${error.message}`, error);
  const lost = difference(state, service);
  assert(!lost, `After the restart, ${lost}.`);
  return service;
}

it(
  'starts the snapshot with its version',
  {
    meta: {
      requirement: 4,
      hint: [
        'What does a later release have to read first, before it knows the rest of the format?',
        'Create an `ExpandableArrayBuffer`, call `putLong(0, SNAPSHOT_VERSION)`, add further longs at 8, 16 and so on, and offer those bytes.',
      ],
    },
  },
  () => {
    const [first] = write(evening);
    assertRequirement(
      1,
      first !== undefined,
      'The snapshot is empty, so a restart would lose every reservation.',
    );
    assert(
      first.length >= 16 && bufferOf(first).getInt(0) === version && bufferOf(first).getInt(4) === 0,
      `A later release can’t tell which format this is: the snapshot doesn’t start with ${version} as a long.`,
    );
  },
);

it(
  'restores the seats, the reservations and the next ID',
  {
    meta: {
      requirement: 1,
      hint: [
        'Is every field both written and read? A fragment starts at `offset`, not at 0.',
        'Write a header with the counters, and then one message per reservation, with its ID. Read the values inside the function that you pass to `poll`.',
      ],
    },
  },
  () => {
    for (const state of [evening, allPaid]) {
      clearHistory();
      checkRestart(state, write(state));
    }
  },
);

it(
  'reads a snapshot that arrives slowly',
  {
    meta: {
      requirement: 1,
      hint: [
        'Does a poll that returns 0 mean that the snapshot has ended?',
        'Keep polling until `image.isEndOfStream` is true.',
      ],
    },
  },
  () => void checkRestart(evening, write(evening), true),
);

it(
  'restores many reservations',
  {
    meta: {
      requirement: 1,
      hint: [
        'How long is your longest message with this many reservations, and does every number fit?',
        'Write one message per reservation, and use `putLong` and `getLong` for every number.',
      ],
    },
  },
  () => {
    const large = 5_000_000_000;
    const reservations = new Map(
      Array.from({ length: longHistory }, (_, at) => [
        large + at,
        { customerId: 2 * large + at, seats: at === 0 ? large : 1 + (at % 4) },
      ]),
    );
    const state = { seatsLeft: large, nextReservationId: large + longHistory, reservations };
    checkRestart(state, write(state));
  },
);

it(
  'idles and retries for as long as back-pressure lasts',
  {
    meta: {
      requirement: 2,
      hint: [
        'A response can be dropped after three attempts. Can a part of a snapshot?',
        'After `BACK_PRESSURED` or `ADMIN_ACTION`, call `this.cluster.idleStrategy.idle()` and offer the same message again, without a limit. A loop that doesn’t idle takes the CPU from the archive.',
      ],
    },
  },
  () => {
    for (const [name, result, times] of [
      ['BACK_PRESSURED', BACK_PRESSURED, 2],
      ['ADMIN_ACTION', ADMIN_ACTION, 2],
      ['BACK_PRESSURED', BACK_PRESSURED, longHistory],
    ] as const) {
      clearHistory();
      recordStep(`\`offer\` returns \`${name}\` ${times} times for each message`);
      checkRestart(
        evening,
        write(evening, (_, attempts) => (attempts <= times ? result : undefined)),
      );
    }
  },
);

it(
  'throws if the snapshot can’t be written',
  {
    meta: {
      requirement: 2,
      hint: [
        'If `onTakeSnapshot` returns normally, what does Aeron assume about the snapshot?',
        'Throw an error for every negative result other than `BACK_PRESSURED` and `ADMIN_ACTION`.',
      ],
    },
  },
  () => {
    const { length } = tryToWrite(evening, () => undefined).messages;
    for (const [name, result] of Object.entries({ CLOSED, NOT_CONNECTED, MAX_POSITION_EXCEEDED }))
      for (let failsAt = 0; failsAt < length; failsAt++) {
        clearHistory();
        recordFault(
          `A member takes a snapshot, and \`offer\` returns \`${name}\` for message ${failsAt + 1}`,
        );
        const { error } = tryToWrite(evening, (written) => (written === failsAt ? result : undefined));
        assert(
          error !== undefined,
          `Only ${failsAt} of ${length} messages were written, but \`onTakeSnapshot\` returned normally, so Aeron records the snapshot as complete.`,
        );
      }

    clearHistory();
    recordFault('A member takes a snapshot, and `offer` returns `BACK_PRESSURED` once, and then `CLOSED`');
    const { error } = tryToWrite(evening, (written, attempts) =>
      written < length - 1 ? undefined : attempts === 1 ? BACK_PRESSURED : CLOSED,
    );
    assert(
      error !== undefined,
      'The last message wasn’t written, but `onTakeSnapshot` returned normally, so Aeron records the snapshot as complete.',
    );
  },
);

it(
  'refuses to start from a truncated snapshot',
  {
    meta: {
      requirement: 3,
      hint: [
        'At the end of the stream, how can the loader know that nothing more should have come?',
        'Put the number of reservations in the header, and compare it after the last poll. A snapshot without a header is truncated too.',
      ],
    },
  },
  () => {
    for (const state of [evening, allPaid, premiere]) {
      clearHistory();
      const fragments = write(state);
      // Every cut near either end. Trying all of them would take quadratic time.
      const lengths = [...fragments.keys()].filter(
        (length) => length < 10 || length >= fragments.length - 10,
      );
      for (const length of lengths.toReversed()) {
        const { service, error } = tryToRestart(fragments.slice(0, length));
        const lost = difference(state, service);
        assert(
          error !== undefined || !lost,
          `A member started without an error from ${length} of the snapshot’s ${fragments.length} fragments. Now ${lost}.`,
        );
      }
    }
  },
);

it(
  'refuses to start from a snapshot with another version',
  {
    meta: {
      requirement: 4,
      hint: [
        'What would the bytes after the version mean if another release had written them?',
        'Throw an error unless the first long equals `SNAPSHOT_VERSION`.',
      ],
    },
  },
  () => {
    const [first = '', ...rest] = write(evening);
    for (const other of [1, 3, 0, 258]) {
      const changed = bufferOf(first);
      changed.putLong(0, other);
      assert(
        tryToRestart([bytesOf(changed, 0, first.length / 2), ...rest]).error !== undefined,
        `A member that reads version ${version} started from a snapshot with version ${other}, whose bytes can mean something else.`,
      );
    }
  },
);

it(
  'restores the latest of a member’s snapshots',
  {
    meta: {
      requirement: 1,
      hint: [
        'Does the last snapshot have all of the current state, and nothing left over from writing or loading an earlier one?',
        'Write each snapshot from the three fields alone, with every reservation under its ID. Keep offsets and counts in local variables.',
      ],
    },
  },
  () => {
    for (const steps of shortSequences(['reserve', 'pay', 'restart'], { maxLength: 2, maxPerLength: 9 })) {
      const state: State = {
        seatsLeft: 99,
        nextReservationId: 2,
        reservations: new Map([[1, { customerId: 1, seats: 1 }]]),
      };
      let service = new BoxOfficeService();
      service.onStart(createCluster(), null);
      let snapshot = write(state, undefined, service);
      for (const step of steps) {
        const [oldestId] = state.reservations.keys();
        if (step === 'restart') service = checkRestart(state, snapshot);
        else if (step === 'reserve') {
          recordStep('Ana reserves a seat');
          state.seatsLeft--;
          state.reservations.set(state.nextReservationId++, { customerId: 1, seats: 1 });
        } else if (oldestId !== undefined) {
          recordStep(`Ana pays for reservation ${oldestId}`);
          state.reservations.delete(oldestId);
        }
        snapshot = write(state, undefined, service);
      }
      checkRestart(state, snapshot);
    }
  },
);
