import { failRequirement, longHistory, recordStep, shortSequences } from '#suite';
import { it } from 'vitest';
import {
  handleAppendEntriesReply,
  initialProgress,
  nextAppendEntries,
  type AppendEntriesReply,
  type Leader,
} from '#exercise/raft/replicate-log';

/** The leader's log in the lesson, as the terms of its entries. */
const nine = [1, 1, 1, 1, 1, 1, 2, 2, 2];

/** A leader of term 7 with this log, and its progress for n1. Each action checks its outcome. */
function leaderWith(terms: readonly number[]) {
  const entry = (term: number, at: number) => ({ term, command: `payment ${at + 1}` });
  const expected: Leader = { currentTerm: 7, log: terms.map(entry), commitIndex: Math.min(terms.length, 2) };
  const leader = structuredClone(expected);
  const progress = initialProgress(leader);
  const history: string[] = [];
  let acknowledged = 0;

  function fail(consequence: string, requirement?: number): never {
    history.forEach(recordStep);
    return failRequirement(requirement, consequence);
  }

  function check(event: string): void {
    const { nextIndex, matchIndex } = progress;
    const aboutMatchIndex = history.length === 0 ? 1 : 4;
    history.push(`${event}: \`nextIndex\` is ${nextIndex}, and \`matchIndex\` is ${matchIndex}`);
    if (leader.log.length !== expected.log.length)
      fail(
        `The leader’s own log went from ${expected.log.length} to ${leader.log.length} payments. Only read it: \`slice\` copies entries, but \`splice\` removes them.`,
      );
    if (JSON.stringify(leader) !== JSON.stringify(expected))
      fail(
        'The leader’s own term, log or `commitIndex` changed, which one follower can’t decide. Update only `progress`.',
      );
    if (matchIndex > acknowledged)
      fail(
        `The leader counts n1 as having entry ${matchIndex}, which n1 hasn’t acknowledged in this term. It can confirm a payment that no majority has.`,
        aboutMatchIndex,
      );
    if (matchIndex !== acknowledged)
      fail(
        acknowledged === 0
          ? `Nothing is known to match, but \`matchIndex\` is ${matchIndex} instead of 0.`
          : `n1 has acknowledged entry ${acknowledged}, but \`matchIndex\` is ${matchIndex}. That copy of the payment no longer counts toward a majority.`,
        aboutMatchIndex,
      );
    if (!(nextIndex > acknowledged))
      fail(
        `\`nextIndex\` is ${nextIndex}, ${acknowledged === 0 ? 'but the first entry has index 1' : `so the leader will resend payments, although n1 has acknowledged all up to entry ${acknowledged}`}.`,
        acknowledged === 0 ? undefined : 4,
      );
    if (nextIndex > expected.log.length + 1)
      fail(
        `\`nextIndex\` is ${nextIndex}, but the log ends at ${expected.log.length}. n1 would miss the next payment.`,
      );
  }

  function receive(reply: AppendEntriesReply, event: string): void {
    handleAppendEntriesReply(leader, progress, reply);
    if (reply.success && reply.term === 7) acknowledged = Math.max(acknowledged, reply.matchIndex);
    check(reply.term === 7 ? event : `${event}, in a reply from term ${reply.term}`);
  }

  check(`The leader of term 7 starts with ${terms.length} entries`);
  return {
    progress,
    fail,
    append() {
      for (const { log } of [leader, expected]) log.push(entry(7, log.length));
      history.push(`The leader appends entry ${expected.log.length}`);
    },
    acknowledge: (matchIndex: number, term = 7) =>
      receive({ term, success: true, matchIndex }, `n1 acknowledges entry ${matchIndex}`),
    reject: (conflictTerm: number | null, conflictIndex: number, term = 7) =>
      receive(
        { term, success: false, conflictTerm, conflictIndex },
        `n1 rejects a request, with \`conflictTerm\` ${conflictTerm} and \`conflictIndex\` ${conflictIndex}`,
      ),
    send() {
      const { nextIndex } = progress;
      const { term, prevLogIndex, prevLogTerm, entries, leaderCommit } = nextAppendEntries(leader, progress);
      const { log, commitIndex } = expected;
      check(
        `With \`nextIndex\` ${nextIndex}, it sends ${entries.length} entries after index ${prevLogIndex} (term ${prevLogTerm})`,
      );
      // A batch can have any size.
      const due = log.slice(nextIndex - 1).slice(0, Math.max(1, entries.length));
      const wrong = due.findIndex(
        ({ term, command }, at) => entries[at]?.command !== command || entries[at].term !== term,
      );
      if (prevLogIndex !== nextIndex - 1)
        fail(
          `The request’s entries belong after index ${nextIndex - 1}, but its \`prevLogIndex\` is ${prevLogIndex}. n1 would check the wrong entry.`,
          2,
        );
      const ownTerm = log[prevLogIndex - 1]?.term ?? 0;
      if (prevLogTerm !== ownTerm)
        fail(
          `\`prevLogTerm\` is ${prevLogTerm}, but the leader has term ${ownTerm} at index ${prevLogIndex}. n1 would reject the request even if its log matches.`,
          2,
        );
      if (wrong >= 0)
        fail(
          `n1 would store ${entries[wrong]?.command ?? 'nothing'} at index ${nextIndex + wrong}, where the leader has ${due[wrong]!.command} of term ${due[wrong]!.term}.`,
          2,
        );
      if (entries.length > due.length)
        fail(
          `n1 would store ${entries[due.length]!.command} at index ${log.length + 1}, past the end of the leader’s log.`,
          2,
        );
      if (term !== 7)
        fail(`The request carries term ${term}, so n1 can’t tell that it comes from the leader of term 7.`);
      if (leaderCommit !== commitIndex)
        fail(
          `The leader has committed up to entry ${commitIndex}, but tells n1 to apply the payments up to ${leaderCommit}.`,
        );
      return prevLogIndex + entries.length;
    },
  };
}

it(
  'a new leader guesses that the follower is up to date, but counts on nothing',
  {
    meta: {
      requirement: 1,
      hint: [
        'If the follower had the whole log, which entry would it need next? And how much has it acknowledged?',
        'Start `nextIndex` at `log.length + 1`, and `matchIndex` at 0.',
      ],
    },
  },
  () => {
    for (const terms of [nine, []]) {
      const { progress, fail } = leaderWith(terms);
      if (progress.nextIndex !== terms.length + 1)
        fail(
          `The leader would resend the payments from entry ${progress.nextIndex} on, even to a follower that has them all.`,
        );
    }
  },
);

it(
  'a request carries the entries from nextIndex on, and names the one before them',
  {
    meta: {
      requirement: 2,
      hint: [
        'If `nextIndex` is 7, which entry does the follower have to check, and where is that entry in the array?',
        '`prevLogIndex` is `nextIndex - 1`. Its entry is `log[prevLogIndex - 1]`, with term 0 if there is none. Send `log.slice(prevLogIndex)`.',
      ],
    },
  },
  () => {
    for (const nextIndex of [7, 8, 10, 2, 1]) {
      const leader = leaderWith(nine);
      leader.progress.nextIndex = nextIndex;
      leader.send();
    }
    leaderWith([]).send();
  },
);

it(
  'a rejection makes the leader back up by a whole term',
  {
    meta: {
      requirement: 3,
      hint: [
        'Which of the two indexes is a guess, and so can be corrected by a rejection?',
        'Set `nextIndex` to the result of `nextIndexAfter`, and leave `matchIndex` alone.',
      ],
    },
  },
  () => {
    for (const rejections of [
      [[1, 1, 7]],
      [[null, 4, 4]],
      [[null, 1, 1]],
      // n1's log is too short, and its last entry conflicts too.
      [
        [null, 9, 9],
        [1, 1, 7],
      ],
    ] as const) {
      const leader = leaderWith(nine);
      for (const [conflictTerm, conflictIndex, resumeAt] of rejections) {
        leader.send();
        leader.reject(conflictTerm, conflictIndex);
        const { nextIndex } = leader.progress;
        if (nextIndex !== resumeAt)
          leader.fail(
            `n1 needs the entries from ${resumeAt} on, but the leader resumes at ${nextIndex}. ${nextIndex > resumeAt ? 'n1 will reject that too, and Mia keeps waiting.' : 'It resends payments that n1 already has.'}`,
          );
      }
    }
  },
);

it(
  'an acknowledgment counts for the entries that it names, and no others',
  {
    meta: {
      requirement: 4,
      hint: [
        'The leader can append entries while a request is on its way. Which value says what the follower really has?',
        'Take `matchIndex` from the reply, and move `nextIndex` past it.',
      ],
    },
  },
  () => {
    const leader = leaderWith(nine);
    leader.reject(1, 1);
    leader.send();
    leader.append();
    leader.acknowledge(9);
    leader.send();
    leader.acknowledge(10);
    leader.send();
  },
);

it(
  'a late or duplicated acknowledgment undoes nothing',
  {
    meta: {
      requirement: 4,
      hint: [
        'Two acknowledgments overtake each other. Does the follower have fewer entries because of that?',
        'Keep the higher of the two values for `matchIndex`, and compute `nextIndex` from the result.',
      ],
    },
  },
  () => {
    const leader = leaderWith(nine);
    leader.append();
    leader.send();
    for (const index of [10, 10, 9]) leader.acknowledge(index);
  },
);

it(
  'a late rejection doesn’t resend acknowledged entries',
  {
    meta: {
      requirement: 4,
      hint: [
        'This rejection was sent before the repair. What has the leader learned since?',
        'After a rejection, keep `nextIndex` at `matchIndex + 1` or higher.',
      ],
    },
  },
  () => {
    const leader = leaderWith(nine);
    leader.reject(1, 1);
    leader.acknowledge(9);
    leader.reject(1, 1);
    leader.reject(null, 9);
  },
);

it(
  'a reply from an earlier term changes nothing',
  {
    meta: {
      requirement: 4,
      hint: [
        'This server also led term 2. Could either log have changed since that reply was sent?',
        'Return first if `reply.term` is lower than `currentTerm`.',
      ],
    },
  },
  () => {
    const leader = leaderWith(nine);
    const { nextIndex } = leader.progress;
    leader.acknowledge(8, 2);
    leader.reject(null, 3, 6);
    if (leader.progress.nextIndex !== nextIndex)
      leader.fail(
        'A reply from an earlier term moved `nextIndex`, although n1’s log can have changed since.',
      );
  },
);

it(
  'a lost request is sent again',
  {
    meta: {
      requirement: 3,
      hint: [
        'The follower has acknowledged entries before. Does that make every later rejection a late one?',
        'Back up after every rejection from this term, but not below `matchIndex + 1`.',
      ],
    },
  },
  () => {
    const leader = leaderWith(nine);
    leader.acknowledge(9);
    leader.append();
    leader.send();
    // A solution can advance nextIndex when it sends. The next heartbeat is then rejected.
    if (leader.progress.nextIndex > 10) leader.reject(null, 10);
    if (leader.progress.nextIndex !== 10)
      leader.fail(
        'The request with entry 10 was lost, and the leader doesn’t send it again. n1 never gets Mia’s payment.',
      );
  },
);

it(
  'a follower that’s far behind gets all entries',
  {
    meta: {
      requirement: 2,
      hint: 'If you limit a request’s size, count its entries from `nextIndex`, not from either end of the log.',
    },
  },
  () => {
    const leader = leaderWith(Array.from({ length: longHistory }, () => 1));
    leader.reject(null, 1);
    for (let batch = 0; batch < 3; batch++) leader.acknowledge(leader.send());
  },
);

it(
  'every rule holds in short sequences of requests and replies',
  {
    meta: {
      hint: [
        'Follow the list with your code. What does the last step tell the leader that it didn’t know?',
        'A request starts at `nextIndex`. Only a reply from this term counts: an acknowledgment can raise `matchIndex`, and a rejection backs up to `nextIndexAfter`. Keep `nextIndex` above `matchIndex`.',
      ],
    },
  },
  () => {
    const events = ['request', 'lost request', 'append', 'duplicates', 'earlier term'] as const;
    for (const steps of shortSequences(events, { maxLength: 4, maxPerLength: 60 }))
      // n1 is up to date, or it's behind and has a conflict, or it has a term that the leader lacks.
      for (let stored of [nine, [1, 1, 1, 1, 1, 1, 1], [1, 1, 1, 1, 3, 3, 3, 3, 3]]) {
        const terms = [...nine];
        const { progress, fail, append, send, acknowledge, reject } = leaderWith(nine);
        const replies: (() => void)[] = [];
        for (const step of [...steps, 'request'] as const) {
          const { nextIndex, matchIndex } = progress;
          if (step === 'lost request') send();
          else if (step === 'duplicates') for (const deliver of replies.toReversed()) deliver();
          else if (step === 'append') {
            append();
            terms.push(7);
          } else if (step === 'earlier term') {
            acknowledge(4, 6);
            reject(null, 3, 2);
            if (progress.nextIndex !== nextIndex)
              fail(
                'A reply from an earlier term moved `nextIndex`, although n1’s log can have changed since.',
                4,
              );
          } else if (stored[nextIndex - 2] === terms[nextIndex - 2]) {
            const last = send();
            stored = terms.slice(0, Math.max(last, matchIndex));
            replies.push(() => acknowledge(last));
            acknowledge(last);
          } else {
            send();
            const term = stored[nextIndex - 2] ?? null;
            const index = (term === null ? stored.length : stored.indexOf(term)) + 1;
            replies.push(() => reject(term, index));
            reject(term, index);
            const resumeAt = term !== null && terms.includes(term) ? terms.lastIndexOf(term) + 2 : index;
            if (progress.nextIndex !== resumeAt)
              fail(
                `n1’s rejection calls for the payments from entry ${resumeAt} on, but the leader resumes at ${progress.nextIndex}.`,
                3,
              );
          }
        }
      }
  },
);
