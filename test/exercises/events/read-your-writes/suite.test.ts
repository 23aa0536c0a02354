import {
  assertRequirement,
  clearHistory,
  createProcess,
  nameLastStep,
  recordStep,
  shortSequences,
} from '#suite';
import { assert, it } from 'vitest';
import { UserDirectory, type QueryResult } from '#exercise/events/read-your-writes';

const maxWaitMs = 2000;
/** A solution that waits in short slices can be a little late. */
const toleranceMs = 100;
/** Not 0, so that a duration can't pass for a time. */
const clockAtStart = 50_000;

/** The user moved to `city` at `position`, and sends the query at the time `at`. Everyone starts in Berlin. */
interface Query {
  readonly user: string;
  readonly position: number;
  readonly at: number;
  readonly city: string;
}

interface Scenario {
  readonly queries: readonly Query[];
  readonly firstCheckpoint?: number;
  readonly progress?: readonly (readonly [at: number, checkpoint: number])[];
  /** The read model reaches every position right after the solution's call with this 1-based number. */
  readonly catchUpAfterCall?: number;
  /** Leaves a slow response to a later test. */
  readonly allowsDelay?: boolean;
  /** `readCheckpoint` doesn't return before this time, unless the checkpoint changes. */
  readonly slowUntil?: number;
}

const ana = (position: number, at = 0, city = 'Bonn'): Query => ({ user: 'Ana', position, at, city });

/** Runs the queries in virtual time, which passes only while all of them wait. */
async function check({
  queries,
  firstCheckpoint = 10,
  progress = [],
  catchUpAfterCall,
  allowsDelay,
  slowUntil = 0,
}: Scenario): Promise<void> {
  let [now, checkpoint, calls, callsAtThisTime] = [0, firstCheckpoint, 0, 0];
  let waits: { seen: number; until: number; resume: () => void }[] = [];
  const responses = new Map<Query, { result: QueryResult; at: number }>();
  const errors: unknown[] = [];
  let caughtUpAt = Infinity;
  const moves = queries.toSorted((one, other) => one.position - other.position);

  function resumeWaits() {
    const isOver = ({ seen, until }: (typeof waits)[number]) => seen !== checkpoint || until <= now;
    for (const wait of waits.filter(isOver)) wait.resume();
    waits = waits.filter((wait) => !isOver(wait));
  }
  function advanceTo(position: number) {
    checkpoint = position;
    recordStep(`At ${now} ms, the checkpoint reaches ${position}`);
  }
  function afterCall<Result>(result: Result): Result {
    assertRequirement(
      2,
      ++callsAtThisTime <= 40,
      'One page load floods the read model with calls, without a pause. Wait with `waitForChange`, and pass it the checkpoint that you read last.',
    );
    if (++calls === catchUpAfterCall) {
      caughtUpAt = now;
      advanceTo(Math.max(...queries.map(({ position }) => position)));
    }
    resumeWaits();
    return result;
  }
  /** Lets the solution run until it makes no more calls. */
  async function settle() {
    for (let seen = -1; seen !== calls;) {
      seen = calls;
      for (let microtask = 0; microtask < 100; microtask++) await undefined;
    }
    if (errors.length > 0) throw errors[0];
  }

  const server = createProcess(
    (connect) =>
      new UserDirectory(
        connect('readModel', {
          readCheckpoint() {
            if (now >= slowUntil) return afterCall(checkpoint);
            recordStep(`That call is slow, and returns at ${slowUntil} ms`);
            const delay = new Promise<void>((resume) =>
              waits.push({ seen: checkpoint, until: slowUntil, resume }),
            );
            return afterCall(delay.then(() => checkpoint));
          },
          readAddress(user: string) {
            const move = moves.findLast((query) => query.user === user && query.position <= checkpoint);
            return afterCall(move?.city ?? 'Berlin');
          },
          waitForChange: (seen: number, timeoutMs: number) =>
            new Promise<void>((resume) => {
              // Even a timeout of 0 takes a moment, as it would on a real clock.
              waits.push({ seen, until: now + (timeoutMs >= 1 ? timeoutMs : 1), resume });
              afterCall(undefined);
            }),
        }),
        { now: () => clockAtStart + now },
      ),
  );

  function checkResponse(query: Query) {
    const { user, position, at, city } = query;
    const reachedAt = position <= firstCheckpoint ? 0 : progress.find(([, each]) => each >= position)?.[0];
    const readyAt = Math.max(at, reachedAt ?? caughtUpAt);
    const response = responses.get(query);
    const [status, waited] = [response?.result?.status, (response?.at ?? now) - at];
    if (response?.result?.status === 'ok') {
      const { address } = response.result;
      assertRequirement(
        1,
        // The address from a later move is recent enough too.
        moves.some((move) => move.user === user && move.position >= position && move.city === address),
        typeof address === 'string'
          ? `${user} has moved to ${city}, but the page shows ${address}.`
          : `${user}’s page shows no address, because \`address\` isn’t a string. Is an \`await\` missing?`,
      );
    }
    if (!allowsDelay && readyAt < at + maxWaitMs)
      assertRequirement(
        2,
        at + waited <= readyAt + toleranceMs,
        `${user}’s address was ready after ${readyAt - at} ms, but the page was still loading after ${waited} ms.`,
      );
    assertRequirement(
      3,
      response && waited <= maxWaitMs + toleranceMs,
      `${user}’s page was still loading after ${waited} ms, although a query can wait only ${maxWaitMs} ms.`,
    );
    if (status === 'ok') return;
    assert(
      status === 'not-yet',
      `${user}’s page can’t show the result \`${JSON.stringify(response.result)}\`.`,
    );
    assertRequirement(
      3,
      waited >= maxWaitMs - toleranceMs,
      `${user} was told 'not-yet' after only ${waited} ms, although a query can wait ${maxWaitMs} ms.`,
    );
  }

  clearHistory();
  await server.run(`The read model is at checkpoint ${firstCheckpoint}`, async (directory) => {
    const end = Math.max(...queries.map(({ at }) => at)) + 3 * maxWaitMs;
    while (responses.size < queries.length && now < end) {
      callsAtThisTime = 0;
      for (const [at, position] of progress) if (at === now && position > checkpoint) advanceTo(position);
      resumeWaits();
      for (const query of queries.filter(({ at }) => at === now)) {
        recordStep(`At ${now} ms, ${query.user}’s query arrives with position ${query.position}`);
        nameLastStep(query.user);
        Promise.resolve(directory.getAddress(query.user, query.position)).then(
          (result) => {
            recordStep(`At ${now} ms, ${query.user} gets \`${JSON.stringify(result)}\``);
            nameLastStep(query.user);
            responses.set(query, { result, at: now });
          },
          (error: unknown) => errors.push(error),
        );
      }
      await settle();
      const times = [
        ...progress.map(([at]) => at),
        ...queries.map(({ at }) => at),
        ...waits.map(({ until }) => until),
      ];
      now = Math.min(end, ...times.filter((time) => time > now));
    }
  });
  queries.forEach(checkResponse);
}

async function checkAdvanceBetweenCalls({ allowsDelay }: { allowsDelay: boolean }): Promise<void> {
  for (const catchUpAfterCall of [1, 2, 3])
    await check({ queries: [ana(11)], catchUpAfterCall, allowsDelay });
  for (const catchUpAfterCall of [3, 4, 5, 6])
    await check({ queries: [ana(12)], progress: [[100, 11]], catchUpAfterCall, allowsDelay });
}

it(
  'responds immediately if the read model has the write',
  {
    meta: {
      requirement: 2,
      hint: [
        'Is there anything to wait for if the checkpoint is already at the position, or beyond it?',
        'Read the checkpoint first. If it’s at least `minPosition`, read the address and return it.',
      ],
    },
  },
  async () => {
    for (const position of [10, 7, 0]) await check({ queries: [ana(position)] });
  },
);

it(
  'waits until the read model has the write',
  {
    meta: {
      requirement: 1,
      hint: [
        '`waitForChange` returns at any change. Does that mean that Ana’s write has been applied?',
        'Wait in a loop, and read the checkpoint again each time, until it’s at least `minPosition`. The first argument of `waitForChange` is the checkpoint that you read last, not the position that you’re waiting for.',
      ],
    },
  },
  async () => {
    await check({ queries: [ana(11)], progress: [[300, 11]] });
    await check({
      queries: [ana(13)],
      progress: [
        [150, 11],
        [300, 12],
        [1700, 15],
      ],
    });
  },
);

it(
  'gives up when the read model has stopped',
  {
    meta: {
      requirement: 3,
      hint: [
        'What ends the wait if the checkpoint never changes, and what should Ana see then?',
        'Compute a deadline from `this.clock.now()`, and return `not-yet` when it has passed.',
      ],
    },
  },
  () => check({ queries: [ana(12)] }),
);

it(
  'gives up on time when the read model advances too slowly',
  {
    meta: {
      requirement: 3,
      hint: [
        'Look at the timeouts in the list. How much of Ana’s time was left at each call?',
        'Set the deadline once, and pass `waitForChange` only the time that remains until then.',
      ],
    },
  },
  () =>
    check({
      queries: [ana(20)],
      progress: [
        [700, 11],
        [1500, 12],
        [2900, 13],
        [4000, 14],
      ],
    }),
);

it(
  'keeps waiting while a busy read model works through a backlog',
  {
    meta: {
      requirement: 3,
      hint: 'A wait can end long before its timeout. Does your code measure the time with `this.clock.now()`, or count its waits?',
    },
  },
  () =>
    check({
      queries: [ana(35)],
      progress: Array.from({ length: 25 }, (_, index) => [10 * (index + 1), 11 + index] as const),
    }),
);

it(
  'doesn’t return a stale address when the read model advances between two calls',
  {
    meta: {
      requirement: 1,
      hint: [
        'Find the step at which the checkpoint moves. Was the address read before it or after it?',
        'Read the address only after you’ve seen a checkpoint that is high enough.',
      ],
    },
  },
  () => checkAdvanceBetweenCalls({ allowsDelay: true }),
);

it(
  'responds immediately when the read model advances between two calls',
  {
    meta: {
      requirement: 2,
      hint: [
        'Find the step at which the checkpoint moves. Which change does your code wait for after that?',
        'Pass `waitForChange` the same checkpoint that you compared with `minPosition`. A newer one can already include the write.',
      ],
    },
  },
  () => checkAdvanceBetweenCalls({ allowsDelay: false }),
);

it(
  'gives each query its own position and deadline',
  {
    meta: {
      requirement: 3,
      hint: 'One instance serves all queries. Is anything about a single query stored in a field? Use local variables.',
    },
  },
  () =>
    check({
      queries: [
        ana(20),
        { user: 'Bob', position: 11, at: 500, city: 'Ulm' },
        { user: 'Cem', position: 12, at: 1500, city: 'Jena' },
      ],
      progress: [
        [900, 11],
        [3000, 12],
      ],
    }),
);

it(
  'doesn’t return a stale address to a later query from the same user',
  {
    meta: {
      requirement: 1,
      hint: [
        'What does your code remember from Ana’s first query, and does that prove anything about the second?',
        'Only a checkpoint that you’ve read shows how far the read model is. Read the address again for each query.',
      ],
    },
  },
  async () => {
    await check({ queries: [ana(12), ana(12, 2500)], progress: [[3000, 12]] });
    await check({ queries: [ana(12), ana(12, 500)], progress: [[900, 12]] });
    await check({ queries: [ana(10), ana(11, 500, 'Kiel')], progress: [[900, 11]] });
  },
);

it(
  'waits for a read model that has applied nothing yet',
  {
    meta: {
      requirement: 1,
      hint: [
        'The checkpoint is 0, and Ana’s write is at position 1. Does your code treat either as a special case?',
        'Wait whenever the checkpoint is less than `minPosition`, even for the first event.',
      ],
    },
  },
  () => check({ queries: [ana(1)], firstCheckpoint: 0, progress: [[300, 1]] }),
);

it(
  'counts a slow read toward the deadline',
  {
    meta: {
      requirement: 3,
      hint: 'Time can pass at every `await`. Compute the deadline before the first one, and the remaining time right before each wait.',
    },
  },
  () => check({ queries: [ana(12)], slowUntil: 500 }),
);

it(
  'responds to any two overlapping queries independently',
  {
    meta: {
      hint: 'One user can have several queries waiting, even for the same position. Does one query use the position, the deadline or the result of another? Keep them in local variables.',
    },
  },
  async () => {
    const choices = [ana(11), { user: 'Bob', position: 12, city: 'Ulm' }, ana(13, 0, 'Kiel')];
    for (const steps of shortSequences(choices, { maxLength: 2, maxPerLength: 9 }))
      // 2300 ms is too late for the first query, but in time for the second.
      for (const advancesAt of [900, 2300])
        await check({
          queries: steps.map((query, index) => ({ ...query, at: 500 * index })),
          progress: [[advancesAt, 12]],
        });
  },
);
