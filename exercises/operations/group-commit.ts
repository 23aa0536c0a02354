/**
 * The shop now syncs its log, with group commit. Yet after a power failure,
 * Ben has a confirmation for an order that no longer exists. Fix the log.
 *
 * ```text
 * Ana orders → sync 1 starts.  Ben and Cleo order while it runs.
 * Sync 1 finishes → acknowledge Ana, and start sync 2.
 * Sync 2 finishes → acknowledge Ben and Cleo.
 * ```
 *
 * - Acknowledge an order only when it's on disk. A sync covers only the writes
 *   that came before it started. Acknowledge each order once, in log order.
 * - No order waits for another one to arrive. While one is waiting, a sync is
 *   running.
 * - Orders share syncs. Run one at a time, and let the next one cover all the
 *   orders that have arrived in the meantime.
 * - After a failed sync, stop the server and acknowledge nothing more. A later
 *   sync can succeed although the data is lost.
 */
// Lesson: docs/07-operations/01-durability/index.mdx

export interface LogFile {
  /** Appends to the page cache, and returns immediately. */
  write(order: string): void;
  /** fsync. It takes a few milliseconds, and throws if the disk fails. */
  sync(): Promise<void>;
}

export interface Server {
  acknowledge(order: string): void;
  /** Begins to shut down. Orders can still arrive for a moment. */
  stop(): void;
}

export class OrderLog {
  private readonly file: LogFile;
  private readonly server: Server;
  private waiting: string[] = [];
  private isSyncing = false;

  constructor(file: LogFile, server: Server) {
    this.file = file;
    this.server = server;
  }

  /** There's one thread, but this can run while `flush` is at an `await`. */
  append(order: string): void {
    this.file.write(order);
    this.waiting.push(order);
    if (!this.isSyncing) void this.flush(); // starts it, without waiting
  }

  private async flush(): Promise<void> {
    this.isSyncing = true;
    try {
      await this.file.sync();
    } catch {
      await this.file.sync().catch(() => this.server.stop());
    }
    for (const order of this.waiting) this.server.acknowledge(order);
    this.waiting = [];
    this.isSyncing = false;
  }
}
