import { recordStep, shortSequences } from '#suite';
import { expect, it } from 'vitest';
import { compareTimestamps, LamportClock, type Timestamp } from '#exercise/total-ordering/lamport-clock';

interface Command {
  name: string;
  timestamp: Timestamp;
}

/** ATMs that check each new timestamp against everything that happened before it. */
function createBank() {
  const atms = new Map<string, { clock: LamportClock; seen: Command[] }>();
  function atm(name: string) {
    if (!atms.has(name)) atms.set(name, { clock: new LamportClock(name), seen: [] });
    return atms.get(name)!;
  }
  return {
    send(from: string, name: string): Command {
      const { clock, seen } = atm(from);
      const command = { name, timestamp: clock.send() };
      const { time } = command.timestamp;
      recordStep(`${from} sends ${name} with time ${time}`);
      const cause = seen.findLast(({ timestamp }) => !(timestamp.time < time));
      if (cause)
        expect.fail(
          `The replicas can apply ${name} (time ${time}) before ${cause.name} (time ${cause.timestamp.time}), which happened before it.`,
        );
      seen.push(command);
      return command;
    },
    receive(at: string, command: Command): void {
      recordStep(`${at} receives ${command.name}, with time ${command.timestamp.time}`);
      atm(at).clock.receive({ ...command.timestamp });
      atm(at).seen.push(command);
    },
  };
}

/** Two replicas receive the commands in opposite orders, and sort them. */
function checkSameOrder(commands: readonly Command[]): void {
  const [first, second] = [commands, commands.toReversed()].map((arrivals) =>
    arrivals.toSorted((a, b) => compareTimestamps(a.timestamp, b.timestamp)),
  );
  const at = first!.findIndex((command, index) => command !== second![index]);
  if (at < 0) return;
  const [one, other] = [first![at]!, second![at]!].map(
    ({ name, timestamp }) => `${name} (time ${timestamp.time}, ${timestamp.process})`,
  );
  recordStep('Two replicas receive the commands in opposite orders, and sort them');
  expect.fail(`The replicas diverge: one applies ${one} first, and the other ${other}.`);
}

it(
  'gives a withdrawal a higher time than the deposit that its ATM has received',
  {
    meta: {
      requirement: 1,
      hint: 'What does a message tell its receiver about the sender’s clock? The next command must have a higher time than that.',
    },
  },
  () => {
    const { send, receive } = createBank();
    for (const name of ['Ben’s deposit', 'Cleo’s deposit']) send('atm-1', name);
    receive('atm-2', send('atm-1', 'Ana’s deposit'));
    send('atm-2', 'Ana’s withdrawal');
  },
);

it(
  'keeps cause before effect when a message arrives late',
  {
    meta: {
      requirement: 1,
      hint: [
        'What is atm-2’s time before it receives the late message, and what is it afterward?',
        'A clock must never go back. Continue from the larger of the two times.',
      ],
    },
  },
  () => {
    const { send, receive } = createBank();
    const late = send('atm-1', 'Ben’s deposit');
    for (const name of ['Cleo’s deposit', 'Dev’s deposit', 'Eva’s deposit', 'Ana’s deposit'])
      send('atm-2', name);
    receive('atm-2', late);
    send('atm-2', 'Ana’s withdrawal');
    receive('atm-2', { name: 'Ben’s second deposit', timestamp: { time: 500, process: 'atm-3' } });
    receive('atm-2', { name: 'Cleo’s second deposit', timestamp: { time: 2, process: 'atm-4' } });
    send('atm-2', 'Ben’s withdrawal');
  },
);

it(
  'sorts a lower time first',
  {
    meta: {
      requirement: 2,
      hint: 'Which field do you compare first? Compare the times as numbers, and look at anything else only if they’re equal.',
    },
  },
  () => {
    for (const [low, high] of [
      [1, 2],
      [9, 10],
      [3, 5000],
      [999_999, 1_000_000],
    ] as const)
      for (const [one, other] of [
        ['atm-1', 'atm-2'],
        ['atm-2', 'atm-1'],
        ['atm-1', 'atm-1'],
        ['atm-12', 'atm-1'],
        ['atm-1', 'atm-12'],
        ['atm-1200', 'atm-1'],
      ] as const) {
        const [deposit, withdrawal] = [
          { time: low, process: one },
          { time: high, process: other },
        ];
        if (!(compareTimestamps(deposit, withdrawal) < 0 && compareTimestamps(withdrawal, deposit) > 0))
          expect.fail(
            `A replica can sort Ana’s withdrawal (time ${high}, ${other}) before her deposit (time ${low}, ${one}), and reject it.`,
          );
      }
  },
);

it(
  'sorts concurrent commands the same way on every replica',
  {
    meta: {
      requirement: 3,
      hint: [
        'What does your comparator return for these two, in each direction? With 0, a sort keeps the order of arrival.',
        'Break the tie by process name. In JavaScript, `<` and `>` compare strings, and subtracting them gives `NaN`.',
      ],
    },
  },
  () => {
    const { send } = createBank();
    const commands = [send('atm-1', 'Ana’s deposit'), send('atm-2', 'Ben’s withdrawal')];
    checkSameOrder(commands);
    const [a, b] = commands.map(({ timestamp }) => timestamp) as [Timestamp, Timestamp];
    const [forward, backward] = [compareTimestamps(a, b), compareTimestamps(b, a)];
    if (!(forward * backward < 0))
      expect.fail(
        `Replicas can sort Ana’s deposit and Ben’s withdrawal differently. Comparing them gives ${forward} in one direction and ${backward} in the other, but one result must be negative and the other positive.`,
      );
    checkSameOrder([...commands, send('atm-3', 'Cleo’s deposit'), send('atm-12', 'Dev’s deposit')]);
  },
);

it(
  'gives one order to the commands of ATMs that exchange messages',
  {
    meta: {
      requirement: 3,
      hint: 'Can two commands have the same time and the same process? Each ATM must keep its own name and its own clock.',
    },
  },
  () => {
    const { send, receive } = createBank();
    const first = send('atm-1', 'Ana’s deposit');
    for (const atm of ['atm-2', 'atm-3']) receive(atm, first);
    const concurrent = [send('atm-2', 'Ana’s withdrawal'), send('atm-3', 'Ben’s withdrawal')];
    receive('atm-2', concurrent[1]!);
    receive('atm-2', first);
    checkSameOrder([first, ...concurrent, send('atm-1', 'Cleo’s deposit'), send('atm-2', 'Dev’s deposit')]);
  },
);

it(
  'breaks ties consistently among many ATMs',
  {
    meta: {
      requirement: 3,
      hint: 'Does your tie-breaker put any two names in order, by the same rule? Compare the whole names with `<`.',
    },
  },
  () => {
    const atms = [1, 2, 3, 10, 11, 12, 21, 112].map((number) => `atm-${number}`);
    const compare = (a: string, b: string) =>
      compareTimestamps({ time: 7, process: a }, { time: 7, process: b });
    for (const a of atms)
      for (const b of atms.filter((atm) => atm !== a)) {
        const [forward, backward] = [compare(a, b), compare(b, a)];
        if (!(forward * backward < 0))
          expect.fail(
            `Replicas can sort the commands of ${a} and ${b} differently if both have time 7. Comparing them gives ${forward} in one direction and ${backward} in the other, but one result must be negative and the other positive.`,
          );
        for (const c of atms.filter((atm) => atm !== a && atm !== b))
          if (forward < 0 && compare(b, c) < 0 && compare(c, a) < 0)
            expect.fail(
              `Replicas can sort three commands with time 7 differently: ${a} comes before ${b}, and ${b} before ${c}, but ${c} before ${a}.`,
            );
      }
  },
);

it(
  'keeps cause before effect in any mix of sent and received commands',
  {
    meta: {
      requirement: 1,
      hint: 'Follow the list. What is atm-1’s time after each step? Its next command needs a higher time than every one that it has sent or received.',
    },
  },
  () => {
    // A number is the time of a command that arrives.
    for (const steps of shortSequences(['send', 1, 2, 3, 10] as const, { maxLength: 4, maxPerLength: 625 })) {
      const { send, receive } = createBank();
      for (const [at, step] of steps.entries()) {
        const name = `deposit ${at + 1}`;
        // Two commands with the same time come from different ATMs.
        const process = `atm-${2 + steps.slice(0, at).filter((other) => other === step).length}`;
        if (step === 'send') send('atm-1', name);
        else receive('atm-1', { name, timestamp: { time: step, process } });
      }
      send('atm-1', 'Ana’s withdrawal');
    }
  },
);
