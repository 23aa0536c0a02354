import { failRequirement, longHistory, recordStep } from '#suite';
import { it } from 'vitest';
import {
  handleAppendEntries,
  type AppendEntries,
  type Entry,
  type Follower,
} from '#exercise/raft/append-entries';

/** Each command is the name of the customer who pays. */
const payment = (command: string, term: number): Entry => ({ term, command });
const [ana, ben, cleo] = [payment('Ana', 1), payment('Ben', 1), payment('Cleo', 1)];
const [mia, tom] = [payment('Mia', 2), payment('Tom', 2)];

const followerWith = (log: readonly Entry[], more: Partial<Follower> = {}): Follower => ({
  currentTerm: log.at(-1)?.term ?? 1,
  votedFor: 'n1',
  log: structuredClone([...log]),
  commitIndex: 0,
  ...more,
});

/** A request from the leader of `term`, with `count` of the entries after `prevLogIndex` in its log. */
const request = (
  term: number,
  log: readonly Entry[],
  { prevLogIndex = 0, count = log.length, leaderCommit = 0 } = {},
): AppendEntries => ({
  term,
  prevLogIndex,
  prevLogTerm: log[prevLogIndex - 1]?.term ?? 0,
  entries: log.slice(prevLogIndex, prevLogIndex + count),
  leaderCommit,
});

const isSame = (one?: Entry, other?: Entry) => one?.term === other?.term && one?.command === other?.command;

const describeEntries = (entries: readonly Entry[]) =>
  entries.length > 6
    ? `${entries.length} entries`
    : Array.from(entries, (entry) => (entry ? `${entry.command} (term ${entry.term})` : 'a gap')).join(
        ', ',
      ) || 'no entries';

/** Delivers requests, and checks each outcome against all rules. */
function deliver(follower: Follower, ...requests: AppendEntries[]): void {
  const describeFollower = () =>
    `${describeEntries(follower.log)}, with \`commitIndex\` ${follower.commitIndex}`;
  const history = [`The follower is in term ${follower.currentTerm}, and has ${describeFollower()}`];
  for (const sent of requests) {
    const before = { ...follower, log: follower.log.map((entry) => ({ ...entry })) };
    const reply = handleAppendEntries(follower, {
      ...sent,
      entries: sent.entries.map((entry) => ({ ...entry })),
    });
    history.push(
      requests.indexOf(sent) < (history.length - 1) / 2
        ? 'The first request arrives again'
        : `The leader of term ${sent.term} sends ${describeEntries(sent.entries)} after index ${sent.prevLogIndex} (term ${sent.prevLogTerm}), with \`leaderCommit\` ${sent.leaderCommit}`,
      `The follower ${reply.success ? `replies with \`matchIndex\` ${reply.matchIndex}` : 'rejects it'}, and has ${describeFollower()}`,
    );
    const problem =
      findWrongDecision(before, sent, follower, reply) ??
      findWrongLog(before, sent, follower, reply) ??
      findWrongIndex(before, sent, follower, reply);
    if (problem === undefined) continue;
    history.forEach(recordStep);
    failRequirement(...problem);
  }
}

type Check = (
  before: Follower,
  sent: AppendEntries,
  after: Follower,
  reply: ReturnType<typeof handleAppendEntries>,
) => [requirement: number, message: string] | undefined;

const findWrongDecision: Check = (before, { term, prevLogIndex, prevLogTerm }, after, reply) => {
  const currentTerm = Math.max(term, before.currentTerm);
  const isConsistent = prevLogIndex === 0 || before.log[prevLogIndex - 1]?.term === prevLogTerm;
  if (reply.success && term < currentTerm)
    return [5, `The follower accepted a request from the leader of term ${term}, which has been replaced.`];
  if (reply.success && !isConsistent)
    return [
      5,
      `The follower accepted the request, but doesn’t have the leader’s entry ${prevLogIndex}. The two logs hold different payments, and the leader can’t tell.`,
    ];
  if (!reply.success && term === currentTerm && isConsistent)
    return [
      after.log.length < before.log.length ? 2 : 5,
      'The follower rejected a request from the current leader that fits its log. No payment can be confirmed with its help.',
    ];
  if (after.currentTerm !== currentTerm || reply.term !== currentTerm)
    return [
      5,
      `The latest term is ${currentTerm}, but the follower is in term ${after.currentTerm} and replies with term ${reply.term}. The servers can’t tell which leader has been replaced.`,
    ];
  if (term > before.currentTerm && after.votedFor !== null)
    return [5, `The follower hasn’t voted in term ${term}, but \`votedFor\` is ${after.votedFor}.`];
  if (term <= before.currentTerm && after.votedFor !== before.votedFor)
    return [
      5,
      `The follower lost its vote for ${before.votedFor}, so it can vote twice in term ${currentTerm}.`,
    ];
  return undefined;
};

const findWrongLog: Check = (before, { term, prevLogIndex, entries }, after, { success }) => {
  const stored = success ? entries : [];
  const firstNew = stored.findIndex((entry, at) => !isSame(before.log[prevLogIndex + at], entry));
  let expected = firstNew < 0 ? before.log : [...before.log.slice(0, prevLogIndex), ...stored];
  // A failed consistency check reveals a conflict too, so the follower can delete that entry already.
  if (!success && term >= before.currentTerm && prevLogIndex > 0 && after.log.length === prevLogIndex - 1)
    expected = expected.slice(0, prevLogIndex - 1);

  const wrong = expected.findIndex((entry, at) => !isSame(after.log[at], entry));
  if (wrong >= 0) {
    const [entry, found] = [expected[wrong]!, after.log[wrong]];
    if (!isSame(before.log[wrong], entry))
      return [
        1,
        `The follower acknowledged ${entry.command}’s payment from term ${entry.term}, but has ${found ? describeEntries([found]) : 'nothing'} at its index, ${wrong + 1}.`,
      ];
    return after.log.some((other) => isSame(other, entry))
      ? [
          1,
          `${entry.command}’s payment moved away from index ${wrong + 1}, so this server would apply the payments in a different order.`,
        ]
      : [
          2,
          `${entry.command}’s payment was destroyed${success ? ', although nothing conflicts with it' : ' by a request that the follower rejected'}. It might already have been confirmed with this follower’s help.`,
        ];
  }
  const extra = after.log[expected.length];
  if (!extra) return undefined;
  if (expected.some((entry) => isSame(entry, extra)))
    return [1, `${extra.command}’s payment is in the log twice.`];
  return success
    ? [
        2,
        `${extra.command}’s payment from term ${extra.term} is in the log after the leader’s entries, although it followed an entry that was replaced.`,
      ]
    : [5, `The follower rejected the request, but stored ${extra.command}’s payment.`];
};

const findWrongIndex: Check = (before, sent, { log, commitIndex }, { success, matchIndex }) => {
  if (commitIndex < before.commitIndex)
    return [
      4,
      `\`commitIndex\` fell from ${before.commitIndex} to ${commitIndex}, although ${log[before.commitIndex - 1]!.command}’s payment is final and might have been applied.`,
    ];
  const last = success ? sent.prevLogIndex + sent.entries.length : 0;
  // Committed entries, and those that this leader created, are known to match as well.
  const known = Math.max(
    last,
    before.commitIndex,
    success ? log.findLastIndex(({ term }) => term === sent.term) + 1 : 0,
  );
  const nameOf = (index: number) =>
    log[index - 1] ? `${log[index - 1]!.command}’s payment` : 'which it doesn’t have';
  if (success && matchIndex > known)
    return [
      3,
      `The follower acknowledged entry ${known + 1}, ${nameOf(known + 1)}. The leader can have another payment there, and confirm it without a majority.`,
    ];
  if (success && !(matchIndex >= last))
    return [
      3,
      `The logs match up to entry ${last}, but the reply has \`matchIndex\` ${matchIndex}. The leader can’t count this follower for ${last > 0 ? nameOf(last) : 'anything'}.`,
    ];
  const limit = Math.max(before.commitIndex, Math.min(sent.leaderCommit, known));
  if (commitIndex > limit)
    return [
      4,
      `The follower committed entry ${limit + 1}, ${nameOf(limit + 1)}, ${limit >= sent.leaderCommit ? 'before the leader did' : 'although the leader can have another payment there'}.`,
    ];
  const due = Math.max(before.commitIndex, Math.min(sent.leaderCommit, last));
  if (!(commitIndex >= due))
    return [
      4,
      `The follower can’t apply entry ${due}, ${nameOf(due)}: it’s committed and matches the leader’s, but \`commitIndex\` is ${commitIndex}.`,
    ];
  return undefined;
};

it(
  'stores new entries',
  {
    meta: {
      requirement: 1,
      hint: [
        'Which index does the first of `entries` have, and where is that in the array?',
        '`entries[i]` has the index `prevLogIndex + 1 + i`, so it belongs in `log[prevLogIndex + i]`.',
      ],
    },
  },
  () => deliver(followerWith([]), request(1, [ana]), request(1, [ana, ben, cleo], { prevLogIndex: 1 })),
);

it(
  'keeps Ben’s payment when an earlier request arrives again',
  {
    meta: {
      requirement: 2,
      hint: [
        'The duplicate ends with Ana’s payment. What does it say about the entries after that?',
        'Go through `entries`, and skip each one whose index already holds an entry with the same term (use `termAt`: `===` on two entries compares their identity). At the first other one, keep only `log.slice(0, index - 1)`, and append the rest.',
      ],
    },
  },
  () => {
    const first = request(1, [ana]);
    deliver(followerWith([]), first, request(1, [ana, ben], { prevLogIndex: 1 }), first);
  },
);

it(
  'keeps Ben’s payment when a heartbeat arrives late',
  {
    meta: {
      requirement: 2,
      hint: [
        'This heartbeat was sent before Ben paid. Can a request without entries conflict with anything?',
        'Delete entries only when one of `entries` has another term than the log has at its index.',
      ],
    },
  },
  () => deliver(followerWith([ana, ben]), request(1, [ana], { prevLogIndex: 1 })),
);

it(
  'stores the new part of a request that overlaps the log',
  {
    meta: {
      requirement: 1,
      hint: [
        'The follower has the request’s first entry. Does it have the others?',
        'Decide for each entry, not for the whole request.',
      ],
    },
  },
  () => deliver(followerWith([ana, ben]), request(1, [ana, ben, cleo], { prevLogIndex: 1 })),
);

it(
  'replaces a conflicting entry, and deletes everything after it',
  {
    meta: {
      requirement: 2,
      hint: [
        'The new leader has another entry at this index. Can the follower’s later entries be in the leader’s log?',
        'Compare terms, not commands or lengths. At the first difference, delete that entry and all later ones.',
      ],
    },
  },
  () => {
    deliver(followerWith([ana, ben, cleo]), request(2, [ana, mia], { prevLogIndex: 1 }));
    deliver(followerWith([ana, ben, cleo]), request(2, [ana, mia, tom]));
    // Ben has retried at the new leader.
    for (const log of [
      [ana, ben],
      [ana, ben, cleo],
    ])
      deliver(followerWith(log), request(2, [ana, payment('Ben', 2)], { prevLogIndex: 1 }));
  },
);

it(
  'doesn’t acknowledge an entry that’s left over from an old leader',
  {
    meta: {
      requirement: 3,
      hint: [
        'The log can now be longer than the request reaches. Up to which index has the follower compared it with the leader’s?',
        'Reply with `prevLogIndex + entries.length` as `matchIndex`, not with the length of the log.',
      ],
    },
  },
  () => {
    deliver(followerWith([ana, ben]), request(2, [ana, mia], { count: 1 }));
    deliver(followerWith([ana, ben]), request(2, [ana, mia], { prevLogIndex: 1, count: 0 }));
  },
);

it(
  'commits what the leader has committed, but no leftover entry',
  {
    meta: {
      requirement: 4,
      hint: [
        'The leader has committed its entry 2. Is that the follower’s entry 2?',
        'Advance `commitIndex` to `leaderCommit` or `prevLogIndex + entries.length`, whichever is lower. That also applies to a heartbeat.',
      ],
    },
  },
  () => {
    deliver(followerWith([ana, ben]), request(2, [ana, mia], { count: 1, leaderCommit: 2 }));
    deliver(followerWith([ana, ben]), request(1, [ana, ben], { prevLogIndex: 2, leaderCommit: 1 }));
  },
);

it(
  'never lowers commitIndex',
  {
    meta: {
      requirement: 4,
      hint: [
        'Can a request end before the follower’s `commitIndex`, even though its `leaderCommit` is higher? Can `leaderCommit` itself be lower?',
        'Take the maximum of the old `commitIndex` and the new value.',
      ],
    },
  },
  () => {
    for (const leaderCommit of [3, 0])
      deliver(
        followerWith([ana, ben], { commitIndex: 2 }),
        request(1, [ana, ben, cleo], { count: 1, leaderCommit }),
      );
    // A new leader can know less about what's committed than its follower.
    deliver(
      followerWith([ana, ben], { currentTerm: 2, commitIndex: 2 }),
      request(2, [ana, ben, mia], { prevLogIndex: 2, leaderCommit: 1 }),
    );
  },
);

it(
  'rejects an old leader, and entries that don’t fit the log',
  {
    meta: {
      requirement: 5,
      hint: [
        'What does your code change before it rejects the request?',
        'First adopt a newer term. Then reject an older term or a failed consistency check, before you touch the log or `commitIndex`.',
      ],
    },
  },
  () => {
    deliver(followerWith([ana, mia]), request(1, [ana, ben], { prevLogIndex: 1, leaderCommit: 1 }));
    for (const currentTerm of [1, 2])
      for (const log of [[ana], [ana, ben]])
        deliver(
          followerWith(log, { currentTerm }),
          request(2, [ana, mia, tom], { prevLogIndex: 2, leaderCommit: 3 }),
        );
  },
);

it(
  'follows the rules for other logs and requests',
  {
    meta: {
      hint: [
        'Follow this request through your code. Which case does it treat specially?',
        'Heartbeats, new leaders and the start of the log need no special case: check, merge entry by entry, and commit up to the last match.',
      ],
    },
  },
  () => {
    const names = ['Ana', 'Ben', 'Cleo', 'Dan', 'Mia', 'Tom', 'Uma', 'Vic'];
    // Any two of these satisfy Log Matching.
    const logs = [[], [1], [1, 1], [1, 1, 1, 1], [1, 2], [1, 2, 2], [1, 1, 9, 9], [9]].map((terms) =>
      terms.map((term, at) => payment(names[term === 1 ? at : 4 + at]!, term)),
    );
    for (const own of logs)
      for (const log of logs) {
        const common = own.filter((entry, at) => isSame(entry, log[at])).length;
        for (let prevLogIndex = 0; prevLogIndex <= log.length; prevLogIndex++)
          for (let count = 0; prevLogIndex + count <= log.length; count++)
            for (const currentTerm of [10, 9, 11])
              for (const commitIndex of new Set([0, common]))
                for (const leaderCommit of new Set([0, log.length]))
                  deliver(
                    followerWith(own, { currentTerm, commitIndex }),
                    request(10, log, { prevLogIndex, count, leaderCommit }),
                  );
      }

    // A retry is a new entry with the same term and command.
    deliver(followerWith([ana]), request(1, [ana, ana, ben], { prevLogIndex: 1 }));

    const long = Array.from({ length: longHistory }, (_, at) => payment(`Customer ${at + 1}`, 1));
    const first = request(1, long, { count: 1 });
    deliver(followerWith([]), first, request(1, long, { prevLogIndex: 1 }), first);

    // The leader has committed only a part of its log, and each request arrives twice.
    const log = [ana, ben, mia, tom];
    for (const own of [[ana, ben], [ana, ben, cleo], log])
      for (const prevLogIndex of [0, 1, 2])
        for (let count = 0; prevLogIndex + count <= log.length; count++)
          for (const leaderCommit of [1, 2, 3]) {
            const sent = request(2, log, { prevLogIndex, count, leaderCommit });
            deliver(followerWith(own, { votedFor: null, commitIndex: 1 }), sent, sent);
          }

    // The follower, or the sender, has missed several terms.
    for (const currentTerm of [0, 1, 10])
      for (const prevLogIndex of [0, 1])
        deliver(followerWith([], { currentTerm, votedFor: null }), request(4, log, { prevLogIndex }));
  },
);
