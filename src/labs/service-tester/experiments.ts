/** The fault injection experiments: retries, concurrent requests, dropped connections and crashes. */
import { setTimeout as sleep } from 'node:timers/promises';
import { likelyCauses, type LikelyCause } from './diagnose.ts';
import type { BalanceViolation } from './check-balance.ts';
import { statementKey } from './dependency-proxy.ts';
import { findFaultPoints, payWithFaultAt, type FaultPoint } from './fault-points.ts';
import type { ServiceUnderTest } from './service-process.ts';
import { startPaymentTrial, type SharedTrialContext, type PaymentTrial } from './payment-trial.ts';

/** One variant of an experiment. */
export interface FaultScenario {
  /**
   * Returns a violation only if it had to check the balance before its end, and `not reached` if it couldn't inject
   * its fault. The caller verifies the final balance.
   */
  (
    trial: PaymentTrial,
    context: SharedTrialContext,
  ): Promise<BalanceViolation | 'not reached' | undefined | void>;
  readonly point?: FaultPoint;
}

export interface FaultExperiment {
  /** Its name in `--only` and `known`. */
  readonly name: string;
  readonly title: string;
  /** How many instances of the service run. */
  readonly instances: 1 | 2;
  readonly needsDependency?: boolean;
  readonly isRefund?: boolean;
  scenarios(context: SharedTrialContext): readonly FaultScenario[] | Promise<readonly FaultScenario[]>;
  /** What a violation usually means if no simpler experiment finds one. */
  readonly usualCause: LikelyCause;
}

const repeat = (count: number, ...scenarios: readonly FaultScenario[]): readonly FaultScenario[] =>
  scenarios.flatMap((scenario) => Array.from({ length: count }, () => scenario));

const readAfterWrite: FaultScenario = async (trial) => {
  await trial.balance();
  await trial.payWithRetries();
};

const retry: FaultScenario = async (trial) => {
  await trial.payWithRetries();
  await trial.pay();
};

const loseResponse: FaultScenario = async (trial, { service: { httpProxy } }) => {
  httpProxy.rules = {
    dropsResponse() {
      httpProxy.rules = {};
      trial.record('✂ the connection drops before the response arrives', 'client');
      return true;
    },
  };
  await trial.payWithRetries();
};

/** The service can reject the second amount or replay its first response, but it must not confirm the new amount. */
const reuseKeyWithOtherAmount: FaultScenario = async (trial, { config }) => {
  await trial.payWithRetries();
  await trial.reuseKey(async (outcome, body) => {
    if (outcome !== 'done') return outcome === 'refused';
    if (/(?<=[:\s"])(10|0\.10?)(?=[\s",}]|$)/.test(body)) return true;
    await sleep(config.consistencyDelayMs ?? 0);
    if ((await trial.balance()) < 10) trial.warnings.add('key-reuse-ignored');
    return false;
  });
};

/** Two customers can choose the same key, such as "order-1". The amounts are equal, so that only the customer differs. */
const reuseKeyAsOtherCustomer: FaultScenario = async (trial, { config: { keyScope } }) => {
  await trial.pay(0, { account: trial.otherAccount.id, to: trial.otherAccount.id, cents: 10 });
  let violation: BalanceViolation | undefined;
  await trial.reuseKey(async (outcome) => {
    const found = await trial.verify();
    const isDropped = found?.kind === 'lost' || found?.kind === 'denied';
    if (!isDropped && (found || outcome !== 'refused')) return outcome !== 'unknown';
    if (keyScope === 'customer') {
      const payment = found?.payment ?? trial.payments[1]!;
      violation = { kind: 'shared-key', payment, times: 0, balance: 0, expected: payment.cents };
    }
    if (keyScope === undefined && isDropped) trial.warnings.add('key-shared-across-customers');
    return false;
  });
  return violation;
};

/**
 * A barrier in the HTTP proxy, which lets `count` requests reach the service at the same moment. If a payment takes
 * several requests, each of them waits for its counterparts.
 */
async function concurrently<Result>(
  { httpProxy }: ServiceUnderTest,
  count: number,
  send: (index: number) => Promise<Result>,
): Promise<readonly Result[]> {
  const waiting: (() => void)[] = [];
  let timer: NodeJS.Timeout | undefined;
  const release = () => waiting.splice(0).forEach((resolve) => resolve());
  httpProxy.rules = {
    beforeRequest: () =>
      new Promise((resolve) => {
        clearTimeout(timer);
        if (waiting.push(resolve) === count) release();
        else timer = setTimeout(release, 50);
      }),
  };
  const results = await Promise.all(Array.from({ length: count }, (_, index) => send(index)));
  httpProxy.rules = {};
  return results;
}

const concurrentDuplicates =
  (count: number): FaultScenario =>
  async (trial, { service }) => {
    await concurrently(service, count, () => trial.pay());
    await trial.payWithRetries();
  };

const concurrentPayments =
  (count: number): FaultScenario =>
  async (trial, { service }) => {
    const outcomes = await concurrently(service, count, (index) => trial.pay(index));
    for (const [index, outcome] of outcomes.entries())
      if (outcome !== 'done') await trial.payWithRetries(index);
  };

/** Delays the dependency's reply to a balance query until a payment has completed. */
const slowRead: FaultScenario = async (trial, { service, background }) => {
  let release: (() => void) | undefined;
  const delayed = new Promise<void>((resolve) => {
    service.interceptor = (statement, connection) => {
      if (!trial.isMentionedIn(statement.payload) && background.has(statementKey(statement, connection)))
        return;
      service.interceptor = undefined;
      release = connection.delayReplies();
      trial.record(`⏸ the reply from ${connection.dependency} is delayed`, 'service');
      // Give the dependency time to execute the query before the payment starts.
      setTimeout(resolve, 20);
    };
  });
  const balance = trial.balance();
  await Promise.race([delayed, balance]);
  service.interceptor = undefined;
  const payment = trial.payWithRetries();
  // If the service has only one connection, the payment waits for the read.
  await Promise.race([payment, sleep(300)]);
  release?.();
  await Promise.all([balance, payment]);
};

/** Restarts the service and retries. It checks an acknowledged payment first, because the retry would hide its loss. */
async function restartAndRetry(
  trial: PaymentTrial,
  service: ServiceUnderTest,
): Promise<BalanceViolation | undefined> {
  await service.kill();
  await service.start(1);
  trial.record('the service has restarted', 'service');
  const violation = trial.results.at(-1)?.outcome === 'done' ? await trial.verify() : undefined;
  if (!violation) await trial.payWithRetries();
  return violation;
}

const killAfterResponse: FaultScenario = async (trial, { service }) => {
  await trial.payWithRetries();
  trial.record('☠ kill -9', 'service');
  return restartAndRetry(trial, service);
};

function cutAt(point: FaultPoint): FaultScenario {
  const scenario: FaultScenario = async (trial, context) => {
    const isReached = await payWithFaultAt(point, trial, context, (connection) => {
      trial.record(`✂ the connection to ${connection.dependency} drops, ${point.description}`, 'service');
      connection.cut();
    });
    if (trial.results.at(-1)!.outcome === 'unknown') await trial.payWithRetries();
    return isReached ? undefined : 'not reached';
  };
  return Object.assign(scenario, { point });
}

function killAt(point: FaultPoint): FaultScenario {
  const scenario: FaultScenario = async (trial, context) => {
    const isReached = await payWithFaultAt(point, trial, context, (connection) => {
      context.service.killNow();
      trial.record(`☠ kill -9, ${point.description}`, 'service');
      connection.cut();
    });
    return isReached ? restartAndRetry(trial, context.service) : 'not reached';
  };
  return Object.assign(scenario, { point });
}

/** For a service without statements to intercept: kills it at moments spread over the median duration of a payment. */
async function timedKills(context: SharedTrialContext): Promise<readonly FaultScenario[]> {
  const durations: number[] = [];
  while (durations.length < 9) {
    const trial = await startPaymentTrial(context);
    const startedAt = performance.now();
    await trial.payWithRetries();
    durations.push(performance.now() - startedAt);
  }
  const median = durations.toSorted((a, b) => a - b)[4]!;
  const count = 12;
  return Array.from({ length: count }, (_, index) => async (trial, { service }) => {
    const delayMs = (median * index) / count;
    let killed: Promise<void> | undefined;
    service.httpProxy.rules = {
      beforeRequest() {
        killed ??= sleep(delayMs).then(() => {
          service.killNow();
          trial.record(`☠ kill -9, ${delayMs.toFixed(1)} ms after the request arrived`, 'service');
        });
      },
    };
    await trial.pay();
    await killed;
    return restartAndRetry(trial, service);
  });
}

const read: FaultExperiment = {
  name: 'read',
  title: 'read the balance right after a payment',
  instances: 1,
  scenarios: () => repeat(5, readAfterWrite),
  usualCause: likelyCauses.staleRead,
};

const sequentialRetry: FaultExperiment = {
  name: 'retry',
  title: 'retry a payment',
  instances: 1,
  scenarios: () => repeat(2, retry),
  usualCause: likelyCauses.noDeduplication,
};

const races: readonly FaultExperiment[] = [
  {
    name: 'concurrent-duplicates',
    title: 'send the same payment several times concurrently',
    instances: 1,
    scenarios: () => repeat(8, concurrentDuplicates(2), concurrentDuplicates(5)),
    usualCause: likelyCauses.checkThenAct,
  },
  {
    name: 'concurrent-payments',
    title: 'send different payments to one account concurrently',
    instances: 1,
    scenarios: () => repeat(8, concurrentPayments(2), concurrentPayments(5)),
    usualCause: likelyCauses.lostUpdate,
  },
];

/** The simplest come first, so that the first finding has the shortest timeline. */
const paymentExperiments: readonly FaultExperiment[] = [
  read,
  sequentialRetry,
  {
    name: 'lost-response',
    title: 'drop the response to a payment, then retry',
    instances: 1,
    scenarios: () => repeat(2, loseResponse),
    usualCause: likelyCauses.unsafeRetry,
  },
  ...races,
  {
    name: 'slow-read',
    title: 'send a payment during a slow balance query',
    instances: 1,
    needsDependency: true,
    async scenarios(context) {
      // Profiling identifies the background traffic, which must not be mistaken for the query.
      await findFaultPoints(context);
      return repeat(2, slowRead);
    },
    usualCause: likelyCauses.staleCacheFill,
  },
  {
    name: 'cut',
    title: 'drop the connection to a dependency during a payment, then retry',
    instances: 1,
    needsDependency: true,
    scenarios: async (context) => (await findFaultPoints(context)).map(cutAt),
    usualCause: likelyCauses.nonAtomic,
  },
  {
    name: 'restart',
    title: 'kill the service after a payment, then retry',
    instances: 1,
    scenarios: () => repeat(2, killAfterResponse),
    usualCause: likelyCauses.notDurable,
  },
  ...[read, sequentialRetry, ...races].map((experiment) => ({
    ...experiment,
    name: `${experiment.name}-2`,
    title: `${experiment.title}, with two instances`,
    instances: 2 as const,
    usualCause: likelyCauses.processLocalState,
  })),
  {
    name: 'kill',
    title: 'kill the service during a payment, then retry',
    instances: 1,
    async scenarios(context) {
      const points = context.service.hasDependencies ? await findFaultPoints(context) : [];
      return points.length > 0 ? points.map(killAt) : timedKills(context);
    },
    usualCause: likelyCauses.nonAtomic,
  },
  {
    name: 'reuse',
    title: 'reuse an idempotency key for another amount, and for another customer',
    instances: 1,
    scenarios: ({ otherAccount }) => [
      reuseKeyWithOtherAmount,
      ...(otherAccount ? [reuseKeyAsOtherCustomer] : []),
    ],
    usualCause: likelyCauses.uncheckedKeyReuse,
  },
];

/** All experiments, in the order in which they run. A refund is tested as a payment in the other direction. */
export const experiments: readonly FaultExperiment[] = [
  ...paymentExperiments,
  ...paymentExperiments
    .filter(({ name }) => !/read|reuse/.test(name))
    .map((experiment) => ({
      ...experiment,
      name: `refund-${experiment.name}`,
      title: experiment.title.replaceAll('payment', 'refund'),
      isRefund: true,
    })),
];

const formerNames = {
  retry: 'again',
  'lost-response': 'lost-answer',
  'concurrent-duplicates': 'together',
  'concurrent-payments': 'many',
};

/** The name that an experiment had in the first version. It's still accepted, and still written to the JSON report. */
export const legacyExperimentName = ({ name }: FaultExperiment): string =>
  Object.entries(formerNames).reduce((text, [current, former]) => text.replace(current, former), name);

/** Looks up an experiment by its current or former name. */
export const findExperiment = (name: string): FaultExperiment | undefined =>
  experiments.find((experiment) => experiment.name === name || legacyExperimentName(experiment) === name);
