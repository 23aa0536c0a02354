import { setTimeout as pause } from 'node:timers/promises';
import { firstWords } from './http-proxy.ts';
import type { ServiceUnderTest } from './service-process.ts';
import type { ServiceConfig } from './config.ts';

/** An account at the service. */
export interface Account {
  readonly id: string;
  /** By how many cents its balance has changed since it was opened, or since `begin`. */
  change(): Promise<number>;
  begin(): Promise<void>;
}

const patience = 5_000;
const opened = new Set<string>();

/** @throws Error if the account is not new, or cannot be read */
export async function openAccount(
  service: ServiceConfig,
  running: ServiceUnderTest,
  name: string,
): Promise<Account> {
  const id = service.open ? await service.open(running.url, name) : name;
  if (!['string', 'number'].includes(typeof id) || id === '')
    throw new Error(
      `“open” in your file returned ${describeValue(id)}. It must return the id of the new account, as a text or a number.`,
    );
  if (opened.has(id))
    throw new Error(`“open” in your file returned ${id} again. It must open a new account each time.`);
  opened.add(id);
  const { starts } = running;
  const first = await read();
  if (first !== 0 && !service.open)
    throw new Error(
      `The new account ${id} has ${money(first)} instead of 0, so this may not be test data. Write “open” in your file: it must open a new account each time.`,
    );
  let before = first;
  return {
    id,
    change: async () => (await read(before)) - before,
    async begin() {
      before = await read();
    },
  };

  /**
   * A service that has died is started again, so its client waits.
   *
   * @param forgotten what an account has that the service knew before it was killed
   */
  async function read(forgotten?: number): Promise<number> {
    for (const end = performance.now() + patience; ; await pause(50)) {
      await running.up();
      try {
        const cents = await service.balance(running.url, id);
        if (typeof cents === 'number' && Number.isFinite(cents)) return cents;
        throw new Error(`it returned ${describeValue(cents)} instead of a number`);
      } catch (error) {
        const { method, path, answer } = running.front.seen.at(-1) ?? {};
        const isGone = answer?.status === 404 && running.starts > starts;
        if (isGone && forgotten !== undefined && performance.now() > end - 4_000) return forgotten;
        if (performance.now() < end) continue;
        const said = answer
          ? ` The service answered ${method} ${path} with ${firstWords(answer)}.`
          : ' It got no answer from the address that it gets as “url”.';
        const hint = service.open
          ? ''
          : ' If an account must be opened before it is read, write “open” in your file.';
        throw new Error(
          `“balance” in your file fails for the account ${id}: ${(error as Error).message}.${said}${hint}\n${running.clues()}`,
          { cause: error },
        );
      }
    }
  }
}

function describeValue(value: unknown): string {
  if (value === undefined) return 'nothing';
  if (value instanceof Response) return 'the response of “fetch”';
  if (typeof value === 'string') return `the text “${value}”`;
  return typeof value === 'object' && value !== null ? `the object ${JSON.stringify(value)}` : String(value);
}

export const money = (cents: number): string => (Math.abs(cents) === 1 ? `${cents} cent` : `${cents} cents`);
