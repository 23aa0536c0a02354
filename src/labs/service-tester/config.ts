/** The config file that describes a service (`mine.mjs`), and how the responses to its `pay` function are classified. */
import type { RecordedResponse } from './http-proxy.ts';

/** The default export of the config file. */
export interface ServiceConfig {
  /** The shell command that runs the service in the foreground. It must listen on the port in `PORT`. */
  readonly start: string;
  /** The working directory, relative to the config file. Defaults to the config file's folder. */
  readonly cwd?: string;
  /** A fixed port, if the service ignores `PORT`. A second instance can't be tested then. */
  readonly port?: number;
  /** Set to 1 if the service never has a second instance. */
  readonly instances?: 1;
  /** The service's environment. It inherits nothing from the shell. `{folder}` is an empty folder for this run. */
  readonly env?: Readonly<Record<string, string>>;
  /**
   * The addresses of local test servers, by environment variable. The service gets the address of a proxy instead, or
   * only its port if the variable's name ends in `PORT`. Formerly `behind`.
   */
  readonly dependencies?: Readonly<Record<string, string>>;
  /** How long an acknowledged payment can take to appear in the balance. Defaults to 0. Formerly `settles`. */
  readonly consistencyDelayMs?: number;
  /** How long a failed request or job can keep its payment locked. Defaults to 100 seconds. Formerly `locks`. */
  readonly lockTimeoutMs?: number;
  /** `customer` fails the run if two customers can't use the same idempotency key. `global` turns the warning off. */
  readonly keyScope?: 'customer' | 'global';
  /** Expected failures, by the names that the report gives them, such as `cut twice`. */
  readonly known?: readonly string[];
  /** Runs once, after the service has started and before the first payment. It can connect to the dependencies. */
  setup?(url: string): unknown;
  /** Creates an account, with any balance, and returns its ID. Optional if the first payment creates the account. */
  open?(url: string, name: string): Promise<string>;
  /** Sends a payment. Returning nothing means `done`, and throwing means `unknown` unless the service sent a 4xx. */
  pay(url: string, payment: TestPayment): Promise<Response | PaymentOutcome | void>;
  /** Refunds a payment, once per ID. If it's defined, refunds are tested like payments. */
  refund?(url: string, payment: TestPayment): Promise<Response | PaymentOutcome | void>;
  /** The account's balance, or its total spending, in cents. */
  balance(url: string, account: string): Promise<number>;
}

export interface TestPayment {
  /** The idempotency key: the same in every retry. */
  readonly id: string;
  readonly account: string;
  /** A second account. If `pay` transfers the money there, the total of both must stay constant. */
  readonly to: string;
  readonly cents: number;
}

/**
 * - done: the service acknowledged the payment
 * - known: it reported a duplicate
 * - refused: it rejected the payment
 * - unknown: there was no response, or an inconclusive one such as 500, so the client retries
 */
export type PaymentOutcome = 'done' | 'known' | 'refused' | 'unknown';

const requestTimeoutMs = 5_000;

/**
 * Calls `pay` once and classifies the result. Never throws.
 *
 * @param lastResponse what the HTTP proxy recorded, which says more than a client library's exception
 */
export async function sendPayment(
  config: ServiceConfig,
  url: string,
  payment: TestPayment,
  lastResponse: () => RecordedResponse | undefined = () => undefined,
): Promise<PaymentOutcome> {
  try {
    const result = await withTimeout(config.pay(url, payment), requestTimeoutMs, () => 'unknown' as const);
    if (!(result instanceof Response)) return result ?? 'done';
    const { status, headers } = result;
    return classify({ status, headers: Object.fromEntries(headers), body: await result.text() });
  } catch {
    const response = lastResponse();
    return response && response.status >= 400 ? classify(response) : 'unknown';
  }
}

/** How long `setup`, `open` and `balance` can take. `setup` can run database migrations. */
const hookTimeoutsMs = { setup: 300_000, open: 60_000, balance: 60_000 };

/**
 * Waits for the result of a function in the config.
 *
 * @throws Error if it takes too long, so that a request without a response can't hang the run
 */
export function awaitHook<Result>(
  name: keyof typeof hookTimeoutsMs,
  result: Result | Promise<Result>,
): Promise<Result> {
  const ms = hookTimeoutsMs[name];
  return withTimeout(result, ms, () => {
    throw new Error(
      `“${name}” didn’t return within ${ms / 1000} seconds. Look for a request that gets no response, or a promise that never settles`,
    );
  });
}

/** Settles like `result`, or like `onTimeout` if `ms` milliseconds pass first. */
async function withTimeout<Result>(
  result: Result | Promise<Result>,
  ms: number,
  onTimeout: () => NoInfer<Result>,
): Promise<Result> {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise((resolve) => (timer = setTimeout(resolve, ms))).then(onTimeout);
  try {
    return await Promise.race([result, timeout]);
  } finally {
    clearTimeout(timer);
  }
}

/** The IETF's Idempotency-Key draft uses 409 for a request that's still in progress. Others use it for a duplicate. */
const inProgress =
  /in[ _-]?(progress|flight)|processing|being processed|pending|locked|concurrent|try again|retry (later|after)/i;
const duplicate = /duplicate|already (been )?(exists|paid|processed|completed|received|used)/i;

function classify({ status, headers, body }: RecordedResponse): PaymentOutcome {
  if (status >= 500 || [408, 423, 425, 429].includes(status)) return 'unknown';
  if (status < 400) return 'done';
  if (status === 409) return headers['retry-after'] || inProgress.test(body) ? 'unknown' : 'known';
  return duplicate.test(body) ? 'known' : 'refused';
}

const options =
  'start cwd port instances env dependencies consistencyDelayMs lockTimeoutMs keyScope known setup open pay refund balance'.split(
    ' ',
  );

const formerOptions = { behind: 'dependencies', settles: 'consistencyDelayMs', locks: 'lockTimeoutMs' };

/**
 * Validates a config file's default export, and translates former option names.
 *
 * @throws Error that names the invalid option and says how to write it
 */
export function parseConfig(value: unknown): ServiceConfig {
  const config: Record<string, unknown> = { ...(value as object | undefined) };
  const invalid = (problem: string) =>
    new Error(`${problem} “--example header” creates a commented config file.`);
  for (const [former, current] of Object.entries(formerOptions)) {
    if (!(former in config)) continue;
    if (current in config)
      throw invalid(`“${former}” is the former name of “${current}”. Use only one of them.`);
    config[current] = config[former];
    delete config[former];
  }
  const unknown = Object.keys(config).find((name) => !options.includes(name));
  if (unknown !== undefined)
    throw invalid(`Your config has an unknown option, “${unknown}”. The options are ${options.join(', ')}.`);
  if (typeof config['start'] !== 'string')
    throw invalid(
      'The default export of your config must have “start”, the command that starts the service.',
    );
  if (!['undefined', 'string'].includes(typeof config['cwd']))
    throw invalid('“cwd” must be a string: the folder in which the service runs.');
  for (const name of ['pay', 'balance'])
    if (typeof config[name] !== 'function') throw invalid(`“${name}” in your config must be a function.`);
  for (const name of ['setup', 'open', 'refund'])
    if (!['undefined', 'function'].includes(typeof config[name]))
      throw invalid(`“${name}” in your config must be a function, or left out.`);
  for (const name of ['env', 'dependencies'])
    for (const [variable, text] of Object.entries(config[name] ?? {}))
      if (typeof text !== 'string') throw invalid(`${variable} in “${name}” must be a string.`);
  for (const name of ['port', 'consistencyDelayMs', 'lockTimeoutMs'])
    if (!['undefined', 'number'].includes(typeof config[name])) throw invalid(`“${name}” must be a number.`);
  if (!Array.isArray(config['known'] ?? []))
    throw invalid("“known” must be an array of names, such as ['cut twice'].");
  if (![undefined, 'customer', 'global'].includes(config['keyScope'] as undefined))
    throw invalid("“keyScope” must be 'customer' or 'global', or left out.");
  if (![undefined, 1].includes(config['instances'] as undefined))
    throw invalid(
      '“instances” can only be 1, for a service that never has a second instance. Otherwise leave it out.',
    );
  return config as unknown as ServiceConfig;
}
