import type { Answered } from './http-proxy.ts';

/** What a team writes about its service, in one file. */
export interface ServiceConfig {
  /** The command that starts the service in the foreground. It listens at the port in `PORT`. */
  readonly start: string;
  /** The folder in which it runs, as seen from the folder of this file. Usually the same folder. */
  readonly cwd?: string;
  /** Only if the service ignores `PORT`. Then a second instance cannot run. */
  readonly port?: number;
  /** Only if the service never runs twice at the same time. Otherwise Lockstep also tests two instances together. */
  readonly instances?: 1;
  /** The variables of the service. It gets no others from your shell. `{folder}` is an empty folder for this run. */
  readonly env?: Readonly<Record<string, string>>;
  /**
   * The variables with the addresses of its test database, and of other test servers on this machine. Lockstep listens in
   * between. A variable whose name ends with `PORT` gets only the port.
   */
  readonly behind?: Readonly<Record<string, string>>;
  /** How long a balance may take to show a payment, in milliseconds. Usually 0. */
  readonly settles?: number;
  /** How long a payment may stay locked after its request has died, in milliseconds. Usually 100 seconds. */
  readonly locks?: number;
  /** Faults that do not count for now, by the names that the report gives them, such as “cut twice”. */
  readonly known?: readonly string[];
  /** Opens an account, and returns its id in the service. Left out if the first payment opens it. It may have money. */
  open?(url: string, name: string): Promise<string>;
  /**
   * Sends a payment, as your real client does. It returns the response of `fetch`, or one of the words of `Answer`. If it
   * returns nothing, the payment is done. If it throws, that is not known.
   */
  pay(url: string, payment: Payment): Promise<Response | Answer | void>;
  /** Takes a payment back, once for each id. Then Lockstep tests refunds like payments. */
  refund?(url: string, payment: Payment): Promise<Response | Answer | void>;
  /** What the account has or has spent, in cents. */
  balance(url: string, account: string): Promise<number>;
}

export interface Payment {
  /** The same in every repetition of a payment. */
  readonly id: string;
  readonly account: string;
  /** Another account. If `pay` moves the money there, the sum of both must stay. */
  readonly to: string;
  readonly cents: number;
}

/**
 * - done: the service has acknowledged the payment
 * - known: it says that it already has this payment
 * - refused: it says that it does not take the payment
 * - unknown: there was no answer, or one that says nothing, such as 500. The payment is sent again.
 */
export type Answer = 'done' | 'known' | 'refused' | 'unknown';

const patience = 5_000;

/**
 * Sends a payment once.
 *
 * @param seen the last answer of the service, which tells more than an error of the client
 */
export async function send(
  service: ServiceConfig,
  url: string,
  payment: Payment,
  seen: () => Answered | undefined = () => undefined,
): Promise<Answer> {
  let late: NodeJS.Timeout | undefined;
  const silence = new Promise<Answer>((resolve) => (late = setTimeout(resolve, patience, 'unknown')));
  try {
    const said = await Promise.race([service.pay(url, payment), silence]);
    if (!(said instanceof Response)) return said ?? 'done';
    const { status, headers } = said;
    return meaningOf({ status, headers: Object.fromEntries(headers), body: await said.text() });
  } catch {
    const answer = seen();
    return answer && answer.status >= 400 ? meaningOf(answer) : 'unknown';
  } finally {
    clearTimeout(late);
  }
}

/** Says that another request with this payment still runs, as the IETF's draft about idempotency keys asks with 409. */
const inProgress =
  /in[ _-]?(progress|flight)|processing|being processed|pending|locked|concurrent|try again|retry (later|after)/i;
const alreadyThere = /duplicate|already (been )?(exists|paid|processed|completed|received|used)/i;

function meaningOf({ status, headers, body }: Answered): Answer {
  if (status >= 500 || [408, 423, 425, 429].includes(status)) return 'unknown';
  if (status < 400) return 'done';
  if (status === 409) return headers['retry-after'] || inProgress.test(body) ? 'unknown' : 'known';
  return alreadyThere.test(body) ? 'known' : 'refused';
}

const fields = 'start cwd port instances env behind settles locks known open pay refund balance'.split(' ');

/** @throws Error with a sentence that says which field is wrong, and how to write it */
export function requireService(value: unknown): ServiceConfig {
  const service = (value ?? {}) as Record<string, unknown>;
  const wrong = (what: string) => new Error(`${what} See the comments in the file that “mine” writes.`);
  const unknown = Object.keys(service).find((name) => !fields.includes(name));
  if (unknown !== undefined)
    throw wrong(
      `Your file exports “${unknown}”, which has no meaning here. The fields are ${fields.join(', ')}.`,
    );
  if (typeof service['start'] !== 'string')
    throw wrong(
      'Your file must export by default an object with “start”, the command that starts the service.',
    );
  if (!['undefined', 'string'].includes(typeof service['cwd']))
    throw wrong('“cwd” must be a text, the folder in which the service runs.');
  for (const name of ['pay', 'balance'])
    if (typeof service[name] !== 'function') throw wrong(`“${name}” in your file must be a function.`);
  for (const name of ['open', 'refund'])
    if (!['undefined', 'function'].includes(typeof service[name]))
      throw wrong(`“${name}” in your file must be a function, or left out.`);
  for (const name of ['env', 'behind'])
    for (const [variable, text] of Object.entries(service[name] ?? {}))
      if (typeof text !== 'string') throw wrong(`${variable} in “${name}” must be a text, in quotes.`);
  for (const name of ['port', 'settles', 'locks'])
    if (!['undefined', 'number'].includes(typeof service[name])) throw wrong(`“${name}” must be a number.`);
  if (!Array.isArray(service['known'] ?? []))
    throw wrong("“known” must be a list of names, such as ['cut twice'].");
  if (![undefined, 1].includes(service['instances'] as undefined))
    throw wrong('“instances” can only be 1, for a service that never runs twice. Otherwise leave it out.');
  return value as ServiceConfig;
}
