/**
 * Ana, whose account is in Berlin, sends €30 to Ben in Paris. Each shard commits
 * only its own step, and between the two, the money is in neither account.
 * Write the coordinator, which must never lose or create money.
 *
 * ```text
 * both have €100, transfer of €30, Ana is debited, a crash, recover()
 *   → Ana has €70, and Ben has €130
 * ```
 *
 * - Move the money only if the sender has it. Otherwise, the debit is rejected.
 * - Refund the sender if the recipient's account is closed. A credit to a closed
 *   account is rejected, but a credit to the sender never is.
 * - Finish the transfer despite timeouts. Every shard responds eventually, and
 *   you don't need a delay between calls.
 * - Survive a crash after any call. After `recover`, each transfer is complete
 *   or undone. Once `transfer` or `recover` has returned, no later restart
 *   sends those steps again.
 */

export interface Transfer {
  id: string; // unique
  from: string;
  to: string;
  euros: number;
  phase?: string; // yours to use, if you need it
}

/** After a timeout, the step may or may not have been executed. */
export type Outcome = 'done' | 'rejected' | 'timeout';

/**
 * Sends a step to the account's shard, which has many accounts. For a step ID
 * that it has seen, a shard does nothing and returns the recorded outcome.
 */
export interface Shards {
  debit(stepId: string, account: string, euros: number): Promise<Outcome>;
  credit(stepId: string, account: string, euros: number): Promise<Outcome>;
}

/** The coordinator's disk. Its fields don't survive a crash, but this does. */
export interface Store {
  save(transfer: Transfer): Promise<void>; // replaces one with the same ID
  delete(transferId: string): Promise<void>;
  readAll(): Promise<Transfer[]>;
}

export class Coordinator {
  private shards: Shards;
  private store: Store;

  constructor(shards: Shards, store: Store) {
    this.shards = shards;
    this.store = store;
  }

  /** Returns when the transfer has finished. Several can run concurrently. */
  async transfer(transfer: Transfer): Promise<void> {
    // BEGIN SOLUTION: run the transfer to its end
    // Every step follows from this record, so saving it persists them all.
    await this.store.save(transfer);
    await this.run(transfer);
    // END SOLUTION
  }

  /** Runs after each restart, before any new transfer. */
  async recover(): Promise<void> {
    // BEGIN SOLUTION: finish the transfers that a crash interrupted
    // Starting over is safe: a repeated step returns its recorded outcome.
    for (const transfer of await this.store.readAll()) await this.run(transfer);
    // END SOLUTION
  }
  // BEGIN SOLUTION: add the methods that you need
  // GIVEN

  private async run({ id, from, to, euros }: Transfer): Promise<void> {
    const debit = () => this.shards.debit(`${id}/debit`, from, euros);
    const credit = () => this.shards.credit(`${id}/credit`, to, euros);
    const refund = () => this.shards.credit(`${id}/refund`, from, euros);
    if ((await this.retry(debit)) === 'done') {
      if ((await this.retry(credit)) === 'rejected') await this.retry(refund);
    }
    await this.store.delete(id);
  }

  /** A timeout says nothing about the step, so only a response ends this. */
  private async retry(step: () => Promise<Outcome>): Promise<Outcome> {
    let outcome = await step();
    while (outcome === 'timeout') outcome = await step();
    return outcome;
  }
  // END SOLUTION
}
