/**
 * Ana changes her address to Bonn, reloads the page, and sees Berlin, because
 * the read model lags. Her write returned its position, and her browser now
 * sends that with the query. Write `getAddress`.
 *
 * ```text
 * getAddress('Ana', 12) at checkpoint 10, which reaches 12 after 300 ms
 *   → { status: 'ok', address: 'Bonn' }, after 300 ms
 * ```
 *
 * - Never return an address from before `minPosition`. The projection keeps
 *   running between your calls.
 * - Respond as soon as the read model has reached that position. Wait with
 *   `waitForChange`, and not by polling in a tight loop.
 * - Give up `maxWaitMs` after the query arrived, with `{ status: 'not-yet' }`.
 *   Many queries can wait at the same time, each with its own deadline.
 */
// Lesson: docs/05-events/08-cqrs/index.mdx
import { unfinished } from '#course/unfinished';

export interface ReadModel {
  /** The position of the last event that the rows reflect. It only grows. */
  readCheckpoint(): Promise<number>;
  readAddress(user: string): Promise<string>;
  /** Returns once the checkpoint isn't `checkpoint`, or after the timeout. */
  waitForChange(checkpoint: number, timeoutMs: number): Promise<void>;
}

export interface Clock {
  now(): number; // in milliseconds
}

export type QueryResult =
  | { status: 'ok'; address: string }
  | { status: 'not-yet' };

export const maxWaitMs = 2000;

export class UserDirectory {
  private readModel: ReadModel;
  private clock: Clock;

  constructor(readModel: ReadModel, clock: Clock) {
    this.readModel = readModel;
    this.clock = clock;
  }

  async getAddress(user: string, minPosition: number): Promise<QueryResult> {
    unfinished('wait for the position, but not past the deadline');
  }
}
