import { dependentTest, manyCalls, recordStep } from '#suite';
import { afterEach, assert, beforeEach, vi } from 'vitest';
import { BookingService, toCommand, type Hold } from '#exercise/state-machines/remove-nondeterminism';

const eightPm = Date.UTC(2026, 10, 24, 20);
const minutes = (count: number) => eightPm + count * 60_000;
const formatTime = (time: number) =>
  Number.isFinite(time)
    ? new Date(time).toISOString().slice(11, 23).replace(':00.000', '')
    : `\`${JSON.stringify(time)}\`, which isn’t a number of milliseconds`;

/** The default locale of the server that is running the solution. */
let locale = 'de';

beforeEach(() => {
  vi.useFakeTimers();
  // Every call returns another value, as on a real server, but each run of the test is the same.
  let draws = 0;
  vi.spyOn(Math, 'random').mockImplementation(() => (++draws * 0.6180339887) % 1);
  vi.spyOn(crypto, 'randomUUID').mockImplementation(() => {
    // Both ends vary, because a solution can shorten it.
    const draw = 1000 + ++draws;
    return `${draw}-4f1c-4b2a-9d3e-${draw}`;
  });
  locale = 'de';
});

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

/** Makes `locale` the default for comparing strings, while `work` runs. */
function withLocale<Result>(work: () => Result): Result {
  const { Collator } = Intl;
  const { localeCompare } = String.prototype;
  /* oxlint-disable no-extend-native */
  String.prototype.localeCompare = function (other: string, named?: string, options?: Intl.CollatorOptions) {
    return new Collator(named ?? locale, options).compare(String(this), other);
  };
  Intl.Collator = function (named?: string, options?: Intl.CollatorOptions) {
    return new Collator(named ?? locale, options);
  } as typeof Collator;
  try {
    return work();
  } finally {
    String.prototype.localeCompare = localeCompare;
    Intl.Collator = Collator;
  }
  /* oxlint-enable no-extend-native */
}

const guestListOf = (service: BookingService) => service.guestList().join(', ');
const formatResult = (hold: Hold | null) => (hold ? `held until ${formatTime(hold.expiresAt)}` : 'rejected');

/** An edge, its log, and a replica that applies each command as soon as it's logged. */
function createTheater() {
  const live = new BookingService();
  const log: { json: string; name: string; result: Hold | null }[] = [];
  return {
    live,
    request(time: number, customer: string, seat: string, isRecorded = true): Hold | null {
      vi.setSystemTime(time);
      const json = JSON.stringify(toCommand({ seat, customer }));
      const hold = live.apply(JSON.parse(json));
      const result = hold ? { ...hold } : null;
      log.push({ json, name: `${customer}’s request for ${seat}`, result });
      if (isRecorded) recordStep(`${formatTime(time)} ${customer} asks for ${seat}: ${formatResult(result)}`);
      return result;
    },
    /** Applies the log to a new service, and returns both results of each entry. */
    replay(time: number) {
      vi.setSystemTime(time);
      recordStep(`${formatTime(time)} Another replica applies the same log`);
      const service = new BookingService();
      const entries = log.map(({ json, name, result }) => {
        const hold = service.apply(JSON.parse(json));
        return { name, first: result, second: hold ? { ...hold } : null };
      });
      return { service, entries };
    },
  };
}

dependentTest(
  'holds a seat for ten minutes',
  {
    meta: {
      requirement: 1,
      hint: [
        'Does the time of the request reach `apply`, and is it still a number after the log has stored it as JSON?',
        'Put `Date.now()` in the command. A seat is free again from exactly `expiresAt`.',
      ],
    },
  },
  () => {
    const { request } = createTheater();
    for (const [time, customer, seat, expiresAt] of [
      [minutes(0), 'Ana', 'A1', minutes(10)],
      [minutes(2), 'Ana', 'A2', minutes(12)],
      [minutes(5), 'Ana', 'A1', null],
      [minutes(10) - 1, 'Ben', 'A1', null],
      [minutes(10), 'Ben', 'A1', minutes(20)],
      [minutes(11), 'Cleo', 'A2', null],
      [minutes(12), 'Cleo', 'A2', minutes(22)],
    ] as const) {
      const hold = request(time, customer, seat);
      const expected = expiresAt === null ? 'rejected' : `held until ${formatTime(expiresAt)}`;
      assert(
        formatResult(hold) === expected,
        `At ${formatTime(time)}, ${customer} should see “${expected}” for ${seat}, but sees “${formatResult(hold)}”.`,
      );
      assert(!hold || hold.customer === customer, `${customer}’s seat is held for ${hold?.customer}.`);
    }
  },
);

dependentTest(
  'gives the seat to the same customer, until the same time, in a replay',
  {
    meta: {
      requirement: 4,
      hint: [
        'Which values in `apply` are different when it runs again later? Which part of the service runs only once per request?',
        'Read the clock in `toCommand`, add the time to `Command`, and use it for every `Date.now()` in `apply`.',
      ],
    },
  },
  () => {
    const { request, replay } = createTheater();
    request(minutes(0), 'Ana', 'A1');
    request(minutes(11), 'Ben', 'A1');
    request(minutes(12), 'Cleo', 'A1');
    for (const time of [minutes(13), minutes(90)]) {
      const { entries } = replay(time);
      // A seat that changes hands matters more than an expiry time that moves.
      const flipped = entries.filter(({ first, second }) => !first !== !second);
      for (const { name, first, second } of [...flipped, ...entries])
        assert(
          formatResult(first) === formatResult(second),
          `The result of ${name} was “${formatResult(first)}”, but in a replay it’s “${formatResult(second)}”.`,
        );
    }
  },
);

dependentTest(
  'gives a hold the same ID in a replay',
  {
    meta: {
      requirement: 4,
      hint: [
        'Where does the ID come from, and what does a second replica get there?',
        'Generate the ID in `toCommand`, or count the holds in a field of the service.',
      ],
    },
  },
  () => {
    const { request, replay } = createTheater();
    request(minutes(0), 'Ana', 'A1');
    request(minutes(1), 'Ben', 'A2');
    for (const { first, second } of replay(minutes(3)).entries)
      assert(
        first?.id === second?.id,
        `${first?.customer} can’t pay after a failover: the hold’s ID was ${first?.id}, but the other replica knows it as ${second?.id}.`,
      );
  },
);

dependentTest(
  'gives each hold its own ID',
  {
    meta: {
      requirement: 2,
      hint: [
        'Two requests can arrive in the same millisecond, and a seat can be held again. Is your ID different every time?',
        'Use a random ID from the edge, or a counter in the service that only goes up.',
      ],
    },
  },
  () => {
    const { request } = createTheater();
    const owners = new Map<string, string>();
    for (const [time, customer, seat] of [
      [minutes(0), 'Ana', 'A1'],
      [minutes(0), 'Ana', 'A2'],
      [minutes(11), 'Ana', 'A1'],
      [minutes(11), 'Ben', 'A2'],
    ] as const) {
      const id = request(time, customer, seat)?.id;
      const name = `${customer}’s hold on ${seat} at ${formatTime(time)}`;
      assert(id !== undefined, `${name} has no ID, so nobody can pay for it.`);
      assert(!owners.has(id), `${name} has the same ID as ${owners.get(id)}: ${id}.`);
      owners.set(id, name);
    }
  },
);

dependentTest(
  'lists the guests in alphabetical order',
  {
    meta: {
      requirement: 3,
      hint: [
        'Does the list still have one name for every seat, and is it still sorted?',
        '`names.sort()` sorts strings. Leave expired holds in the list.',
      ],
    },
  },
  () => {
    const { request, live } = createTheater();
    request(minutes(0), 'Zoe', 'A1');
    request(minutes(1), 'Ana', 'A2');
    request(minutes(2), 'Cleo', 'A3');
    request(minutes(20), 'Ben', 'A3');
    request(minutes(21), 'Ben', 'A4');
    const list = guestListOf(live);
    const expected = 'Ana, Ben, Ben, Zoe';
    assert(
      list === expected,
      `The guest list has one name for each seat, so it should be “${expected}”, but it’s “${list}”.`,
    );
  },
);

dependentTest(
  'prints the same guest list on every server',
  {
    meta: {
      requirement: 4,
      hint: [
        'The two servers have the same holds. Which call in `guestList` depends on a setting of the server?',
        '`localeCompare` and `Intl.Collator` use the server’s locale. `names.sort()`, without a comparator, doesn’t.',
      ],
    },
  },
  // Around the whole run, because a service can create a collator or sort its names at any point.
  () =>
    withLocale(() => {
      const { request, replay, live } = createTheater();
      request(minutes(0), 'Zoe', 'A1');
      request(minutes(1), 'Ärla', 'A2');
      request(minutes(2), 'Ben', 'A3');
      const berlin = guestListOf(live);
      locale = 'sv';
      const stockholm = guestListOf(replay(minutes(3)).service);
      assert(
        berlin === stockholm,
        `The replica in Berlin prints the guest list “${berlin}”, but the one in Stockholm prints “${stockholm}”.`,
      );
    }),
);

dependentTest(
  'keeps a hold while many other seats are held',
  {
    meta: {
      requirement: 1,
      hint: ['Does your service ever remove a hold that hasn’t expired?', 'Keep one hold for every seat.'],
    },
  },
  () => {
    const { request } = createTheater();
    request(minutes(0), 'Ana', 'A1');
    for (let seat = 1; seat <= manyCalls; seat++) request(minutes(1), 'Cleo', `B${seat}`, false);
    recordStep(`20:01 ${manyCalls} other seats are held`);
    assert(!request(minutes(2), 'Ben', 'A1'), 'Ben got A1 at 20:02, although Ana holds it until 20:10.');
  },
);
