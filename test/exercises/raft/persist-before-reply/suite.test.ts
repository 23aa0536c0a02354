import { failRequirement, longHistory, recordStep } from '#suite';
import { assert, it } from 'vitest';
import { finishStep, type Entry, type PersistentState } from '#exercise/raft/persist-before-reply';

/** A server whose entries have these terms. Entry n sells seat n. */
const server = (
  currentTerm: number,
  votedFor: string | null,
  terms: readonly number[] = [],
): PersistentState => ({
  currentTerm,
  votedFor,
  log: terms.map((term, at) => ({ term, command: `seat ${at + 1}` })),
});

const isSame = (one?: Entry, other?: Entry) => one?.term === other?.term && one?.command === other?.command;

const describeEntries = (log: readonly Entry[]) =>
  log.length > 5
    ? `${log.length} entries`
    : log.map(({ command, term }) => `${command} (term ${term})`).join(', ') || 'no entries';

const describeState = ({ currentTerm, votedFor, log }: PersistentState) =>
  `term ${currentTerm}, ${votedFor === null ? 'no vote' : `a vote for ${votedFor}`}, and a log with ${describeEntries(log)}`;

/** What goes wrong if a server that has replied as `after` restarts with `disk`. */
function findBrokenReply(after: PersistentState, disk: PersistentState): string | undefined {
  const { currentTerm, votedFor, log } = after;
  if (votedFor !== null && (disk.votedFor !== votedFor || disk.currentTerm !== currentTerm))
    return `The server forgot its vote for ${votedFor} in term ${currentTerm}. It can elect a second leader, and Mia and Tom both get seat 1.`;
  if (disk.currentTerm !== currentTerm)
    return `The server replied in term ${currentTerm}, but restarts in term ${disk.currentTerm}. It can no longer tell which leader has been replaced.`;
  if (disk.votedFor !== votedFor)
    return `The server restarts with a vote for ${disk.votedFor} in term ${currentTerm}, which it never cast.`;
  const lost = log.findIndex((entry, at) => !isSame(disk.log[at], entry));
  if (lost >= 0)
    return `The server acknowledged the sale of ${log[lost]!.command} in term ${log[lost]!.term}, but restarts without it at index ${lost + 1}. The seat can be sold again.`;
  const extra = disk.log[log.length];
  return (
    extra &&
    `The server restarts with ${describeEntries([extra])} at index ${log.length + 1}, where its log had ended.`
  );
}

/** Runs one step, and checks every state in which a power failure can leave the disk. */
function runStep(before: PersistentState, after: PersistentState): void {
  const history = [
    `The disk has ${describeState(before)}`,
    `In memory, the server has ${describeState(after)}`,
  ];
  const staying = before.log.filter((entry, at) => isSame(after.log[at], entry));
  /** The durable state, followed by the state after each write that isn't synced yet. */
  let possible = [before];
  let [syncs, replies] = [0, 0];
  let failure:
    | { readonly requirement: number; readonly consequence: string; readonly steps: readonly string[] }
    | undefined;

  /** Keeps the first failure until the step has ended, so that a `catch` in the solution can't hide it. */
  function report(requirement: number, consequence: string | undefined, disk?: PersistentState): void {
    if (consequence === undefined || failure) return;
    const crash = disk ? [`POWER FAILURE: the disk has ${describeState(disk)}`] : [];
    failure = { requirement, consequence, steps: [...history, ...crash] };
  }

  function write(call: string, change: (disk: PersistentState) => Partial<PersistentState>): void {
    history.push(call);
    const disk = { ...possible.at(-1)!, ...change(possible.at(-1)!) };
    possible.push(disk);
    const lost = staying[disk.log.length];
    report(
      2,
      lost &&
        `Your code deletes the entry for ${lost.command}, although it has the same index and term in \`before\` and \`after\`. If the power fails now, that acknowledged sale is lost.`,
      disk,
    );
    if (replies > 0) report(1, findBrokenReply(after, disk), disk);
  }

  finishStep(
    structuredClone(before),
    structuredClone(after),
    {
      writeTermAndVote: (currentTerm, votedFor) =>
        write(
          `\`disk.writeTermAndVote(${currentTerm}, ${votedFor === null ? null : `'${votedFor}'`})\``,
          () => ({ currentTerm, votedFor }),
        ),
      truncateFrom: (index) =>
        write(`\`disk.truncateFrom(${index})\``, ({ log }) => ({
          log: log.slice(0, Math.max(0, index - 1)),
        })),
      append: (entries) =>
        write(`\`disk.append\` with ${describeEntries(entries)}`, ({ log }) => ({
          log: [...log, ...entries],
        })),
      fsync() {
        history.push('`disk.fsync()`');
        possible = possible.slice(-1);
        syncs++;
      },
    },
    () => {
      history.push('`sendReplies()`');
      replies++;
      for (const disk of possible) report(1, findBrokenReply(after, disk), disk);
    },
  );
  if (replies === 0) report(1, 'The server never replies, so the others have to wait for a timeout.');
  if (replies > 1)
    report(1, `The server sends its replies ${replies} times, so a customer gets the same ticket again.`);
  if (syncs > 0 && describeState(before) === describeState(after) && staying.length === after.log.length)
    report(3, 'The server waits for the disk on every heartbeat, although nothing has changed.');
  if (failure) {
    failure.steps.forEach(recordStep);
    failRequirement(failure.requirement, failure.consequence);
  }
}

it(
  'replies to a heartbeat without waiting for the disk',
  {
    meta: {
      requirement: 3,
      hint: [
        'Which of the three values has changed here? Would `===` on two arrays or entries tell you?',
        '`===` compares objects by identity, so compare the entries’ terms. Skip `fsync` if nothing has changed, but always reply.',
      ],
    },
  },
  () => runStep(server(2, 'n1', [1, 2]), server(2, 'n1', [1, 2])),
);

it(
  'a vote in a new term survives a power failure',
  {
    meta: {
      requirement: 1,
      hint: [
        'Where is the vote at the moment when the reply leaves?',
        'Write, then call `fsync`, and only then `sendReplies`.',
      ],
    },
  },
  () => runStep(server(0, null), server(1, 'n1')),
);

it(
  'a term and a vote survive when only one of them changes',
  {
    meta: {
      requirement: 1,
      hint: [
        'A server can adopt a term in one step, and vote in a later one. Does your code write in both?',
        'Write and sync if either `currentTerm` or `votedFor` has changed.',
      ],
    },
  },
  () => {
    runStep(server(1, null), server(1, 'n1'));
    runStep(server(1, null), server(2, null));
    runStep(server(1, 'n1'), server(2, 'n1'));
    runStep(server(1, 'n1'), server(2, null));
  },
);

it(
  'a new entry survives, and doesn’t put earlier ones at risk',
  {
    meta: {
      requirement: 2,
      hint: [
        'What’s on the disk between a truncation and the next append?',
        'Leave the entries that both logs share alone, and append only the rest. If they share n entries, the first index to replace is n + 1.',
      ],
    },
  },
  () => {
    runStep(server(1, 'n1'), server(1, 'n1', [1]));
    runStep(server(1, 'n1', [1]), server(1, 'n1', [1, 1, 1]));
  },
);

it(
  'entries that replace a conflict survive',
  {
    meta: {
      requirement: 1,
      hint: [
        'A new leader has replaced the end of the log. Do the two lengths tell you whether that happened, or where?',
        'Count the entries at the start of both logs that have the same terms. Truncate after them, append the rest of `after.log`, and sync.',
      ],
    },
  },
  () => {
    for (const terms of [[1, 1, 3, 3], [1, 1, 3], [1, 3, 3, 3, 3], [3]])
      runStep(server(3, null, [1, 1, 2, 2]), server(3, null, terms));
  },
);

it(
  'any combination of changes survives',
  {
    meta: {
      hint: [
        'Can the term, the vote and the log all change in one step? Can a log only get shorter?',
        'Handle the vote and the log independently, and sync once if either has changed.',
      ],
    },
  },
  () => {
    // Any two of these satisfy Log Matching.
    const logs = [[], [1], [1, 1], [1, 1, 1], [1, 2], [1, 2, 2], [3], [1, 1, 3, 3]];
    for (const old of logs)
      for (const terms of logs)
        for (const term of [3, 4])
          for (const votedFor of [null, 'n1']) runStep(server(3, null, old), server(term, votedFor, terms));

    const long = Array.from({ length: longHistory }, () => 1);
    runStep(server(1, null, [1]), server(1, null, long));
    runStep(server(2, null, long), server(2, null, [1, ...long.slice(1).map(() => 2)]));

    // The server has voted, and its terms look alike as text.
    for (const old of [[1], [1, 1], [9]])
      for (const term of [9, 11]) runStep(server(term, 'n1', old), server(11, 'n1', [11]));

    // A retry is a new entry with the same term and command.
    const sold = server(1, 'n1', [1]);
    runStep(sold, { ...sold, log: [...sold.log, { term: 1, command: 'seat 1' }] });
  },
);

it(
  'only reads the two states',
  {
    meta: {
      hint: [
        'Which of your calls or assignments changes an argument?',
        '`splice`, `shift`, `pop` and `reverse` change an array. `slice` returns a copy.',
      ],
    },
  },
  () => {
    const ignore = () => {};
    const disk = { writeTermAndVote: ignore, truncateFrom: ignore, append: ignore, fsync: ignore };
    for (const terms of [
      [1, 2],
      [1, 2, 3],
      [1, 3, 3],
    ]) {
      const createStates = () => ({ before: server(2, null, [1, 2]), after: server(3, 'n1', terms) });
      const [given, original] = [createStates(), createStates()];
      finishStep(given.before, given.after, disk, ignore);
      for (const name of ['after', 'before'] as const) {
        const [was, is] = [describeState(original[name]), describeState(given[name])];
        assert(
          is === was,
          `Your code modified \`${name}\`, which belongs to the server. It had ${was}. Now it has ${is}.`,
        );
      }
    }
  },
);
