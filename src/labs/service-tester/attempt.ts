import { setTimeout as pause } from 'node:timers/promises';
import { money, openAccount, type Account } from './account.ts';
import { firstWords, textOf, waitIn, type Request } from './http-proxy.ts';
import { findFault, findGap, mayEnd, type Fault, type Sent } from './check-balance.ts';
import type { ServiceUnderTest } from './service-process.ts';
import { send, type Answer, type Payment, type ServiceConfig } from './config.ts';

export const lanes = ['client', 'service', 'database'] as const;
export type Lane = (typeof lanes)[number];

/** Something that happened: a message between two, or a fault at one. */
export interface Happening {
  /** Milliseconds since the beginning. */
  readonly at: number;
  readonly from: Lane;
  /** Undefined if it is not a message. */
  readonly to?: Lane;
  readonly text: string;
  /** How many requests the clients had sent before it. */
  readonly sent: number;
}

/** One small experiment, on an account of its own. */
export interface Attempt {
  /** What the lab has called the account. The ids of its payments begin with it. */
  readonly name: string;
  readonly happenings: readonly Happening[];
  /** What the clients sent. */
  readonly requests: readonly Request[];
  /** The ids of its accounts, if the service has chosen them, by the variables that stand for them in a shell. */
  readonly accounts: Readonly<Record<string, string>>;
  /** Whether the service ended without being killed. */
  readonly endedItself: boolean;
  /** How often the service had been started before it. */
  readonly starts: number;
  /** What the service has printed meanwhile. */
  readonly log: string;
  /** What the service said when it did not take a payment. */
  readonly refusal: string | undefined;
  /** Whether it answered “done” to another amount under the same id, and did not charge it. */
  readonly isSilent: boolean;
  tell(text: string, from: Lane, to?: Lane): void;
  /** What happens from now on belongs to this attempt again, after others have run. */
  resume(): void;
  /** Sends the nth payment once. Its first try may change what it is. */
  pay(nth?: number, change?: Partial<Payment>): Promise<Answer>;
  /** Sends another payment with the id of the first one. The service may refuse it, but not claim that it is done. */
  reuse(): Promise<void>;
  /** Sends the nth payment until the service says that it has it, or asks to wait. */
  insist(nth?: number): Promise<void>;
  balance(): Promise<number>;
  /** The account to which the money goes, if the payments are transfers. */
  readonly other: Account;
  /** Compares the balance with what the service has acknowledged. */
  judge(settles?: number): Promise<Fault | undefined>;
  /** Sends again what the service has not taken, until a lock must have ended, and judges then. */
  outlast(): Promise<Fault | undefined>;
}

export interface Bank {
  readonly service: ServiceConfig;
  readonly running: ServiceUnderTest;
  /** 1 if a payment adds to the balance, -1 if it takes from it. */
  readonly sign: number;
  /** Another account for all attempts. Undefined if each needs one of its own, because payments move money there. */
  readonly other: Account | undefined;
  /** Only to test refunds: makes the payments that can be refunded. */
  readonly paid: ServiceConfig['pay'] | undefined;
}

/** How many payments one account gets at most in an experiment. */
const mostPayments = 5;
const mostTries = 10;
const longestInsistence = 15_000;
/** The usual example of idempotency keys locks a payment for 90 seconds. */
const longestLock = 100_000;
/** How long a balance may take to become right before a payment counts as lost. */
const patience = 1_500;

let attempts = 0;
const run = Date.now().toString(36).slice(-5);

/** @throws Error if an account is not new, or cannot be read */
export async function openAttempt(bank: Bank): Promise<Attempt> {
  const { service, running, sign, paid } = bank;
  const requests: Request[] = (running.front.seen = []);
  const happenings: Happening[] = [];
  const name = `${run}-${(attempts += 1)}`;
  const account = await openAccount(service, running, name);
  const other = bank.other ?? (await openAccount(service, running, `${name}-to`));
  const paymentOf = (nth: number): Payment => ({
    id: `${name}-p${nth + 1}`,
    account: account.id,
    to: other.id,
    cents: 10 ** nth,
  });
  if (paid) {
    for (let nth = 0; nth < mostPayments; nth++)
      await send({ ...service, pay: paid }, running.url, paymentOf(nth));
    await pause(service.settles ?? 0);
    await Promise.all([account.begin(), other.begin()]);
  }
  const accounts: Record<string, string> =
    account.id === name ? {} : { ACCOUNT: String(account.id), OTHER: String(other.id) };
  const began = performance.now();
  const sent: Sent[] = [];
  const tell = (text: string, from: Lane, to?: Lane) =>
    void happenings.push({ at: performance.now() - began, from, to, text, sent: requests.length });
  const heard = new Set<Request>();
  let printed = 0;
  const attempt = {
    name,
    happenings,
    requests,
    accounts,
    other,
    endedItself: false,
    starts: running.starts,
    log: '',
    refusal: undefined as string | undefined,
    isSilent: false,
    tell,
    resume() {
      printed = running.printed().length;
      running.front.seen = requests;
      running.onStatement = (text) => tell(text, 'service', 'database');
      running.onEnd = (how) => {
        attempt.endedItself = true;
        tell(`☠ ends by itself (${how}), and is started again`, 'service');
      };
    },
    async pay(nth = 0, change: Partial<Payment> = {}) {
      const payment = (sent[nth] ??= { ...paymentOf(nth), ...change, answer: 'unknown' });
      const { answer: _, ...request } = payment;
      const { id, cents } = request;
      const whose = request.account === account.id ? '' : 'another customer: ';
      tell(`${whose}${paid ? 'refund' : 'pay'} ${money(cents)}, id ${id}`, 'client', 'service');
      const before = requests.length;
      const answer = await send(service, running.url, request, () => freshAnswer(id, before)?.answer);
      const heardNow = freshAnswer(id, before);
      if (heardNow) heard.add(heardNow);
      const said = heardNow ? `: ${firstWords(heardNow.answer!)}` : '';
      tell(
        `${said || answer !== 'unknown' ? inWords[answer] + said : 'no answer'} (id ${id})`,
        'service',
        'client',
      );
      if (weights.indexOf(answer) > weights.indexOf(payment.answer)) payment.answer = answer;
      // To refuse what it has acknowledged does no harm.
      if (payment.answer === 'refused') attempt.refusal = said.slice(2);
      return answer;
    },
    async reuse() {
      const { id } = sent[0]!;
      const answer = await attempt.pay(1, { id });
      const { body = '' } = requests.findLast(({ method }) => method !== 'GET')?.answer ?? {};
      // Many services repeat their first answer. Only one that names the new amount claims more than it has done.
      const isClaimed =
        answer === 'done' && /(?<=[:\s"])(10|0\.10?)(?=[\s",}]|$)/.test(body.replaceAll(id, ''));
      if (answer !== 'refused' && !isClaimed) sent.length = 1;
      attempt.refusal = undefined;
      attempt.isSilent = answer === 'done' && !isClaimed && sign * (await account.change()) < 10;
    },
    async insist(nth?: number) {
      const end = performance.now() + longestInsistence;
      for (let tries = 0; tries < mostTries && performance.now() < end; tries++) {
        await running.up();
        if ((await attempt.pay(nth)) !== 'unknown' || waitAsked() !== undefined) return;
        await pause(10 * 2 ** Math.min(tries, 5));
      }
    },
    async balance() {
      tell('balance?', 'client', 'service');
      const cents = sign * (await account.change());
      tell(money(cents), 'service', 'client');
      return cents;
    },
    async judge(settles = service.settles ?? 0) {
      await pause(settles);
      const fault = await findIn(await attempt.balance());
      const all = running.printed();
      attempt.log += String(all.subarray(printed));
      printed = all.length;
      // A second charge does not go away by waiting.
      if (fault?.kind !== 'lost' && fault?.kind !== 'uneven') return fault;
      // What follows is not a part of the story.
      running.onStatement = () => {};
      for (const end = performance.now() + patience; performance.now() < end; await pause(100)) {
        if (await findIn(sign * (await account.change()))) continue;
        // “I know this payment” does not say that it is done.
        return fault.kind === 'lost' && sent.every(({ answer }) => answer === 'done')
          ? { ...fault, kind: 'late' as const }
          : undefined;
      }
      return fault;
    },
    async outlast() {
      attempt.resume();
      const { status = 500 } = requests.findLast(({ method }) => method !== 'GET')?.answer ?? {};
      const isLocked = status < 500 || status === 503;
      const longest = isLocked ? (service.locks ?? longestLock) : longestInsistence;
      for (;;) {
        await pause(Math.min(waitAsked() ?? 1_000, longest));
        for (const [nth, { answer }] of sent.entries()) if (answer !== 'done') await attempt.insist(nth);
        const fault = await attempt.judge();
        if (!fault || !mayEnd(fault) || performance.now() - began > longest) return fault;
      }
    },
  };
  attempt.resume();
  return attempt;

  async function findIn(balance: number): Promise<Fault | undefined> {
    const own = sent.filter((payment) => payment.account === account.id);
    // What is not a transfer leaves the other account alone.
    const gap = async () => (bank.other ? undefined : findGap(own, balance, -sign * (await other.change())));
    return findFault(own, balance) ?? (await gap());
  }

  /** By the last answer to a payment. */
  function waitAsked(): number | undefined {
    const { answer } = requests.findLast(({ method }) => method !== 'GET') ?? {};
    return answer && waitIn(answer);
  }

  /** Several clients may send a payment at once. Each answer is told once. */
  function freshAnswer(id: string, before: number): Request | undefined {
    const fresh = requests
      .slice(before)
      .filter((each) => each.answer && each.method !== 'GET' && !heard.has(each));
    return fresh.findLast((each) => textOf(each).includes(id)) ?? fresh.at(-1);
  }
}

/** Which answer counts if a payment has several: the last of these. */
const weights: readonly Answer[] = ['unknown', 'refused', 'known', 'done'];

const inWords: Readonly<Record<Answer, string>> = {
  done: 'done',
  known: 'I know this payment',
  refused: 'refused',
  unknown: 'error',
};
