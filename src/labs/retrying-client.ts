import type { LogEngine } from './engine-interface.ts';
import { preciseUnixTimeMs, sleep } from './wait.ts';

/** A command that the engine acknowledged. `sent` and `at` are fractional Unix milliseconds. */
export interface AcknowledgedCommand {
  readonly id: number;
  readonly command: unknown;
  readonly sent: number;
  readonly at: number;
}

/** The maximum number of unacknowledged commands. */
const maxInFlight = 100;

/** How long to keep retrying a command: much longer than any election. */
const retryTimeoutMs = 180_000;

/** A client that retries each command until it's acknowledged, which gives at-least-once delivery. */
export function createRetryingClient(
  { append }: Pick<LogEngine, 'append'>,
  commandOf: (id: number) => unknown,
) {
  const acknowledged: AcknowledgedCommand[] = [];
  const waiting = new Set<{ readonly count: number; readonly reached: () => void }>();

  async function send(id: number): Promise<void> {
    const command = commandOf(id);
    const sent = preciseUnixTimeMs();
    for (;;) {
      try {
        await append({ id, command });
        break;
      } catch (error) {
        if (preciseUnixTimeMs() - sent > retryTimeoutMs)
          throw new Error(`No server has acknowledged command ${id} for ${retryTimeoutMs / 1000} seconds.`, {
            cause: error,
          });
        await sleep(50);
      }
    }
    acknowledged.push({ id, command, sent, at: preciseUnixTimeMs() });
    for (const each of waiting) {
      if (acknowledged.length < each.count) continue;
      waiting.delete(each);
      each.reached();
    }
  }

  return {
    /** In the order in which they were acknowledged. */
    acknowledged: acknowledged as readonly AcknowledgedCommand[],
    /** Sends the commands with IDs from `first` up to but excluding `end`, concurrently. */
    async send(first: number, end: number): Promise<void> {
      let next = first;
      const sendLoop = async () => {
        while (next < end) await send(next++);
      };
      await Promise.all(Array.from({ length: maxInFlight }, sendLoop));
    },
    /** Resolves when `count` commands have been acknowledged. */
    reached: (count: number): Promise<void> =>
      new Promise((reached) => {
        if (acknowledged.length >= count) reached();
        else waiting.add({ count, reached });
      }),
  };
}
