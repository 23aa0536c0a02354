/** A trial is one run of a scenario on a fresh account: a test client that records its history and checks the balance. */
import { randomInt } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { formatCents, openAccount, type TestAccount } from './account.ts';
import {
  mayBeAbandonedLock,
  findUnbalancedTransfer,
  findBalanceViolation,
  type BalanceViolation,
  type SentPayment,
} from './check-balance.ts';
import { sendPayment, type PaymentOutcome, type ServiceConfig, type TestPayment } from './config.ts';
import { statementKey } from './dependency-proxy.ts';
import {
  retryDelayOf,
  serializeRequest,
  summarizeResponse,
  type RecordedRequest,
  type RecordedResponse,
} from './http-proxy.ts';
import type { ServiceUnderTest } from './service-process.ts';

/** `database` stands for any dependency. */
export type TrialParticipant = 'client' | 'service' | 'database';

/** A message between two participants, or a fault at one. The JSON report has these as `happenings`. */
export interface TrialEvent {
  /** Milliseconds since the start of the trial. */
  readonly at: number;
  readonly from: TrialParticipant;
  /** Undefined if it isn't a message. */
  readonly to?: TrialParticipant;
  /** The name of the dependency, if `to` is `database`. */
  readonly dependency?: string;
  readonly text: string;
  /** How many HTTP requests came before it. */
  readonly sent: number;
}

/** Behavior that's worth knowing about, but doesn't fail the run. */
export type ServiceWarningKind = 'crash' | 'key-reuse-ignored' | 'key-shared-across-customers';

export interface PaymentTrial {
  /** The generated account name. The IDs of the trial's payments start with it. */
  readonly name: string;
  readonly events: readonly TrialEvent[];
  readonly requests: readonly RecordedRequest[];
  readonly payments: readonly TestPayment[];
  /** The result of each call to `pay`. The HTTP status is undefined if no response arrived. */
  readonly results: readonly { readonly outcome: PaymentOutcome; readonly status: number | undefined }[];
  /** Account IDs that the service chose, by the shell variables that stand for them in the curl script. */
  readonly accounts: Readonly<Record<string, string>>;
  /** The recipient, if payments are transfers. Otherwise another customer. */
  readonly otherAccount: TestAccount;
  /** How many times the service had been started before the trial. */
  readonly starts: number;
  readonly warnings: Set<ServiceWarningKind>;
  /** The service's output during the trial. */
  log: string;
  /** The response with which the service rejected a payment, if it did. */
  rejection: string | undefined;
  /** Whether the client had its acknowledgment while the payment was still stopped at a fault point. */
  wasAcknowledgedBeforeFault: boolean;
  record(text: string, from: TrialParticipant, to?: TrialParticipant): void;
  /** Whether some bytes on the wire contain one of the trial's payment or account IDs. */
  isMentionedIn(payload: string): boolean;
  /** Makes this the trial that records events again, after others have run. */
  resume(): void;
  /** Sends payment number `index` (10 ** index cents) once. `overrides` apply only to its first attempt. */
  pay(index?: number, overrides?: Partial<TestPayment>): Promise<PaymentOutcome>;
  /** Retries a payment with backoff, until its outcome is definite or the service asks the client to wait. */
  payWithRetries(index?: number): Promise<void>;
  /** Sends 10 cents with the first payment's key. Afterward, `verify` expects them only if `isExpected` says so. */
  reuseKey(isExpected: (outcome: PaymentOutcome, body: string) => boolean | Promise<boolean>): Promise<void>;
  /** Reads the change of the balance, in cents. Payments count as positive. */
  balance(): Promise<number>;
  /** Waits `delayMs` (by default `consistencyDelayMs`), and compares the balance with the outcomes. */
  verify(delayMs?: number): Promise<BalanceViolation | undefined>;
  /** Retries unacknowledged payments until any lock must have expired, and then verifies. */
  verifyAfterLockTimeout(): Promise<BalanceViolation | undefined>;
}

/** What all trials of payments, or all trials of refunds, share. */
export interface SharedTrialContext {
  readonly config: ServiceConfig;
  readonly service: ServiceUnderTest;
  /** 1 if a payment increases the balance, -1 if it decreases it. */
  readonly sign: number;
  /** A second account for all trials. Undefined if payments are transfers, so that each trial needs its own. */
  readonly otherAccount: TestAccount | undefined;
  /** Only when testing refunds: makes the payments to refund. */
  readonly prepay: ServiceConfig['pay'] | undefined;
  /** How long the first payments took to appear in the balance. */
  readonly observedLagMs: number;
  /** The keys of the statements that the service sends while it's idle. Empty until it has been profiled. */
  readonly background: Set<string>;
}

const maxPaymentsPerAccount = 5;
const maxAttempts = 10;
const retryTimeoutMs = 15_000;
/** Brandur Leach's widely copied implementation of idempotency keys locks a payment for 90 seconds. */
const defaultLockTimeoutMs = 100_000;
/** How long a missing payment can take to appear before it counts as lost. */
const lossTimeoutMs = 1_500;
/** The same for an asynchronous service after a fault, when its worker has to reconnect or restart. */
const workerRecoveryMs = 10_000;

let trialCount = 0;
/** Random, because several runs can start at the same moment and share a database. */
const runId = randomInt(36 ** 4, 36 ** 5).toString(36);

/** @throws Error if an account isn't new, or its balance can't be read */
export async function startPaymentTrial(context: SharedTrialContext): Promise<PaymentTrial> {
  const { config, service, sign, prepay } = context;
  const consistencyDelayMs = config.consistencyDelayMs ?? 0;
  const requests: RecordedRequest[] = (service.httpProxy.requests = []);
  // Opening the accounts isn't part of the previous trial.
  service.onStatement = () => {};
  const name = `${runId}-${(trialCount += 1)}`;
  const account = await openAccount(config, service, name);
  const otherAccount = context.otherAccount ?? (await openAccount(config, service, `${name}-to`));
  const paymentAt = (index: number): TestPayment => ({
    id: `${name}-p${index + 1}`,
    account: account.id,
    to: otherAccount.id,
    cents: 10 ** index,
  });
  if (prepay) {
    for (let index = 0; index < maxPaymentsPerAccount; index++)
      await sendPayment({ ...config, pay: prepay }, service.url, paymentAt(index));
    await sleep(consistencyDelayMs);
    await Promise.all([account.resetBaseline(), otherAccount.resetBaseline()]);
  }
  const startedAt = performance.now();
  const events: TrialEvent[] = [];
  const results: PaymentTrial['results'][number][] = [];
  const sent: SentPayment[] = [];
  const matched = new Set<RecordedRequest>();
  const namePattern = new RegExp(`${name}(?!\\d)`);
  let logOffset = 0;
  const record = (text: string, from: TrialParticipant, to?: TrialParticipant, dependency?: string) =>
    void events.push({
      at: performance.now() - startedAt,
      from,
      to,
      dependency,
      text,
      sent: requests.length,
    });
  const trial: PaymentTrial = {
    name,
    events,
    requests,
    payments: sent,
    results,
    accounts: account.id === name ? {} : { ACCOUNT: String(account.id), OTHER: String(otherAccount.id) },
    otherAccount,
    starts: service.starts,
    warnings: new Set(),
    log: '',
    rejection: undefined,
    wasAcknowledgedBeforeFault: false,
    record,
    // A short ID, such as 17, would match by accident.
    isMentionedIn: (payload) =>
      namePattern.test(payload) || (String(account.id).length >= 16 && payload.includes(account.id)),
    resume() {
      logOffset = service.output().length;
      service.httpProxy.requests = requests;
      service.onStatement = (statement, connection) => {
        if (
          trial.isMentionedIn(statement.payload) ||
          !context.background.has(statementKey(statement, connection))
        )
          record(statement.label, 'service', 'database', connection.dependency);
      };
      service.onCrash = (reason) => {
        trial.warnings.add('crash');
        record(`☠ the service crashes (${reason}) and is restarted`, 'service');
      };
    },
    async pay(index = 0, overrides = {}) {
      const payment = (sent[index] ??= { ...paymentAt(index), ...overrides, outcome: 'unknown' });
      const { outcome: _, ...request } = payment;
      const { id, cents } = request;
      const customer = request.account === account.id ? '' : 'another customer: ';
      record(`${customer}${prepay ? 'refund' : 'pay'} ${formatCents(cents)}, key ${id}`, 'client', 'service');
      const offset = requests.length;
      const outcome = await sendPayment(config, service.url, request, () => findRequest(id, offset)?.answer);
      const recorded = findRequest(id, offset);
      if (recorded) matched.add(recorded);
      const summary = recorded && summarizeResponse(recorded.answer!);
      const label = summary || outcome !== 'unknown' ? outcomeLabels[outcome] : 'no response';
      record(`${label}${summary ? `: ${summary}` : ''} (key ${id})`, 'service', 'client');
      results.push({ outcome, status: recorded?.answer?.status });
      if (precedence.indexOf(outcome) > precedence.indexOf(payment.outcome)) payment.outcome = outcome;
      // Rejecting the retry of an acknowledged payment is harmless.
      if (payment.outcome === 'refused') trial.rejection = summary ?? '';
      return outcome;
    },
    async payWithRetries(index) {
      const deadline = performance.now() + retryTimeoutMs;
      for (let attempt = 0; attempt < maxAttempts && performance.now() < deadline; attempt++) {
        await service.ready();
        if ((await trial.pay(index)) !== 'unknown' || requestedDelay() !== undefined) return;
        await sleep(10 * 2 ** Math.min(attempt, 5));
      }
    },
    async reuseKey(isExpected) {
      const { id } = sent[0]!;
      const outcome = await trial.pay(1, { id });
      const body = lastPaymentResponse(trial)?.body.replaceAll(id, '') ?? '';
      if (!(await isExpected(outcome, body))) sent.length = 1;
      trial.rejection = undefined;
    },
    async balance() {
      record('read the balance', 'client', 'service');
      const cents = sign * (await account.change());
      record(`changed by ${formatCents(cents)}`, 'service', 'client');
      return cents;
    },
    async verify(delayMs = consistencyDelayMs) {
      await sleep(delayMs);
      const violation = await check(await trial.balance());
      const output = service.output();
      trial.log += String(output.subarray(logOffset));
      logOffset = output.length;
      // Waiting can't undo a double charge.
      if (violation?.kind !== 'lost' && violation?.kind !== 'uneven') return violation;
      // Keep the polling out of the timeline.
      service.onStatement = () => {};
      const isRecovering = consistencyDelayMs > 0 && hasInjectedFault(trial);
      const timeoutMs = isRecovering
        ? (config.lockTimeoutMs ?? workerRecoveryMs)
        : lossTimeoutMs + 2 * context.observedLagMs;
      for (const readAt = performance.now(); performance.now() - readAt < timeoutMs; await sleep(100)) {
        const later = await check(sign * (await account.change()));
        if (later?.kind === 'twice') return later;
        if (later) continue;
        // A duplicate response doesn't claim that the payment is complete.
        const isStale = violation.kind === 'lost' && sent.every(({ outcome }) => outcome === 'done');
        const lagMs = Math.ceil(performance.now() - readAt);
        return isStale && !isRecovering ? { ...violation, kind: 'late', lagMs } : undefined;
      }
      return violation;
    },
    async verifyAfterLockTimeout() {
      trial.resume();
      const { status = 500 } = lastPaymentResponse(trial) ?? {};
      const isLocked = status < 500 || status === 503;
      const timeoutMs = isLocked ? (config.lockTimeoutMs ?? defaultLockTimeoutMs) : retryTimeoutMs;
      for (;;) {
        await sleep(Math.min(requestedDelay() ?? 1_000, timeoutMs));
        for (const [index, { outcome }] of sent.entries())
          if (outcome !== 'done') await trial.payWithRetries(index);
        const violation = await trial.verify();
        if (!violation || !mayBeAbandonedLock(violation) || performance.now() - startedAt > timeoutMs)
          return violation;
      }
    },
  };
  trial.resume();
  return trial;

  async function check(balance: number): Promise<BalanceViolation | undefined> {
    const accountPayments = sent.filter((payment) => payment.account === account.id);
    const violation = findBalanceViolation(accountPayments, balance);
    if (violation || context.otherAccount) return violation;
    return findUnbalancedTransfer(accountPayments, balance, -sign * (await otherAccount.change()));
  }

  function requestedDelay(): number | undefined {
    const response = lastPaymentResponse(trial);
    return response && retryDelayOf(response);
  }

  /** Concurrent calls can send the same payment, so each recorded request is matched to only one of them. */
  function findRequest(id: string, offset: number): RecordedRequest | undefined {
    const candidates = requests
      .slice(offset)
      .filter((request) => request.answer && request.method !== 'GET' && !matched.has(request));
    return candidates.findLast((request) => serializeRequest(request).includes(id)) ?? candidates.at(-1);
  }
}

/** Whether anything but ordinary requests and responses happened in a trial. */
export const hasInjectedFault = ({ events }: PaymentTrial): boolean =>
  events.some(({ to }) => to === undefined);

/** Undefined if the last request other than a GET got no response. */
export const lastPaymentResponse = ({ requests }: PaymentTrial): RecordedResponse | undefined =>
  requests.findLast(({ method }) => method !== 'GET')?.answer;

/** If a payment has several outcomes, the latest in this list counts. */
const precedence: readonly PaymentOutcome[] = ['unknown', 'refused', 'known', 'done'];

const outcomeLabels: Readonly<Record<PaymentOutcome, string>> = {
  done: 'acknowledged',
  known: 'duplicate',
  refused: 'rejected',
  unknown: 'error',
};
