/**
 * Ana has €100 and withdraws €80. The log's leader crashes, and her phone
 * retries on another instance. Design a wallet that takes the €80 only once.
 *
 * ```text
 * instance A: withdraw €80, id 'k7' → no response
 * instance B: withdraw €80, id 'k7' → { outcome: 'accepted', balance: 20 }
 * updateReadModel(), then balanceOf(store, 'Ana') → 20
 * ```
 *
 * - Reject overdrafts, and nothing else. Accounts start at 0. Results must be
 *   as if one server had executed all commands, one at a time.
 * - Execute each command once. A retry gets the original result, even a
 *   rejection, however late it is and whichever instance receives it.
 * - Queries catch up. They can show an earlier balance. But once a call to
 *   `updateReadModel` returns, they include all commands answered before it.
 * - Keep these guarantees through failures. An instance can crash or pause
 *   after any call. When all instances restart, the store can be empty.
 */

export interface Command {
  id: string; // the idempotency key: unique, and the same in every retry
  type: 'deposit' | 'withdraw';
  account: string;
  euros: number; // a whole number above 0
}

export interface Result {
  outcome: 'accepted' | 'rejected';
  balance: number; // the account's, right after the command
}

export interface Entry {
  // Add the fields that you want in the log.
  // BEGIN SOLUTION: describe an entry
  // GIVEN
  command: Command;
  // END SOLUTION
}

/**
 * Replicated, so it never loses a committed entry. If its leader crashes, an
 * append throws, and the entry is committed already, later or never. No other
 * call to the log or the store throws. If you retry, do so without a delay.
 */
export interface Log {
  /** Commits the entry, and returns its position: 1, 2, 3 and so on. */
  append(entry: Entry): Promise<number>;
  /** Commits the entry only if it gets this position. Says whether it did. */
  appendAt(position: number, entry: Entry): Promise<boolean>;
  /** Returns all committed entries after this position, in order. */
  readAfter(position: number): Promise<{ position: number; entry: Entry }[]>;
}

/** Keeps a copy of `any` value, even a map, but no members named with `#`. */
export interface Store {
  get(key: string): Promise<any>; // `undefined` for a missing key
  put(key: string, value: any): Promise<void>;
  /** Runs `work` with nothing in between, and saves all of its puts or none. */
  transaction<T>(work: (tx: Transaction) => T): Promise<T>;
}

export interface Transaction {
  get(key: string): any;
  put(key: string, value: any): void;
}

/**
 * Instances run concurrently, and share only the log and the store. Do no work
 * in the background: a method must `await` every call before it returns.
 */
export class WalletService {
  private log: Log;
  private store: Store;
  // Add the fields and methods that you need.
  // BEGIN SOLUTION: add the fields that you need
  // GIVEN
  // A deterministic state machine, and the last position that it has applied.
  private balances = new Map<string, number>();
  private results = new Map<string, Result>();
  private position = 0;
  // END SOLUTION

  constructor(log: Log, store: Store) {
    this.log = log;
    this.store = store;
  }

  /** Runs at every start. After that, an instance gets one call at a time. */
  async recover(): Promise<void> {
    // Restore your state here, if your design needs that.
    // BEGIN SOLUTION: restore the state
    // GIVEN
    await this.catchUp();
    // END SOLUTION
  }

  /** If this throws, the client gets no response, and retries. */
  async handle(command: Command): Promise<Result> {
    // BEGIN SOLUTION: execute the command, and return its result
    // Append first: the result depends on everything that the log puts before it.
    await this.log.append({ command });
    await this.catchUp();
    return this.results.get(command.id)!;
    // END SOLUTION
  }

  /** Called from time to time, on any instance. */
  async updateReadModel(): Promise<void> {
    // BEGIN SOLUTION: bring the store up to date
    await this.catchUp();
    await this.store.transaction((tx) => {
      // Another instance can have saved newer balances in the meantime.
      if (this.position <= (tx.get('checkpoint') ?? 0)) return;
      for (const [account, balance] of this.balances)
        tx.put('balance:' + account, balance);
      tx.put('checkpoint', this.position);
    });
    // END SOLUTION
  }

  /** Runs on another server, which has access only to the store. */
  static async balanceOf(store: Store, account: string): Promise<number> {
    // BEGIN SOLUTION: return the balance of the account
    return (await store.get('balance:' + account)) ?? 0;
    // END SOLUTION
  }
  // BEGIN SOLUTION: add the methods that you need
  // GIVEN

  private async catchUp(): Promise<void> {
    for (const { position, entry } of await this.log.readAfter(this.position)) {
      // Assumes one call at a time, or a slow read could move `position` back.
      this.apply(entry.command);
      this.position = position;
    }
  }

  private apply({ id, type, account, euros }: Command): void {
    // A retry is in the log again. Every instance skips it, in every replay.
    if (this.results.has(id)) return;
    // Assumes that commands were validated before the append: a negative
    // withdrawal adds money, and a reused ID gets the first command's result.
    const before = this.balances.get(account) ?? 0;
    const after = type === 'deposit' ? before + euros : before - euros;
    if (after < 0) {
      this.results.set(id, { outcome: 'rejected', balance: before });
      return;
    }
    this.balances.set(account, after);
    this.results.set(id, { outcome: 'accepted', balance: after });
  }
  // END SOLUTION
}
