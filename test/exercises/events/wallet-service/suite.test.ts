import {
  assertRequirement,
  clearHistory,
  copyWithClasses,
  createProcess,
  failRequirement,
  failWithCause,
  forEachFault,
  manyCalls,
  nameLastStep,
  recordFault,
  recordStep,
  shortSequences,
  type InjectedFault,
  type RecordedStep,
} from '#suite';
import { assert, beforeEach, it } from 'vitest';
import {
  WalletService,
  type Command,
  type Entry,
  type Result,
  type Store,
  type Transaction,
} from '#exercise/events/wallet-service';

const deposit = (id: string, euros: number, account = 'Ana'): Command => ({
  id,
  type: 'deposit',
  account,
  euros,
});
const withdraw = (id: string, euros: number, account = 'Ana'): Command => ({
  id,
  type: 'withdraw',
  account,
  euros,
});

const money = (euros: unknown) =>
  typeof euros === 'number' ? `${euros < 0 ? '−' : ''}€${Math.abs(euros)}` : `\`${JSON.stringify(euros)}\``;
const nameOf = ({ account, type, euros }: Command) =>
  `${account}’s ${type === 'deposit' ? 'deposit' : 'withdrawal'} of €${euros}`;
const textOf = ({ outcome, balance }: Result) => `${outcome} with a balance of ${money(balance)}`;
const anyOf = (texts: string[]) => [...new Set(texts)].join(' or ');
const effectOf = ({ type, euros }: Command) => (type === 'deposit' ? euros : -euros);

/** What one server returns for each command, if it executes them in this order. */
function execute(order: Command[]): Map<Command, Result> {
  const balances = new Map<string, number>();
  return new Map(
    order.map((command) => {
      const before = balances.get(command.account) ?? 0;
      const isAccepted = before + effectOf(command) >= 0;
      const balance = isAccepted ? before + effectOf(command) : before;
      balances.set(command.account, balance);
      return [command, { outcome: isAccepted ? 'accepted' : 'rejected', balance }];
    }),
  );
}

const balanceAfter = (order: Command[], account: string) =>
  [...execute(order)].findLast(([command]) => command.account === account)?.[1].balance ?? 0;

/** Names the latest command that accounts for a wrong balance, if there is one. */
function explain(shown: unknown, account: string, orders: Command[][]): string {
  for (const order of orders)
    for (const [command, { outcome }] of [...execute(order)].toReversed()) {
      if (command.account !== account) continue;
      const [correct, effect] = [balanceAfter(order, account), effectOf(command)];
      if (shown === correct + effect)
        return ` That’s as if ${nameOf(command)} had counted ${outcome === 'accepted' ? 'twice' : 'despite its rejection'}.`;
      if (shown === correct - effect && outcome === 'accepted') return ` That leaves out ${nameOf(command)}.`;
    }
  return '';
}

/**
 * Whether the running test is about requirement 1. Those also send retries and queries, which have requirements of
 * their own. In another test, a wrong result or balance follows from what that test is about, such as a crash.
 */
let isAboutResults = false;
beforeEach(({ task }) => void (isAboutResults = task.meta.requirement === 1));

/**
 * Judges only what clients see, so that any design can pass. It keeps every order of the commands that explains the
 * responses so far, and fails when none is left. A command without a response can take effect at any later time.
 */
function createChecker() {
  const sent = new Set<Command>();
  const responses = new Map<Command, Result>();
  let orders: Command[][] = [[]];

  function possibleOrders(): Command[][] {
    const extend = (order: Command[]): Command[][] => [
      order,
      ...[...sent].filter((each) => !order.includes(each)).flatMap((each) => extend([...order, each])),
    ];
    return [
      ...new Map(orders.flatMap(extend).map((order) => [order.map(({ id }) => id).join(), order])).values(),
    ];
  }

  return {
    sent,
    responses,
    /** The commands that every query has to include. */
    published: new Set<Command>(),

    checkResponse(command: Command, result: Result) {
      const [name, first] = [nameOf(command), responses.get(command)];
      if (first !== undefined && textOf(result) === textOf(first)) return;
      if (first !== undefined)
        failRequirement(
          isAboutResults ? 2 : undefined,
          `${name} got two different results. It was ${textOf(first)}, and then ${textOf(result)}.`,
        );
      responses.set(command, result);
      const possible = possibleOrders().filter((order) => order.includes(command));
      orders = possible.filter((order) => textOf(execute(order).get(command)!) === textOf(result));
      if (orders.length > 0) return;

      const upToIt = possible.map((order) => order.slice(0, order.indexOf(command) + 1));
      const correct = upToIt.map((order) => execute(order).get(command)!);
      const had = anyOf(upToIt.map((order) => money(balanceAfter(order.slice(0, -1), command.account))));
      const requirement = isAboutResults ? 1 : undefined;
      if (correct.some(({ outcome }) => outcome === result.outcome))
        failRequirement(
          requirement,
          `${command.account} was told the wrong balance. ${name} was ${textOf(result)}, but should have been ${anyOf(correct.map(textOf))}.${explain(result.balance, command.account, upToIt)}`,
        );
      assertRequirement(
        requirement,
        command.type === 'withdraw',
        `${name} was rejected, although a deposit can’t overdraw.`,
      );
      failRequirement(
        requirement,
        result.outcome === 'accepted'
          ? `${command.account}’s account is overdrawn. ${name} was accepted, although only ${had} was left.`
          : `${name} was rejected, although ${command.account} had ${had} before it. The response shows a balance of ${money(result.balance)}.`,
      );
    },

    /** @param published the commands that were published when the query began */
    checkQuery(account: string, shown: unknown, published: Command[]) {
      const visible = (order: Command[]) =>
        Array.from({ length: order.length + 1 }, (_, length) => order.slice(0, length)).filter((start) =>
          published.every((command) => start.includes(command)),
        );
      const possible = possibleOrders();
      orders = possible.filter((order) =>
        visible(order).some((start) => balanceAfter(start, account) === shown),
      );
      if (orders.length > 0) return;
      const starts = possible.flatMap(visible);
      const correct = anyOf(starts.map((start) => money(balanceAfter(start, account))));
      failRequirement(
        isAboutResults ? 3 : undefined,
        `${account}’s app shows a balance of ${money(shown)}, but it should show ${correct}.${explain(shown, account, starts)}`,
      );
    },
  };
}

/** When the entry of an append that throws is committed. */
type Commit = 'now' | 'later' | 'never';

interface LogRecord {
  entry: Entry;
  /** Who appended it, and for what. An entry's own fields are up to the solution. */
  origin: string;
}

/** How many of the log's entries a failure lists. */
const maxListedEntries = 10;

function createLog() {
  const entries: LogRecord[] = [];
  /** Entries that the next leader has, and commits along with its own first one. */
  const uncommitted: LogRecord[] = [];
  let failure: { appendsLeft: number; commit: Commit; times: number } | undefined;
  let conflicts = 0;

  function append(entry: LogRecord, position?: number): boolean {
    entries.push(...uncommitted);
    if (uncommitted.splice(0).length > 0)
      recordFault('First, the new leader commits the entry whose append threw');
    const fits = position === undefined || position === entries.length + 1;
    if (failure !== undefined && --failure.appendsLeft <= 0 && failure.times-- > 0) {
      const commit = fits ? failure.commit : 'never';
      if (commit !== 'never') (commit === 'now' ? entries : uncommitted).push(entry);
      const fate = { now: 'is committed', later: 'isn’t committed yet', never: 'is lost' }[commit];
      recordFault(`The log’s leader crashes, and the entry ${fate}`);
      throw new Error('The append timed out.');
    }
    if (fits) entries.push(entry);
    else recordStep(`That returns false, because the next position is ${entries.length + 1}`);
    conflicts = fits ? 0 : conflicts + 1;
    assert(conflicts < 10, 'The client is still waiting: `appendAt` has returned false ten times in a row.');
    return fits;
  }

  return {
    append(entry: LogRecord) {
      append(entry);
      return entries.length;
    },
    appendAt: (position: number, entry: LogRecord) => append(entry, position),
    readAfter: (after: number) =>
      entries
        .slice(Math.max(after, 0))
        .map(({ entry }, index, { length }) => ({ position: entries.length - length + index + 1, entry })),
    /** If the check fails, ends the history with the order of the log. */
    showOnFailure(check: () => void) {
      try {
        check();
      } catch (error) {
        const listed = entries
          .slice(0, maxListedEntries)
          .map(({ origin }, index) => `#${index + 1} ${origin}`);
        if (entries.length > listed.length) listed.push(`and ${entries.length - listed.length} more`);
        recordStep(entries.length === 0 ? 'The log is empty' : `The log’s order is: ${listed.join('; ')}`);
        throw error;
      }
    },
    /** Makes appends throw, from the nth on. The result cancels that, and says whether it has happened. */
    failAppend(nth: number, commit: Commit, times = 1) {
      const planned = (failure = { appendsLeft: nth, commit, times });
      return () => {
        failure = undefined;
        return planned.appendsLeft <= 0;
      };
    },
  };
}

/** One process's connection to the store. Its transactions can be `async`, so they take turns. */
function connectToStore(rows: Map<string, unknown>, onWrite: () => void) {
  let previous: Promise<unknown> = Promise.resolve();
  const connection = {
    isInTransaction: false,
    get: (key: string) => rows.get(key),
    put(key: string, value: unknown) {
      rows.set(key, value);
      onWrite();
    },
    transaction(work: (tx: Transaction) => unknown) {
      const result = previous.then(() => run(work));
      previous = result.catch(() => {});
      return result;
    },
  };

  async function run(work: (tx: Transaction) => unknown) {
    const puts = new Map<string, unknown>();
    connection.isInTransaction = true;
    try {
      const result = await work({
        get: (key) => copyWithClasses((puts.has(key) ? puts : rows).get(key)),
        put: (key, value) => void puts.set(key, copyWithClasses(value)),
      });
      for (const [key, value] of puts) connection.put(key, value);
      const saved = [...puts]
        .slice(0, 6)
        .map(([key, value]) => `\`${key}: ${typeof value === 'object' ? '…' : String(value)}\``);
      if (puts.size > 0)
        recordStep({
          text: `That saves ${saved.join(', ')}${puts.size > saved.length ? ' and more' : ''}`,
          names: ['app shows'],
        });
      return result;
    } finally {
      connection.isInTransaction = false;
    }
  }

  return connection;
}

/** An error that a solution throws on purpose, or passes on from the log. Any other is reported where it happened. */
const isRetryable = (error: unknown) =>
  !(error instanceof Error) ||
  !(
    /^(Assertion|Type|Reference|Range|Syntax|EndlessLoop)Error$/.test(error.name) ||
    error.message.includes('To do: ')
  );

/** A log, a store, two instances of the service and a query server. Each response is checked when it arrives. */
function createWallet() {
  const log = createLog();
  const rows = new Map<string, unknown>();
  const checker = createChecker();
  /** Accounts whose query would only repeat the last one: the store is the same, and so is what it has to include. */
  const queried = new Set<string>();
  const queryAgain = () => queried.clear();

  function createInstance(name: string) {
    let pause: { callsLeft: number; begin(): void; end: Promise<void> } | undefined;
    let isResuming = false;
    let callCount = 0;
    let origin = '';
    let lastError: unknown;
    let afterRead: (() => Promise<void>) | undefined;

    const process = createProcess((connect) => {
      const store = connectToStore(rows, queryAgain);
      /** A pause holds back the response to a call that has taken effect. */
      const pausable =
        <Args extends unknown[], Value>(method: (...args: Args) => Value, canWrite = false) =>
        async (...args: Args): Promise<Awaited<Value>> => {
          const value = await method(...args);
          // A stale write counts even if the next one corrects it.
          if (isResuming && canWrite && checker.published.size > 0) await wallet.query();
          if (pause === undefined || store.isInTransaction) return value;
          callCount++;
          if (--pause.callsLeft === 0) pause.begin();
          if (pause.callsLeft <= 0) await pause.end;
          return value;
        };
      return new WalletService(
        connect(`${name}.log`, {
          append: pausable((entry: Entry) => log.append({ entry, origin })),
          appendAt: pausable((position: number, entry: Entry) => log.appendAt(position, { entry, origin })),
          readAfter: pausable(async (after: number) => {
            const entries = log.readAfter(after);
            if (!store.isInTransaction) await afterRead?.();
            return entries;
          }),
        }),
        connect(`${name}.store`, {
          get: pausable(store.get),
          put: pausable((key: string, value: unknown) => {
            nameLastStep('app shows');
            store.put(key, value);
          }, true),
          transaction: pausable(store.transaction, true),
        }) as Store,
      );
    });

    /** Returns nothing if the instance crashes or throws. */
    async function attempt<Value>(
      step: string | RecordedStep,
      call: (service: WalletService) => Promise<Value>,
      crash?: InjectedFault,
    ) {
      let returned: { value: Value } | undefined;
      try {
        await process.run(step, async (service) => (returned = { value: await call(service) }), crash);
      } catch (error) {
        if (!isRetryable(error)) throw error;
        lastError = error;
        recordStep(`${name} throws “${error instanceof Error ? error.message : String(error)}”`);
      }
      return returned;
    }

    /** A solution can throw when another instance got there first, so it gets several attempts. */
    async function repeat(what: string, tryOnce: () => Promise<boolean>) {
      for (let count = 0; count < 3; count++) if (await tryOnce()) return;
      failWithCause(
        `${what} never completes: instance ${name} threw an error three times in a row.`,
        lastError,
      );
    }

    const instance = {
      async tryToStart(crash?: InjectedFault) {
        process.restart();
        origin = `from ${name}, at its start`;
        return (
          (await attempt(
            { text: `Instance ${name} starts`, isKey: true },
            (service) => service.recover(),
            crash,
          )) !== undefined
        );
      },
      async tryToSend(command: Command, crash?: InjectedFault) {
        const request = `${checker.sent.has(command) ? 'a retry of ' : ''}${nameOf(command)}`;
        const step = `${name} receives ${request}`;
        origin = `from ${name}, for ${request}`;
        checker.sent.add(command);
        const response = await attempt(
          step,
          (service) => {
            nameLastStep(nameOf(command));
            return service.handle({ ...command });
          },
          crash,
        );
        if (response === undefined) return false;
        const { outcome, balance } = response.value ?? {};
        assert(
          outcome === 'accepted' || outcome === 'rejected',
          `${command.account} can’t tell what happened. For ${nameOf(command)}, \`handle\` returned \`${JSON.stringify(response.value)}\`.`,
        );
        recordStep(`${name} responds: ${textOf({ outcome, balance })}`);
        nameLastStep(nameOf(command));
        log.showOnFailure(() => checker.checkResponse(command, { outcome, balance }));
        return true;
      },
      async tryToUpdate(crash?: InjectedFault) {
        origin = `from ${name}, in an update`;
        const answered = [...checker.responses.keys()];
        if (!(await attempt(`${name} updates the read model`, (service) => service.updateReadModel(), crash)))
          return false;
        if (answered.some((command) => !checker.published.has(command))) queryAgain();
        for (const command of answered) checker.published.add(command);
        return true;
      },
      start: (): Promise<void> => repeat('The start', () => instance.tryToStart()),
      update: (): Promise<void> => repeat('The update of the read model', () => instance.tryToUpdate()),
      async send(...commands: Command[]): Promise<void> {
        for (const command of commands) await repeat(nameOf(command), () => instance.tryToSend(command));
      },
      /** For commands that cancel each other out, and are too many for the checker. */
      sendUnchecked: (command: Command) =>
        repeat(nameOf(command), async () => {
          clearHistory();
          origin = `from ${name}, for ${nameOf(command)}`;
          return !!(await attempt(`${name} receives ${nameOf(command)}`, (service) =>
            service.handle(command),
          ));
        }),

      /** Sends a command once. Whenever this instance has read the log, `overtake` runs before it continues. */
      async tryToSendOvertaken(command: Command, overtake: () => Promise<void>) {
        afterRead = overtake;
        await instance.tryToSend(command);
        afterRead = undefined;
      },

      /** Runs `work` until this instance has made that many calls, or to its end if it makes fewer. */
      async pauseAfter(calls: number, work: () => Promise<void>) {
        let resume!: () => void;
        const end = new Promise<void>((resolve) => (resume = resolve));
        const paused = new Promise<boolean>(
          (resolve) => (pause = { callsLeft: calls, begin: () => resolve(true), end }),
        );
        callCount = 0;
        const done = work();
        const isPaused = await Promise.race([paused, done.then(() => false)]);
        if (isPaused) recordFault(`${name} PAUSES`);
        return {
          isPaused,
          callCount,
          async finish() {
            if (isPaused) recordFault(`${name} RESUMES`);
            pause = undefined;
            isResuming = true;
            resume();
            await done;
            isResuming = false;
          },
        };
      },
    };
    return instance;
  }

  const [a, b] = [createInstance('A'), createInstance('B')];

  /** @param afterCall runs before the query gets the response to each of its calls */
  async function runQuery(account: string, afterCall?: () => Promise<void>) {
    const server = createProcess((connect) => {
      const store = connectToStore(rows, queryAgain);
      const pausable =
        <Args extends unknown[]>(method: (...args: Args) => unknown) =>
        async (...args: Args) => {
          const value = await method(...args);
          if (!store.isInTransaction) await afterCall?.();
          return value;
        };
      return connect('store', {
        get: pausable(store.get),
        put: pausable(store.put),
        transaction: pausable(store.transaction),
      }) as Store;
    });
    const published = [...checker.published];
    let shown: unknown;
    await server.run(
      `${account} queries the balance`,
      async (store) => (shown = await WalletService.balanceOf(store, account)),
    );
    log.showOnFailure(() => checker.checkQuery(account, shown, published));
  }

  const wallet = {
    a,
    b,
    failAppend: log.failAppend,
    /** Queries each account that has had a command, or these. */
    async query(accounts = [...new Set([...checker.sent].map(({ account }) => account))]): Promise<void> {
      for (const account of accounts) {
        if (queried.has(account)) continue;
        queried.add(account);
        await runQuery(account);
      }
    },
    /** Queries Ana's balance, and runs `meanwhile` after that many calls. Says whether the query made as many. */
    async queryWithPause(calls: number, meanwhile: () => Promise<void>) {
      await runQuery('Ana', async () => {
        if (--calls !== 0) return;
        recordFault('The query PAUSES');
        await meanwhile();
        recordFault('The query RESUMES');
      });
      return calls <= 0;
    },
    loseStore() {
      recordFault('All instances STOP, and the store loses its data');
      rows.clear();
      queryAgain();
      checker.published.clear();
    },
    /** All commands so far, except for the first deposit. */
    commands: () => [...checker.sent].slice(1),
  };
  return wallet;
}

type Wallet = ReturnType<typeof createWallet>;

/** Both instances are running, and Ana has €100. */
async function startWallet(): Promise<Wallet> {
  const wallet = createWallet();
  await wallet.a.start();
  await wallet.b.start();
  await wallet.a.send(deposit('k3', 100));
  clearHistory();
  recordStep('Instances A and B are running, and A has accepted Ana’s deposit of €100');
  return wallet;
}

type Action = (wallet: Wallet) => Promise<void>;

const updateAndQuery =
  (on: 'a' | 'b'): Action =>
  async (wallet) => {
    await wallet[on].update();
    await wallet.query();
  };

const restartWithEmptyStore: Action = ({ a, loseStore }) => {
  loseStore();
  return a.start();
};

/**
 * Runs a scenario, and then exposes damage that no client has seen so far: in an instance's memory, in the store or in
 * the log. That takes many steps, so after a failure, it looks for one or two actions that fail too.
 *
 * @param scenario can run several times, each on a new wallet. It returns false if there's nothing to audit.
 * @returns whether there was something to audit
 */
async function runAndAudit(scenario: (wallet: Wallet) => Promise<boolean | void>): Promise<boolean> {
  const wallet = await startWallet();
  if ((await scenario(wallet)) === false) return false;
  const send = (on: 'a' | 'b', ...more: Command[]) =>
    [...wallet.commands(), ...more].map(
      (command): Action =>
        (each) =>
          each[on].send(command),
    );
  const whileRunning = [
    updateAndQuery('b'),
    ...send('a', deposit('x1', 1)),
    ...send('b', deposit('x2', 2)),
    updateAndQuery('a'),
  ];
  const afterRestart = [...send('a'), updateAndQuery('a')];
  const all = [...whileRunning, restartWithEmptyStore, ...afterRestart];
  try {
    for (const action of all) await action(wallet);
    return true;
  } catch (error) {
    if (!(error instanceof Error) || error.name !== 'AssertionError') throw error;
    for (const actions of [
      ...whileRunning.map((action) => [action]),
      ...afterRestart.map((action) => [restartWithEmptyStore, action]),
      all,
    ]) {
      const another = await startWallet();
      await scenario(another);
      for (const action of actions) await action(another);
    }
    // Only a nondeterministic solution gets here, and the history is that of a run that passed.
    clearHistory();
    throw error;
  }
}

/** A pauses after each of its calls in turn, and so does B. Then A finishes, and then B. */
async function forEachInterleaving(onA: Action, onB: Action) {
  for (let callsOfA = 1; ; callsOfA++) {
    let allCallsOfB = 0;
    async function interleave(wallet: Wallet, callsOfB = Infinity) {
      const first = await wallet.a.pauseAfter(callsOfA, () => onA(wallet));
      if (!first.isPaused) return false;
      const second = await wallet.b.pauseAfter(callsOfB, () => onB(wallet));
      if (callsOfB === Infinity) allCallsOfB = second.callCount;
      await first.finish();
      await wallet.query();
      await second.finish();
      await wallet.query();
      return true;
    }
    // The first run has no pause in B, which makes the simplest history, and counts B's calls.
    if (!(await runAndAudit(interleave))) return;
    // An audit after every pair of pauses would be too slow for a design that makes many calls.
    for (let callsOfB = 1; callsOfB <= allCallsOfB; callsOfB++) {
      const wallet = await startWallet();
      if (await interleave(wallet, callsOfB)) await updateAndQuery('b')(wallet);
    }
  }
}

const sendConcurrently = (onA: Command, onB: Command[]) =>
  forEachInterleaving(
    ({ a }) => a.send(onA),
    ({ b }) => b.send(...onB),
  );

const cash = withdraw('k7', 80);
const groceries = withdraw('k5', 70);
const rent = withdraw('k9', 150);
const salary = deposit('k2', 900);
const gift = deposit('k4', 25, 'Ben');
const taxi = withdraw('k8', 15, 'Ben');

/** What can reach B before an interrupted command is retried. It changes the result of a second execution. */
const interruptions: [command: Command, meanwhile: Command[]][] = [
  [cash, []],
  [salary, []],
  [cash, [groceries]],
  [rent, [salary]],
];

it(
  'executes deposits and withdrawals',
  {
    meta: {
      requirement: 1,
      hint: [
        'What is the state, and how does each command change it? See the lesson “Deterministic state machines”.',
        'Keep a balance for each account. A withdrawal can take all of it, and a rejected one changes nothing.',
      ],
    },
  },
  async () => {
    const { a } = createWallet();
    await a.start();
    await a.send(deposit('k3', 100), cash, withdraw('k1', 21), withdraw('k6', 20));
    await a.send(gift, withdraw('k8', 5), salary, withdraw('k5', 30, 'Ben'));
    clearHistory();
    recordStep(
      'A second wallet gets its own log and store. It must share no `static` field or top-level variable with the first',
    );
    const second = createWallet().a;
    await second.start();
    await second.send(deposit('k3', 40));
  },
);

it(
  'gives a retry the original result',
  {
    meta: {
      requirement: 2,
      hint: [
        'What do you need to remember about a command to answer its retry? See the lesson “Idempotent commands”.',
        'Keep the whole result of every command under its `id`, even a rejection.',
      ],
    },
  },
  async () => {
    const { a } = await startWallet();
    await a.send(cash, cash, rent, salary, rent, cash, salary, withdraw('k1', 80));
    await (await startWallet()).a.send(taxi, gift, taxi);
  },
);

it(
  'answers queries from the store',
  {
    meta: {
      requirement: 3,
      hint: [
        'A query can see only the store, and no `static` field. What has to be in it? See the lesson “CQRS and read models”.',
        'After `updateReadModel`, the store must include each accepted command once, however often it was sent, and however often the update runs. An unknown account has 0.',
      ],
    },
  },
  async () => {
    for (const commands of [[cash, gift], [], [rent], [salary, salary], [withdraw('k1', 100)]]) {
      const { a, query } = await startWallet();
      await query(['Ana', 'Ben']);
      await a.update();
      await a.send(...commands);
      await query(['Ana']);
      await a.update();
      await query();
    }
  },
);

it(
  'survives a restart, even with an empty store',
  {
    meta: {
      requirement: 4,
      hint: [
        'Does a restarted instance catch up with the log before it responds, and before it updates the read model? Only the log is sure to survive, so it must be enough to rebuild every balance and result. See the lessons “Event sourcing” and “Command sourcing”.',
        'Log every command or its outcome, with the `id`, even for a rejection. Replay the log before `handle` or `updateReadModel` relies on the state. A replay must restore the results too, and must not add to what the store already includes.',
      ],
    },
  },
  async () => {
    // The short scenarios come first, because their histories are easier to read.
    for (const isStoreLost of [false, true])
      for (const commands of [[cash], [rent, salary], [taxi, gift]]) {
        const { a, loseStore } = await startWallet();
        await a.send(...commands);
        if (isStoreLost) loseStore();
        await a.start();
        await a.send(...commands, groceries);
      }
    for (const isStoreLost of [false, true]) {
      const { a, query, loseStore } = await startWallet();
      await a.send(cash, cash, rent);
      await a.update();
      await a.send(salary);
      if (isStoreLost) loseStore();
      await a.start();
      await query();
      await a.send(groceries, rent, cash, gift);
      await a.update();
      await query();
      if (isStoreLost) loseStore();
      await a.start();
      await a.update();
      await query();
    }
  },
);

it(
  'lets two instances take turns',
  {
    meta: {
      requirement: 1,
      hint: [
        'How does one instance learn what the other has done since it started? See the example “Two claims to one username” in the lesson “Putting it together”.',
        'Apply all entries in the log’s order, including the other instance’s, before you respond and before you update the read model.',
      ],
    },
  },
  async () => {
    const { a, b, query } = await startWallet();
    await b.send(cash);
    await a.send(groceries, cash, rent);
    await b.send(salary, rent);
    await a.send(withdraw('k1', 600));
    await b.update();
    await query();
    await b.send(gift);
    await a.update();
    await query();
    await a.send(deposit('k6', 7));
    await b.update();
    await query();
  },
);

it(
  'executes commands in the order of the log, even after a crash',
  {
    meta: {
      requirement: 4,
      hint: [
        'Compare the log’s order with the order in which the commands first took effect. Which one does a replay follow? See the example “Two claims to one username” in the lesson “Putting it together”.',
        'An entry counts once it’s in the log, even if the instance that appended it crashes. Apply all earlier entries before you respond, and let nothing take effect that isn’t in the log.',
      ],
    },
  },
  () =>
    forEachFault('crash', async (crash) => {
      const wallet = await startWallet();
      await wallet.a.tryToSend(cash, crash);
      await wallet.b.send(groceries);
      await restartWithEmptyStore(wallet);
      await wallet.a.send(groceries);
    }),
);

it(
  'survives a crash at any point of a command',
  {
    meta: {
      requirement: 4,
      hint: [
        'Find CRASH in the list. Which writes had happened, and which hadn’t? See the dual write in the lesson “Event notification”.',
        'Make one append the only step that decides a command. Everything else must follow from the log, even if the instance that appended never continues.',
      ],
    },
  },
  async () => {
    for (const [command, meanwhile] of interruptions)
      for (const retryOn of ['a', 'b'] as const)
        await forEachFault('crash', async (crash) => {
          await runAndAudit(async (wallet) => {
            await wallet.a.tryToSend(command, crash);
            await wallet.query();
            await wallet.b.send(...meanwhile);
            if (retryOn === 'a') await wallet.a.start();
            await wallet[retryOn].send(command);
            await wallet[retryOn].update();
            await wallet.query();
            if (retryOn === 'b') await wallet.a.start();
          });
        });
  },
);

it(
  'handles commands on two instances concurrently',
  {
    meta: {
      requirement: 1,
      hint: [
        'Find PAUSES in the list. Is what that instance had read still true when it resumes? See the example “Two claims to one username” in the lesson “Putting it together”.',
        'A check before `append` can be out of date when the entry is committed.',
        'Either append the command first, and decide when you apply it in log order. Or decide first, use `appendAt`, and start over if that returns false.',
        'If only a query is wrong, look at your writes to the store: the instance that resumes must not repeat or overwrite the other’s.',
      ],
    },
  },
  async () => {
    await sendConcurrently(cash, [groceries]);
    await sendConcurrently(salary, [cash]);
    await sendConcurrently(gift, [cash]);
  },
);

it(
  'executes a command once if two instances receive it concurrently',
  {
    meta: {
      requirement: 2,
      hint: [
        'Find PAUSES in the list. Is the command still new when that instance resumes? See the lesson “Idempotent commands”.',
        'A check of the `id` before `append` can be out of date when the entry is committed, so the log can have a command twice.',
        'Either skip a known `id` when you apply an entry. Or check first, use `appendAt`, and start over if that returns false.',
      ],
    },
  },
  async () => {
    await sendConcurrently(cash, [cash]);
    await sendConcurrently(salary, [salary]);
    await sendConcurrently(rent, [salary, rent]);
  },
);

it(
  'survives an append whose outcome is unknown',
  {
    meta: {
      requirement: 4,
      hint: [
        'Find the leader’s crash in the list. What does the instance know about its entry, and what does it assume? See the lessons “Quorums and commit” and “Idempotent commands”.',
        'Let the error propagate, and change your state only for entries that you know are committed.',
        'Only the log can tell what became of the entry. The retry has to get its result from there, whether it finds that entry or appends another.',
      ],
    },
  },
  async () => {
    for (const [command, meanwhile] of interruptions)
      for (const commit of ['now', 'never', 'later'] as const)
        for (const retryOn of ['a', 'b'] as const)
          for (let nth = 1; ; nth++) {
            const wasReached = await runAndAudit(async (wallet) => {
              const hasFailed = wallet.failAppend(nth, commit);
              await wallet.a.tryToSend(command);
              if (!hasFailed()) return false;
              await wallet.query();
              await wallet.b.send(...meanwhile);
              await wallet[retryOn].send(command);
              return true;
            });
            if (!wasReached) break;
          }
  },
);

/** At least as many attempts as a solution is likely to make before it gives up. */
const manyAttempts = 10;

it(
  'makes up no result when attempt after attempt fails',
  {
    meta: {
      requirement: 1,
      hint: [
        'What does your code do when it runs out of attempts? Does the log agree with that response?',
        'A busy or unavailable log is no reason to reject a command, or to skip a check. Keep trying, or throw so that the client retries.',
      ],
    },
  },
  async () => {
    await runAndAudit(async (busy) => {
      const deposits = Array.from({ length: manyAttempts }, (_, index) =>
        deposit(`d${index + 1}`, index + 1),
      );
      // A starts out behind, in case it appends before it reads.
      await busy.b.send(gift);
      await busy.a.tryToSendOvertaken(cash, () => busy.b.send(...deposits.splice(0, 1)));
      await busy.b.send(cash);
    });

    await runAndAudit(async (unavailable) => {
      const endOutage = unavailable.failAppend(1, 'never', manyAttempts);
      await unavailable.a.tryToSend(cash);
      endOutage();
      await unavailable.b.send(groceries, cash);
    });
  },
);

it(
  'survives a crash at any point of a start or an update',
  {
    meta: {
      requirement: 4,
      hint: [
        'Find CRASH in the list. Does the store say correctly how much of the log it includes? See the lesson “CQRS and read models”.',
        'Save the balances and their checkpoint in one transaction, and never take the read model back to an earlier state.',
      ],
    },
  },
  async () => {
    for (const isStoreLost of [false, true])
      await forEachFault('crash', async (crash) => {
        await runAndAudit(async ({ a, b, query, loseStore }) => {
          await a.send(cash);
          await a.update();
          await a.send(salary, gift);
          if (isStoreLost) loseStore();
          if (await a.tryToStart(crash)) await a.tryToUpdate(crash);
          if (isStoreLost) await b.start();
          await query();
          await a.start();
          await a.update();
          await query();
        });
      });
  },
);

it(
  'updates the read model on two instances concurrently',
  {
    meta: {
      requirement: 3,
      hint: [
        'Find PAUSES in the list. What does the store include by the time that instance writes to it? See the checkpoint in the lesson “CQRS and read models”.',
        'Read the checkpoint in the same transaction that writes the balances, and write only what is newer.',
      ],
    },
  },
  async () => {
    const sendAndUpdate = async (instance: Wallet['a'], command: Command) => {
      await instance.send(command);
      await instance.update();
    };
    for (const command of [salary, gift])
      await forEachInterleaving(
        ({ a }) => sendAndUpdate(a, command),
        ({ b }) => sendAndUpdate(b, cash),
      );
    await forEachInterleaving(
      ({ a }) => a.start(),
      ({ b }) => sendAndUpdate(b, cash),
    );
    await forEachInterleaving(
      async (wallet) => {
        await restartWithEmptyStore(wallet);
        await wallet.a.update();
      },
      async ({ b }) => {
        await b.start();
        await sendAndUpdate(b, cash);
      },
    );
  },
);

it(
  'answers a query while the read model is updated',
  {
    meta: {
      requirement: 3,
      hint: [
        'Find PAUSES in the list. Is what the query had read still true when it resumes?',
        'A query shouldn’t write to the store. If it needs several rows, read them in one transaction.',
      ],
    },
  },
  async () => {
    for (const wasUpdated of [false, true])
      for (let calls = 1, wasPaused = true; wasPaused; calls++) {
        const { b, query, queryWithPause } = await startWallet();
        if (wasUpdated) await b.update();
        wasPaused = await queryWithPause(calls, async () => {
          await b.send(salary, rent);
          await b.update();
        });
        await query();
      }
  },
);

it(
  'recognizes a retry after a long history',
  {
    meta: {
      requirement: 2,
      hint: [
        'How late can a retry arrive? See the lesson “Idempotent commands”.',
        'Keep every result, and process the whole log, however long it is.',
      ],
    },
  },
  async () => {
    await runAndAudit(async ({ a, b, query }) => {
      await a.send(cash, rent, salary);
      for (let count = 0; count < manyCalls; count++)
        await a.sendUnchecked((count % 2 === 0 ? deposit : withdraw)(String(count), 3));
      clearHistory();
      recordStep('Ana deposits €100, withdraws €80, fails to withdraw €150, and deposits €900');
      recordStep(`A handles ${manyCalls} more commands, which leave her balance at €920`);
      await a.send(cash, rent, groceries);
      await b.start();
      await b.update();
      await query();
    });
  },
);

it(
  'handles any short sequence of commands, retries, updates and restarts',
  {
    meta: {
      hint: 'Execute the log’s entries by hand, from empty accounts. At which step does an instance or the store first disagree with you?',
    },
  },
  async () => {
    // Each check names its own requirement.
    isAboutResults = true;
    const choices = (
      ['deposit', 'withdraw', 'gift', 'retry', 'update', 'restart', 'lose store'] as const
    ).flatMap((action) => (['a', 'b'] as const).map((on) => ({ action, on })));
    // Out of order, and some begin with another.
    const ids = ['k11', 'k1', 'k9', 'k10', 'k2'];
    for (const steps of shortSequences(choices, { maxLength: ids.length, maxPerLength: 20 })) {
      const wallet = createWallet();
      const startAll = async () => {
        for (const instance of [wallet.a, wallet.b]) await instance.start();
      };
      await startAll();
      const sent: Command[] = [];
      for (const { action, on } of steps) {
        if (action === 'retry') await wallet[on].send(...sent);
        else if (action === 'update') await updateAndQuery(on)(wallet);
        else if (action === 'restart') await wallet[on].start();
        else if (action === 'lose store') {
          wallet.loseStore();
          await startAll();
        } else {
          const id = ids[sent.length]!;
          sent.push(action === 'gift' ? deposit(id, 2, 'Anabel') : { deposit, withdraw }[action](id, 1));
          await wallet[on].send(sent.at(-1)!);
        }
      }
      await wallet.b.update();
      await wallet.query(['Ana', 'Anabel']);
    }
  },
);
