import { recordStep, type RecordedStep } from '#suite';
import { expect, it } from 'vitest';
import { PriceDatabase } from '#exercise/beyond-the-log/fencing';

interface DiskContents {
  price: number;
  token: number;
}

/** A database on a disk, and requests that check their own outcome. Leader n1 has token 1, and so on. */
function createDatabase() {
  let disk: DiskContents = { price: 100, token: 0 };
  /** The price that the leaders have been told. */
  let price = 100;
  let latest = 0;
  /** What made the earlier leaders stale. */
  let takeover = '';
  let beforeRequest = { latest, takeover };
  let steps: (string | RecordedStep)[] = ['The lamp costs €100'];
  /** The disk and the history after each save of the latest request. */
  let saves: { disk: DiskContents; steps: typeof steps }[] = [];

  function save(call: string, fields: Partial<DiskContents>) {
    disk = { ...disk, ...fields };
    steps.push(call);
    saves.push({ disk, steps: [...steps] });
  }
  const start = () =>
    new PriceDatabase({
      loadPrice: () => disk.price,
      savePrice: (euros) => save(`\`disk.savePrice(${euros})\``, { price: euros }),
      loadToken: () => disk.token,
      saveToken: (token) => save(`\`disk.saveToken(${token})\``, { token }),
    });
  let database = start();

  // A test can try many sequences, so only the one that fails becomes the history.
  function fail(consequence: string): never {
    steps.forEach(recordStep);
    expect.fail(consequence);
  }

  /** Reads, or writes `euros`. */
  function send(token: number, euros?: number) {
    const [leader, kind] = [`n${token}`, euros === undefined ? 'read' : 'write'];
    saves = [];
    beforeRequest = { latest, takeover };
    steps.push(`${leader} calls \`${kind}(${euros === undefined ? token : `${token}, ${euros}`})\``);
    const result = euros === undefined ? database.read(token) : database.write(token, euros);
    steps.push(`${leader} gets \`${String(result)}\``);
    if (token < latest) {
      const after = `after ${takeover}`;
      if (disk.price !== price) fail(`The lamp costs €${disk.price}: ${leader} changed the price ${after}.`);
      if (result !== 'rejected')
        fail(`${leader} goes on as the leader: its ${kind} wasn’t rejected ${after}.`);
      return;
    }
    if (result === 'rejected')
      fail(`The price job can’t run: ${leader} is the latest leader, but its ${kind} was rejected.`);
    if (token > latest)
      takeover = `${leader} had ${euros === undefined ? 'read the price' : `written €${euros}`}`;
    [latest, price] = [token, euros ?? price];
    if (disk.price !== price) fail(`The lamp should cost €${price}, but the disk says €${disk.price}.`);
    const expected = euros === undefined ? price : 'written';
    if (result !== expected)
      fail(`${leader}’s ${kind} should return \`${expected}\`, but it returns \`${result}\`.`);
  }

  return {
    send,
    latest: () => latest,
    checkPrice(euros: number) {
      if (disk.price !== euros) fail(`The lamp should cost €${euros}, but the disk says €${disk.price}.`);
    },
    restart() {
      steps.push({ text: 'The database restarts', isKey: true });
      database = start();
    },
    /** Goes back to just after a save of the latest request, as if the database had crashed there. */
    crashAfterSave(index: number): boolean {
      const saved = saves[index];
      if (!saved) return false;
      // A leader whose price didn't reach the disk may or may not have been registered.
      if (saved.disk.price !== price) ({ latest, takeover } = beforeRequest);
      [disk, price, steps] = [
        saved.disk,
        saved.disk.price,
        [...saved.steps, { text: 'CRASH', isKey: true }, 'The database restarts'],
      ];
      database = start();
      return true;
    },
  };
}

it(
  'serves each new leader, as often as it asks',
  {
    meta: {
      requirement: 1,
      hint: 'Who sends a token that equals the highest one? Reject only a lower token.',
    },
  },
  () => {
    const database = createDatabase();
    for (const token of [1, 2, 9, 10]) {
      database.send(token);
      database.send(token, 100 + token);
      database.send(token, 110 + token);
      database.send(token);
    }
  },
);

it(
  'rejects a former leader’s write after the new leader has written',
  {
    meta: {
      requirement: 2,
      hint: 'What does the database remember about n2’s write, and does a rejected request change that?',
    },
  },
  () => {
    const database = createDatabase();
    database.send(1);
    database.send(2, 110);
    database.send(1, 10);
    database.send(1, 10);
    database.send(2);
  },
);

it(
  'rejects a former leader after the new leader has only read',
  {
    meta: {
      requirement: 2,
      hint: [
        'n2 found the correct price and wrote nothing. How could the database know that n1 has been replaced?',
        'Treat a read like a write: reject a lower token, and remember a higher one.',
      ],
    },
  },
  () => {
    const database = createDatabase();
    database.send(1);
    database.send(2);
    database.send(1, 10);
    database.send(1);
    database.send(1, 10);
  },
);

it(
  'still rejects a former leader after a restart',
  {
    meta: {
      requirement: 3,
      hint: [
        'What does the new instance know about n2?',
        'Save a higher token on the disk before you respond, for reads too, and compare with the saved one.',
      ],
    },
  },
  () => {
    for (const euros of [110, undefined]) {
      const database = createDatabase();
      database.send(1);
      database.send(2, euros);
      database.restart();
      database.send(1, 10);
      database.send(2);
    }
  },
);

it(
  'protects the new price after a crash in the middle of a write',
  {
    meta: {
      requirement: 3,
      hint: [
        'Find CRASH in the list. Whose price is on the disk at that moment, and whose token?',
        'A token without its price is harmless, because n2 can retry. Save the token first.',
      ],
    },
  },
  () => {
    for (let index = 0; ; index++) {
      const database = createDatabase();
      database.send(2);
      database.send(3, 110);
      if (!database.crashAfterSave(index)) return;
      database.send(1, 10);
      if (database.latest() === 3) database.send(2, 10);
      database.send(3, 110);
    }
  },
);

it(
  'keeps the rules for every sequence of four requests and restarts',
  {
    meta: {
      hint: 'Go through the list. After which step is the highest token that the database knows, in memory or on the disk, too low?',
    },
  },
  () => {
    const actions = [
      'restart',
      ...[1, 2, 3].flatMap((token) => [[token], [token, 10 * token], [token, 100]]),
    ] as const;
    let sequences: (typeof actions)[number][][] = [[]];
    // Shorter ones first, so that the one that fails has no irrelevant steps.
    for (let length = 1; length <= 4; length++) {
      sequences = sequences.flatMap((sequence) => actions.map((action) => [...sequence, action]));
      for (const sequence of sequences) {
        const database = createDatabase();
        for (const action of sequence)
          if (action === 'restart') database.restart();
          else database.send(action[0]!, action[1]);
      }
    }
  },
);

it(
  'changes nothing after a crash in the middle of a former leader’s request',
  {
    meta: {
      requirement: 3,
      hint: 'What has n1’s request saved? A crash can come before you undo that, so check the token before you save anything.',
    },
  },
  () => {
    for (const euros of [10, undefined])
      for (let index = 0; ; index++) {
        const database = createDatabase();
        database.send(2, 110);
        database.send(1, euros);
        if (!database.crashAfterSave(index)) break;
        database.checkPrice(110);
        database.send(1, 10);
        database.send(2);
      }
  },
);
