/** Test accounts, created and read through the functions in the config file. */
import { setTimeout as sleep } from 'node:timers/promises';
import { awaitHook, type ServiceConfig } from './config.ts';
import { summarizeResponse } from './http-proxy.ts';
import type { ServiceUnderTest } from './service-process.ts';

export interface TestAccount {
  readonly id: string;
  /** The change of the balance in cents, since the account was opened or since `resetBaseline`. */
  change(): Promise<number>;
  resetBaseline(): Promise<void>;
}

const readTimeoutMs = 5_000;
const usedIds = new Set<string>();

/** @throws Error if the account isn't new, or its balance can't be read */
export async function openAccount(
  config: ServiceConfig,
  service: ServiceUnderTest,
  name: string,
): Promise<TestAccount> {
  const id = config.open ? await awaitHook('open', config.open(service.url, name)) : name;
  if (!['string', 'number'].includes(typeof id) || id === '')
    throw new Error(
      `“open” in your config returned ${describeValue(id)}. It must return the ID of the new account, as a string or a number.`,
    );
  if (usedIds.has(id))
    throw new Error(`“open” in your config returned ${id} again. It must create a new account each time.`);
  usedIds.add(id);
  const { starts } = service;
  let baseline = await read();
  if (baseline !== 0 && !config.open)
    throw new Error(
      `The new account ${id} has ${formatCents(baseline)} instead of 0, so this might not be test data. Add an “open” function to your config that creates a new account each time.`,
    );
  return {
    id,
    change: async () => (await read(baseline)) - baseline,
    async resetBaseline() {
      baseline = await read();
    },
  };

  /**
   * Retries, because the service can be restarting.
   *
   * @param fallback the balance to assume if the service has lost the whole account in a restart
   */
  async function read(fallback?: number): Promise<number> {
    for (const deadline = performance.now() + readTimeoutMs; ; await sleep(50)) {
      await service.ready();
      try {
        const cents = await awaitHook('balance', config.balance(service.url, id));
        if (typeof cents === 'number' && Number.isFinite(cents)) return cents;
        throw new Error(`it returned ${describeValue(cents)} instead of a number`);
      } catch (error) {
        const { method, path, answer: response } = service.httpProxy.requests.at(-1) ?? {};
        const isLost = response?.status === 404 && service.starts > starts;
        if (isLost && fallback !== undefined && performance.now() > deadline - 4_000) return fallback;
        if (performance.now() < deadline) continue;
        const detail = response
          ? ` The service responded to ${method} ${path} with ${summarizeResponse(response)}.`
          : ' It got no response from “url”.';
        const hint = config.open
          ? ''
          : ' If an account must be created first, add an “open” function to your config.';
        throw new Error(
          `“balance” in your config failed for account ${id}: ${(error as Error).message}.${detail}${hint}\n${service.diagnostics()}`,
          { cause: error },
        );
      }
    }
  }
}

function describeValue(value: unknown): string {
  if (value === undefined) return 'nothing';
  if (value instanceof Response) return 'the response of “fetch”';
  if (typeof value === 'string') return `the string “${value}”`;
  return typeof value === 'object' && value !== null ? `the object ${JSON.stringify(value)}` : String(value);
}

export const formatCents = (cents: number): string =>
  Math.abs(cents) === 1 ? `${cents} cent` : `${cents} cents`;
