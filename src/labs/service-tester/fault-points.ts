/**
 * Systematic fault injection (crash point enumeration). Profiles a few payments to learn which statements a payment
 * sends, and then injects a fault on either side of each one.
 *
 * A statement is identified by its fingerprint and occurrence, never by its position in the traffic, which pollers
 * and health checks would shift.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { statementKey, type ProxiedConnection } from './dependency-proxy.ts';
import { startPaymentTrial, type SharedTrialContext, type PaymentTrial } from './payment-trial.ts';
import type { WireStatement } from './wire-protocols.ts';

/** A statement as the fault injector identifies it. */
export interface ObservedStatement {
  /** Equal for the same statement in different payments. */
  readonly key: string;
  readonly label: string;
  /** Whether it, or its transaction, contains one of the payment's IDs. If so, it can't be background traffic. */
  readonly hasPaymentId: boolean;
}

export interface PaymentStatement extends ObservedStatement {
  /** 1 for the first statement with this key in a payment, 2 for the second, and so on. */
  readonly occurrence: number;
}

export interface FaultPoint {
  readonly statement: PaymentStatement;
  /** `request`: the dependency never receives the statement. `reply`: it executes it, and the reply is lost. */
  readonly lose: 'request' | 'reply';
  /** Such as `after “INSERT …” is executed, before its reply arrives`. */
  readonly description: string;
}

const sampleCount = 3;
const minIdleMs = 400;
/** A payment's work is over when it has sent nothing for this long. */
const quietMs = 100;
const openTransactionTimeoutMs = 2_000;

function identify(
  trial: PaymentTrial,
  statement: WireStatement,
  connection: ProxiedConnection,
): ObservedStatement {
  const hasPaymentId = trial.isMentionedIn(statement.payload);
  const key = hasPaymentId
    ? `payment ${connection.dependency} ${statement.operation}`
    : statementKey(statement, connection);
  return { key, label: statement.label, hasPaymentId };
}

/**
 * Picks the statements that belong to every payment, in the order in which they're sent.
 *
 * @param samples the traffic during each of several payments
 * @param background the keys seen while the service was idle
 */
export function selectPaymentStatements(
  samples: readonly (readonly ObservedStatement[])[],
  background: ReadonlySet<string>,
): readonly PaymentStatement[] {
  const countIn = (statements: readonly ObservedStatement[], key: string) =>
    statements.filter((other) => other.key === key).length;
  const candidates = samples.flatMap((sample) =>
    sample.map((statement, index) => ({
      ...statement,
      occurrence: countIn(sample.slice(0, index + 1), statement.key),
    })),
  );
  return candidates.filter(({ key, occurrence, hasPaymentId }, index) => {
    if (candidates.findIndex((other) => other.key === key && other.occurrence === occurrence) < index)
      return false;
    const seenIn = samples.filter((sample) => countIn(sample, key) >= occurrence).length;
    return hasPaymentId ? seenIn > samples.length / 2 : seenIn === samples.length && !background.has(key);
  });
}

const profiles = new WeakMap<SharedTrialContext, readonly FaultPoint[]>();

/** Lists two fault points for each statement of a payment, and fills `context.background`. The result is cached. */
export async function findFaultPoints(context: SharedTrialContext): Promise<readonly FaultPoint[]> {
  const cached = profiles.get(context);
  if (cached) return cached;
  const { service, background } = context;
  // The first payment opens connections and fills caches.
  await recordPayment(context);
  const startedAt = performance.now();
  const samples: (readonly ObservedStatement[])[] = [];
  while (samples.length < sampleCount) samples.push(await recordPayment(context));
  // A periodic query that appeared in every sample has a period of at most half this time, so it appears again.
  service.interceptor = (statement, connection) => void background.add(statementKey(statement, connection));
  await sleep(Math.max(minIdleMs, performance.now() - startedAt));
  service.interceptor = undefined;
  const points = selectPaymentStatements(samples, background).flatMap(
    (statement, index, all): FaultPoint[] => {
      const { label } = statement;
      const previous = index > 0 ? `after ${all[index - 1]!.label}, ` : '';
      return [
        { statement, lose: 'request', description: `${previous}before ${label} is delivered` },
        { statement, lose: 'reply', description: `after ${label} is executed, before its reply arrives` },
      ];
    },
  );
  profiles.set(context, points);
  return points;
}

/** Records the traffic during one payment, including what the service does after it has responded. */
async function recordPayment(context: SharedTrialContext): Promise<readonly ObservedStatement[]> {
  const { service, config } = context;
  const trial = await startPaymentTrial(context);
  const statements: ObservedStatement[] = [];
  let busyUntil = 0;
  service.interceptor = (statement, connection) => {
    const observed = identify(trial, statement, connection);
    statements.push(observed);
    if (observed.hasPaymentId)
      busyUntil = performance.now() + (statement.inTransaction ? openTransactionTimeoutMs : quietMs);
  };
  await trial.payWithRetries();
  await sleep(Math.max(quietMs, config.consistencyDelayMs ?? 0));
  const deadline = performance.now() + openTransactionTimeoutMs;
  while (performance.now() < Math.min(busyUntil, deadline)) await sleep(10);
  service.interceptor = undefined;
  return statements;
}

/** How long a service that's stopped at a fault point gets to respond, if it doesn't wait for the statement. */
const earlyResponseMs = 250;
/** How long after the response a statement can still arrive, in addition to `consistencyDelayMs`. */
const lateStatementMs = 1_000;

/**
 * Sends a payment once, stops it at a fault point, and calls `inject` there.
 *
 * @returns false if the service never sent the statement, so that no fault was injected
 */
export async function payWithFaultAt(
  { statement: target, lose }: FaultPoint,
  trial: PaymentTrial,
  { service, config }: SharedTrialContext,
  inject: (connection: ProxiedConnection) => void,
): Promise<boolean> {
  const delayMs = config.consistencyDelayMs ?? 0;
  // Without an ID, the statement could be mistaken for late work on the previous payment.
  if (!target.hasPaymentId) await sleep(Math.max(quietMs, delayMs));
  let seen = 0;
  let stopped: Promise<ProxiedConnection> | undefined;
  const reached = new Promise<void>((resolve) => {
    service.interceptor = (statement, connection) => {
      if (identify(trial, statement, connection).key !== target.key || ++seen < target.occurrence) return;
      service.interceptor = undefined;
      const done = lose === 'request' ? connection.dropRequests() : connection.dropReplies();
      stopped = Promise.resolve(done).then(() => connection);
      resolve();
    };
  });
  let isAcknowledged = false;
  const response = trial.pay().then((outcome) => (isAcknowledged = outcome === 'done'));
  await Promise.race([reached, response.then(() => sleep(lateStatementMs + delayMs))]);
  service.interceptor = undefined;
  if (!stopped) return false;
  const connection = await stopped;
  await Promise.race([response, sleep(earlyResponseMs)]);
  trial.wasAcknowledgedBeforeFault = isAcknowledged;
  inject(connection);
  await response;
  return true;
}
