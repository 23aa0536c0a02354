import { failRequirement, longHistory, recordStep, shortSequences, type RecordedStep } from '#suite';
import { expect, it } from 'vitest';
import { onRequest, recover, type ClientRequest, type Entry } from '#exercise/total-ordering/sequencer';

const deposit: ClientRequest = { client: 'Ana', id: 0, command: 'deposit 100' };
const withdrawal: ClientRequest = { client: 'Ben', id: 1, command: 'withdraw 80' };
const smallDeposit: ClientRequest = { client: 'Ana', id: 2, command: 'deposit 5' };

const nameOf = ({ client, id, command }: ClientRequest) => `${client}’s request ${id} (${command})`;
const isSame = (one: ClientRequest, other: ClientRequest) => nameOf(one) === nameOf(other);

/**
 * A sequencer with its log, and the replicas' view of what it publishes.
 *
 * @param isCatchAll whether the test has no requirement of its own, so that every check has to name one
 */
function startSequencer(oldEntries: readonly Entry[] = [], isCatchAll = false) {
  const ifCatchAll = (requirement: number) => (isCatchAll ? requirement : undefined);
  const log = [...oldEntries];
  const published = new Map(log.map((entry) => [entry.sequence, entry]));
  // Recorded only after a failure, because a test can check many runs.
  const steps: (string | RecordedStep)[] =
    log.length > 0 ? [`The log has the entries ${log[0]!.sequence} to ${log.at(-1)!.sequence}`] : [];
  function fail(sentence: string, requirement = ifCatchAll(1)): never {
    for (const step of steps) recordStep(step);
    failRequirement(requirement, sentence);
  }
  const start = () => recover(log.map((entry) => ({ ...entry })));
  let state = start();

  function restart(step = 'The sequencer restarts'): void {
    steps.push({ text: step, isKey: true });
    state = start();
  }

  function publish(entry: Entry): void {
    const other = published.get(entry.sequence) ?? entry;
    if (!isSame(other, entry))
      fail(
        `Replicas can diverge: sequence number ${entry.sequence} was published for both ${nameOf(other)} and ${nameOf(entry)}.`,
        ifCatchAll(2),
      );
    published.set(entry.sequence, entry);
  }

  /** @param crashAfter how many of the effects happen before a crash */
  function send(request: ClientRequest, crashAfter?: number): void {
    const name = nameOf(request);
    const original = log.find((entry) => isSame(entry, request));
    const requirement = original ? 3 : 1;
    const expected = original?.sequence ?? (log.at(-1)?.sequence ?? 0) + 1;
    steps.push({ text: original ? `${name} arrives again` : `${name} arrives`, names: [name] });
    const result = onRequest(state, { ...request });
    state = result.state;
    const effects = result.effects.slice(0, crashAfter);
    for (const { kind, entry } of effects) {
      if (typeof entry?.sequence !== 'number')
        fail(`The ${kind} effect for ${name} has no entry with a sequence number.`);
      steps.push(`${kind} #${entry.sequence}: ${entry.command}`);
      if (kind === 'persist') log.push({ ...entry });
      else publish({ ...entry });
    }
    for (const { entry } of effects) {
      if (!isSame(entry, request))
        fail(
          `${name} was answered with a different entry, ${nameOf(entry)}, so its command was lost.`,
          ifCatchAll(3),
        );
      if (entry.sequence !== expected)
        fail(
          original
            ? `${name} has two sequence numbers, ${expected} and ${entry.sequence}, so the replicas apply it twice.`
            : `The replicas are waiting for sequence number ${expected}, but ${name} got ${entry.sequence}.`,
          requirement,
        );
    }
    if (crashAfter !== undefined) return restart('CRASH, and a restart');
    const copies = log.filter((entry) => isSame(entry, request)).length;
    if (copies === 0) fail(`${name} wasn’t persisted, so a restart would lose it.`, requirement);
    if (copies > 1) fail(`${name} is in the log ${copies} times.`, requirement);
    if (!effects.some(({ kind }) => kind === 'publish'))
      fail(
        original
          ? `The retry of ${name} wasn’t published. If the first attempt reached no replica, ${request.client} still gets no response.`
          : `${name} wasn’t published, so no replica applies it.`,
        requirement,
      );
  }

  return {
    send,
    restart,
    fail,
    getState: () => state,
    checkHeartbeats() {
      const expected = (log.at(-1)?.sequence ?? 0) + 1;
      if (state.nextSequence !== expected)
        fail(
          `\`nextSequence\` is ${state.nextSequence} instead of ${expected}, so heartbeats mislead the replicas about where the log ends.`,
        );
    },
    checkRetransmissions() {
      const kept = new Set(state.entries.map(({ sequence }) => sequence));
      const lost = log.find(({ sequence }) => !kept.has(sequence));
      if (lost)
        fail(
          `Entry ${lost.sequence} is in the log but not in \`entries\`, so it can’t be resent to a replica.`,
        );
      const numbers = (entries: Entry[]) => entries.map(({ sequence }) => sequence).join(', ');
      if (numbers(state.entries) !== numbers(log))
        fail(
          `The log has the entries ${numbers(log)}, but \`entries\` has ${numbers(state.entries)}. Retransmissions rely on it being the whole log, oldest first.`,
        );
    },
  };
}

const oldEntries = (first: number, count: number): Entry[] =>
  Array.from({ length: count }, (_, at) => ({
    client: 'Cleo',
    id: first + at,
    command: 'deposit 1',
    sequence: first + at,
  }));

it(
  'numbers requests from 1, and continues after a restart',
  {
    meta: {
      requirement: 1,
      hint: [
        'What does the log tell you about the numbers that have been used?',
        'Keep all of its entries, and continue after the last one’s `sequence`. `log.at(-1)` is the last entry, or `undefined` if there is none.',
      ],
    },
  },
  () => {
    const sequencer = startSequencer();
    sequencer.send(deposit);
    sequencer.send(withdrawal);
    sequencer.restart();
    sequencer.send(smallDeposit);
    sequencer.checkRetransmissions();
  },
);

it(
  'never reuses a published number after a crash',
  {
    meta: {
      requirement: 2,
      hint: [
        'Find CRASH in the list. What do the replicas have at that point, and what is in the log?',
        'A published entry can’t be taken back, so it has to be in the log first. Change the order of the effects.',
      ],
    },
  },
  () => {
    for (const crashAfter of [0, 1, 2]) {
      const sequencer = startSequencer();
      sequencer.send(deposit);
      sequencer.send(withdrawal, crashAfter);
      sequencer.send(smallDeposit);
    }
  },
);

it(
  'publishes a retry with its original number',
  {
    meta: {
      requirement: 3,
      hint: [
        'Ben got no response, so he sent the same request again. Where could you see that it has a number already?',
        'Search `state.entries` for the same `client` and `id`, with `find`. If there is a match, return the state unchanged, with one effect that publishes that entry.',
      ],
    },
  },
  () => {
    const sequencer = startSequencer();
    for (const request of [deposit, withdrawal, withdrawal, smallDeposit, deposit, withdrawal])
      sequencer.send(request);
    sequencer.send({ client: 'Ben', id: 8, command: 'deposit 20' });
    sequencer.checkRetransmissions();
  },
);

it(
  'doesn’t mistake a new request for a retry',
  {
    meta: {
      requirement: 3,
      hint: [
        'Two clients can use the same ID, and one client can send the same command twice. What identifies a request?',
        'Compare both `client` and `id` for equality, each by itself. Requests can arrive out of order.',
      ],
    },
  },
  () => {
    const sequencer = startSequencer();
    sequencer.send(deposit);
    sequencer.send({ ...withdrawal, id: 0 });
    sequencer.send({ ...deposit, id: 3 });
    sequencer.send(smallDeposit);
    sequencer.send({ client: 'ATM 1', id: 12, command: 'withdraw 10' });
    sequencer.send({ client: 'ATM 11', id: 2, command: 'withdraw 20' });
  },
);

it(
  'recognizes a retry after a crash',
  {
    meta: {
      requirement: 3,
      hint: 'What does the restarted sequencer know about Ben’s request? Whatever you use to recognize a retry, `recover` has to rebuild it from the log.',
    },
  },
  () => {
    for (const crashAfter of [0, 1, 2]) {
      const sequencer = startSequencer();
      sequencer.send(deposit);
      sequencer.send(withdrawal, crashAfter);
      for (const request of [withdrawal, smallDeposit, deposit]) sequencer.send(request);
    }
  },
);

it(
  'continues after the last entry when older ones have been deleted',
  {
    meta: {
      requirement: 1,
      hint: [
        'Is the length of the log still its last sequence number?',
        'Continue after the `sequence` of its last entry.',
      ],
    },
  },
  () => {
    const sequencer = startSequencer(oldEntries(8, 3));
    for (const request of [deposit, withdrawal]) sequencer.send(request);
  },
);

it(
  'recognizes a retry after many other requests',
  {
    meta: {
      requirement: 3,
      hint: 'How late can a retry be? Keep and search every entry of the log, not only the recent ones.',
    },
  },
  () => {
    const sequencer = startSequencer(oldEntries(1, longHistory));
    sequencer.send(deposit);
    sequencer.send({ client: 'Cleo', id: 1, command: 'deposit 1' });
  },
);

it(
  'doesn’t change the state that it was given',
  {
    meta: {
      requirement: 4,
      hint: 'Do you assign to a field of `state`, or `push` to its array? `[...state.entries, entry]` makes a longer copy instead.',
    },
  },
  () => {
    const sequencer = startSequencer();
    for (const [at, request] of [deposit, withdrawal, deposit].entries()) {
      const state = sequencer.getState();
      const before = JSON.stringify(state);
      const handle = () =>
        onRequest(state, { ...request })
          .effects.map(({ kind, entry }) => `${kind} #${entry.sequence}`)
          .join(', ');
      const first = handle();
      if (JSON.stringify(state) !== before)
        expect.fail(
          `Handling ${nameOf(request)} changed the state that was passed in, so the simulator can’t go back to it to try another order of messages.`,
        );
      // JSON doesn't show a change to a `Map`, a `Set` or a top-level variable.
      const second = handle();
      if (second !== first)
        expect.fail(
          `From the same state, ${nameOf(request)} led to “${first}” the first time and to “${second}” the second, so the simulator can’t go back to that state. Do you change a \`Map\`, a \`Set\` or a top-level variable?`,
        );
      // The third is a retry. Other tests check which number it gets.
      if (at < 2) sequencer.send(request);
    }
  },
);

it(
  'handles any mix of requests, retries and crashes',
  {
    meta: {
      hint: 'Follow the list. What is in the log after each step, and what is in your state? The log doesn’t always start at 1, and a retry changes neither of them.',
    },
  },
  () => {
    // If the log has old entries, Cleo's first request is a retry of the oldest.
    const requests = [withdrawal, ...[8, 20].map((id) => ({ client: 'Cleo', id, command: 'deposit 1' }))];
    const choices = [undefined, 1].flatMap((crashAfter) =>
      requests.map((request) => ({ request, crashAfter })),
    );
    for (const steps of shortSequences(choices, { maxLength: 2, maxPerLength: 36 }))
      for (const log of [[], oldEntries(8, 2)]) {
        const sequencer = startSequencer(log, true);
        sequencer.checkHeartbeats();
        // The second round retries every request.
        for (const { request, crashAfter } of [...steps, ...steps]) {
          const state = sequencer.getState();
          const before = JSON.stringify(state);
          sequencer.send(request, crashAfter);
          if (JSON.stringify(state) !== before)
            sequencer.fail(`Handling ${nameOf(request)} changed the state that was passed in.`, 4);
          sequencer.checkRetransmissions();
          sequencer.checkHeartbeats();
        }
      }
  },
);
