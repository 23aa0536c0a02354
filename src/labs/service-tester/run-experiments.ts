/** The test runner: calibrates against the config, runs each experiment's scenarios, and confirms what they find. */
import { setTimeout as sleep } from 'node:timers/promises';
import { formatCents } from './account.ts';
import { diagnoseViolation, type LikelyCause } from './diagnose.ts';
import { mayBeAbandonedLock, type BalanceViolation } from './check-balance.ts';
import { awaitHook, type ServiceConfig } from './config.ts';
import { experiments, findExperiment, type FaultExperiment, type FaultScenario } from './experiments.ts';
import { serializeRequest, summarizeResponse } from './http-proxy.ts';
import type { ServiceUnderTest } from './service-process.ts';
import {
  hasInjectedFault,
  startPaymentTrial,
  type SharedTrialContext,
  type ServiceWarningKind,
  type PaymentTrial,
} from './payment-trial.ts';

/** A bug, with the trial that shows it. */
export interface FaultFinding {
  /** The experiment that reproduces it. */
  readonly experiment: FaultExperiment;
  /** The experiment that was running. It differs from `experiment` if a symptom led to a clearer reproduction. */
  readonly foundBy: FaultExperiment;
  readonly trial: PaymentTrial;
  readonly violation: BalanceViolation;
  readonly diagnosis: LikelyCause;
  /** The number of the scenario, from 1. Undefined if the balance was correct at first and changed later. */
  readonly scenario: number | undefined;
  /** How many of the `reruns` failed too. */
  readonly reproduced: number;
  readonly reruns: number;
  /** Set if the config, not the service, is the likely cause. */
  readonly configHint: string | undefined;
}

export interface ServiceTestOptions {
  /** Runs only this experiment, or only one of its scenarios, as in `cut:7`. */
  readonly only: string | undefined;
  /** Continues after the first finding. */
  readonly all: boolean;
  /** No scenario starts after this many minutes. */
  readonly minutes: number;
  /** Runs without network isolation. */
  readonly unguarded: boolean;
  /** The folder for the service's log and the HTML report. By default, the report is written next to the config. */
  readonly artifacts?: string | undefined;
}

export interface ExperimentOutcome {
  readonly experiment: FaultExperiment;
  /**
   * - passed, failed: it found no new bug, or it found one
   * - skipped: it doesn't apply to this service
   * - incomplete: some or all of it didn't run, so it can hide a bug
   */
  readonly status: 'passed' | 'failed' | 'skipped' | 'incomplete';
  /** Why it was skipped or is incomplete. */
  readonly reason?: string | undefined;
  readonly seconds: number;
  readonly warnings: readonly ServiceWarningKind[];
  /** The findings that the config lists in `known`, one per name. */
  readonly known: readonly FaultFinding[];
}

export interface ExperimentResults {
  readonly findings: readonly FaultFinding[];
  /** One for each selected experiment, up to the first finding unless `all` is set. */
  readonly outcomes: readonly ExperimentOutcome[];
  /** The entries of `known` that no longer fail. */
  readonly fixed: readonly string[];
}

/** Receives results as soon as they're known. */
export interface ExperimentListener {
  onStatus(text: string): void;
  onOutcome(outcome: ExperimentOutcome): void;
  onFinding(finding: FaultFinding): void;
}

const confirmationRuns = 3;
/** How often `--only cut:7` repeats its scenario, since a race doesn't happen every time. */
const singleScenarioRuns = 10;
/** How many payments get the chance to reach a fault point before it counts as not tested. */
const maxInjectionAttempts = 4;
const outOfTime = 'the time limit was reached. Raise it with --minutes';

/** The name under which `known` lists a finding. */
export const knownFaultName = ({
  experiment,
  violation,
}: Pick<FaultFinding, 'experiment' | 'violation'>): string => `${experiment.name} ${violation.kind}`;

/**
 * Starts the service and runs the experiments in order.
 *
 * @throws Error if the service can't be tested, with a message that says what to change
 */
export async function runExperiments(
  config: ServiceConfig,
  service: ServiceUnderTest,
  { only, all, minutes }: ServiceTestOptions,
  listener: ExperimentListener,
): Promise<ExperimentResults> {
  const deadline = performance.now() + minutes * 60_000;
  const findings: FaultFinding[] = [];
  const outcomes: (ExperimentOutcome & { known: FaultFinding[] })[] = [];
  const passedTrials: { readonly experiment: FaultExperiment; readonly trial: PaymentTrial }[] = [];
  const knownNames = new Set(
    config.known?.map((entry) => entry.replace(/^\S+/, (name) => findExperiment(name)?.name ?? name)),
  );
  const [onlyName, onlyScenario] = only?.split(':') ?? [];
  listener.onStatus('Starting the service');
  await service.start(1);
  listener.onStatus('Checking your config');
  try {
    await awaitHook('setup', config.setup?.(service.url));
  } catch (cause) {
    throw new Error(`“setup” in your config failed: ${(cause as Error).message}`, { cause });
  }
  const payments = await calibrate(config, service, undefined);
  const refunds =
    config.refund &&
    (await calibrate({ ...config, pay: config.refund }, service, config.pay).catch((cause: Error) => {
      throw new Error(`“refund” in your config was checked like “pay”, after a payment.\n${cause.message}`, {
        cause,
      });
    }));
  const contextOf = ({ isRefund }: FaultExperiment) => (isRefund ? refunds! : payments);
  let instances = 1;
  let instancesShareState = true;
  // These two collect for the experiment that's running.
  let warnings = new Set<ServiceWarningKind>();
  let known: FaultFinding[] = [];

  for (const experiment of experiments) {
    if (onlyName === undefined ? experiment.isRefund && !refunds : findExperiment(onlyName) !== experiment)
      continue;
    const startedAt = performance.now();
    warnings = new Set();
    known = [];
    const finish = (status: ExperimentOutcome['status'], reason?: string) => {
      const seconds = (performance.now() - startedAt) / 1_000;
      outcomes.push({ experiment, status, reason, seconds, warnings: [...warnings], known });
      listener.onOutcome(outcomes.at(-1)!);
    };
    const skipReason = reasonToSkip(experiment);
    const blocker = skipReason ?? reasonBlocked(experiment);
    if (blocker !== undefined) {
      // An experiment that was requested by name should have run.
      finish(skipReason && only === undefined ? 'skipped' : 'incomplete', blocker);
      continue;
    }
    if (experiment.instances !== instances) {
      await service.kill();
      await service.start((instances = experiment.instances));
    }
    const result = await runExperiment(experiment).catch((error: Error) => error);
    service.checkConnections();
    if (result instanceof Error) {
      // If a safety check stopped the service, report that instead.
      await Promise.race([service.aborted, undefined]);
      if (onlyScenario !== undefined) throw result;
      if (instances === 1 && findings.length === 0) throw errorDuring(experiment, result);
      finish('incomplete', instances === 1 ? errorDuring(experiment, result).message : unsharedState(result));
      if (instances === 1) break;
      instancesShareState = false;
    } else if (result.finding) {
      finish('failed');
      report(result.finding);
      if (!all) break;
    } else finish(result.untested ? 'incomplete' : 'passed', result.untested);
  }
  if (findings.length === 0) await recheckBalances();
  const stillFailing = outcomes.flatMap((outcome) => outcome.known.map(knownFaultName));
  const fixed = [...knownNames].filter(
    (name) =>
      findings.length === 0 &&
      onlyScenario === undefined &&
      !stillFailing.includes(name) &&
      outcomes.some(
        ({ experiment, status }) => status === 'passed' && name.startsWith(`${experiment.name} `),
      ),
  );
  return { findings, outcomes, fixed };

  function report(finding: FaultFinding): void {
    findings.push(finding);
    listener.onFinding(finding);
  }

  /** The outcome of the same experiment with one instance, if this one has two. */
  function singleInstanceOutcome({ name }: FaultExperiment): ExperimentOutcome | undefined {
    return outcomes.find(({ experiment }) => `${experiment.name}-2` === name);
  }

  function reasonToSkip(experiment: FaultExperiment): string | undefined {
    if (experiment.isRefund && !refunds) return 'your config has no “refund”';
    if (experiment.instances > 1 && config.instances === 1) return 'your config says “instances: 1”';
    if (experiment.needsDependency && !service.hasDependencies) return 'your config has no “dependencies”';
    if (singleInstanceOutcome(experiment)?.status === 'failed') return 'it already fails with one instance';
    return undefined;
  }

  function reasonBlocked(experiment: FaultExperiment): string | undefined {
    if (performance.now() > deadline) return outOfTime;
    if (experiment.instances === 1) return undefined;
    if (config.port !== undefined)
      return 'a service with a fixed “port” can’t run twice. If there’s never a second instance, set “instances: 1”';
    return instancesShareState ? undefined : 'the second instance doesn’t see the first one’s data';
  }

  /** Stops at the first new finding. `untested` says what couldn't be tested. */
  async function runExperiment(
    experiment: FaultExperiment,
  ): Promise<{ finding?: FaultFinding; untested?: string }> {
    const scenarios = await experiment.scenarios(contextOf(experiment));
    if (scenarios.length === 0)
      return {
        untested:
          'no statement of a payment was seen. Check that the service uses the addresses in “dependencies”',
      };
    if (onlyScenario !== undefined && !scenarios[Number(onlyScenario) - 1])
      throw new Error(
        `“${experiment.name}” has scenarios 1 to ${scenarios.length}, so there’s no ${onlyScenario}.`,
      );
    const indexes =
      onlyScenario === undefined
        ? [...scenarios.keys()]
        : Array.from({ length: singleScenarioRuns }, () => Number(onlyScenario) - 1);
    const locked: { readonly index: number; readonly trial: PaymentTrial }[] = [];
    const unreached = new Set<string>();
    for (const [position, index] of indexes.entries()) {
      if (performance.now() > deadline) return { untested: outOfTime };
      listener.onStatus(`${experiment.title}: ${position + 1} of ${indexes.length}`);
      const scenario = scenarios[index]!;
      const result = await runScenario(experiment, scenario);
      if (!result) unreached.add(`${experiment.name}:${index + 1} (${scenario.point?.description})`);
      else if (result.violation && mayBeAbandonedLock(result.violation))
        locked.push({ index, trial: result.trial });
      else if (result.violation) {
        const finding = await confirm(experiment, scenarios, index, result.trial, result.violation);
        if (finding) return { finding };
      }
    }
    // Waiting for locks comes last, so that they all expire during the same wait.
    for (const { index, trial } of locked) {
      listener.onStatus(`${experiment.title}: waiting for a lock to expire`);
      const violation = await trial.verifyAfterLockTimeout();
      const finding = violation && (await confirm(experiment, scenarios, index, trial, violation));
      if (finding) return { finding };
      if (!violation) passedTrials.push({ experiment, trial });
    }
    if (unreached.size === 0) return {};
    return {
      untested: `these fault points weren’t tested, because no payment reached them: ${[...unreached].join('; ')}`,
    };
  }

  /** Returns undefined if no payment reached the scenario's fault point. */
  async function runScenario(experiment: FaultExperiment, scenario: FaultScenario) {
    const context = contextOf(experiment);
    for (let attempt = 0; attempt < maxInjectionAttempts; attempt++) {
      // A warm-up payment, so that the service has reconnected after the previous fault.
      if (service.hasDependencies) await (await startPaymentTrial(context)).payWithRetries();
      const trial = await startPaymentTrial(context);
      const early = await scenario(trial, context);
      service.httpProxy.rules = {};
      if (early === 'not reached') continue;
      const violation = early ?? (await trial.verify());
      for (const warning of trial.warnings) warnings.add(warning);
      // After a fault, a service can reject a payment, as long as it doesn't apply it.
      if (!violation && trial.rejection && !hasInjectedFault(trial))
        throw new Error(`The service rejected a payment: ${trial.rejection}`);
      if (!violation) passedTrials.push({ experiment, trial });
      return { trial, violation };
    }
    return undefined;
  }

  function toFinding(
    experiment: FaultExperiment,
    trial: PaymentTrial,
    violation: BalanceViolation,
  ): FaultFinding {
    // If one instance has the same bug, a second instance isn't the cause.
    const single = singleInstanceOutcome(experiment);
    const { usualCause } = single?.known.length ? single.experiment : experiment;
    return {
      ...{ experiment, foundBy: experiment, trial, violation, scenario: undefined, reproduced: 0, reruns: 0 },
      diagnosis: diagnoseViolation(violation, trial, usualCause),
      configHint: violation.kind === 'twice' ? contextOf(experiment).configHint : undefined,
    };
  }

  /** Adds a finding to `list` if the config lists it as known. */
  function acceptIfKnown(finding: FaultFinding, list: FaultFinding[]): boolean {
    const name = knownFaultName(finding);
    if (knownNames.has(name) && !list.some((other) => knownFaultName(other) === name)) list.push(finding);
    return knownNames.has(name);
  }

  /** Reruns a scenario that failed. Returns undefined if the failure is a known one. */
  async function confirm(
    experiment: FaultExperiment,
    scenarios: readonly FaultScenario[],
    index: number,
    trial: PaymentTrial,
    violation: BalanceViolation,
  ): Promise<FaultFinding | undefined> {
    let finding: FaultFinding = { ...toFinding(experiment, trial, violation), scenario: index + 1 };
    if (acceptIfKnown(finding, known)) return undefined;
    let scenario = scenarios[index]!;
    const isAmbiguous =
      violation.kind === 'late' || (violation.kind === 'lost' && /restart/.test(experiment.name));
    const clearer = isAmbiguous && service.hasDependencies ? await probeEarlyResponse(experiment) : undefined;
    if (clearer) ({ finding, scenario } = clearer);
    if (acceptIfKnown(finding, known)) return undefined;
    let reproduced = 0;
    for (let run = 0; run < confirmationRuns; run++)
      if ((await runScenario(finding.experiment, scenario))?.violation) reproduced += 1;
    return { ...finding, reproduced, reruns: confirmationRuns };
  }

  /**
   * A service that responds before it commits can show a stale read, or lose a payment in a restart, by chance.
   * Dropping its last statements tells this apart from a cache or in-memory state, and reproduces it reliably.
   */
  async function probeEarlyResponse(foundBy: FaultExperiment) {
    const cut = findExperiment(foundBy.isRefund ? 'refund-cut' : 'cut')!;
    const scenarios = await cut.scenarios(contextOf(cut));
    for (const [index, scenario] of [...scenarios.entries()].toReversed()) {
      if (scenario.point?.lose !== 'request') continue;
      const result = await runScenario(cut, scenario);
      if (!result) continue;
      // The service waits for this statement, so it waits for the earlier ones too.
      if (!result.trial.wasAcknowledgedBeforeFault) break;
      if (result.violation?.kind !== 'lost') continue;
      return {
        scenario,
        finding: { ...toFinding(cut, result.trial, result.violation), foundBy, scenario: index + 1 },
      };
    }
    return undefined;
  }

  /** A retry inside the service can apply a payment again long after the response. */
  async function recheckBalances(): Promise<void> {
    listener.onStatus('Checking all balances again');
    for (const { experiment, trial } of passedTrials) {
      // Instances that don't share their state can have overwritten these accounts.
      if (!instancesShareState && experiment.instances > 1) continue;
      const position = outcomes.findIndex((outcome) => outcome.experiment === experiment);
      if (position < 0) continue;
      trial.resume();
      const restarts = service.starts - trial.starts;
      if (restarts > 0) trial.record(`☠ restarts since then: ${restarts}`, 'service');
      const violation = await trial.verify(0);
      if (!violation) continue;
      const cause = restarts > 0 && violation.kind === 'lost' ? findExperiment('restart')! : experiment;
      const finding = { ...toFinding(cause, trial, violation), foundBy: experiment };
      const listed = outcomes.some((outcome) =>
        outcome.known.map(knownFaultName).includes(knownFaultName(finding)),
      );
      if (listed || acceptIfKnown(finding, outcomes[position]!.known)) continue;
      outcomes[position] = { ...outcomes[position]!, status: 'failed' };
      return report(finding);
    }
  }
}

/** The config worked before this experiment, so it isn't the first suspect. */
const errorDuring = ({ title }: FaultExperiment, cause: Error): Error =>
  new Error(
    `${cause.message}\nThis first happened in the experiment “${title}”. Either the service has lost the account, or “pay” must return 'unknown' for this response, so that the client retries.`,
    { cause },
  );

const unsharedState = ({ message }: Error): string =>
  `the second instance doesn’t seem to see the first one’s data.
  ${message}
  If there’s never a second instance, set “instances: 1” in your config. Otherwise, let both use the same database`;

/**
 * Sends two payments without faults, to check the config before the service is blamed for anything.
 *
 * @param prepay only for refunds: makes the payments to refund
 * @throws Error if a payment isn't acknowledged, or doesn't change the balance by its amount
 */
async function calibrate(
  config: ServiceConfig,
  service: ServiceUnderTest,
  prepay: ServiceConfig['pay'] | undefined,
): Promise<SharedTrialContext & { readonly configHint: string | undefined }> {
  const context = {
    config,
    service,
    prepay,
    sign: 1,
    otherAccount: undefined,
    observedLagMs: 0,
    background: new Set<string>(),
  };
  const trial = await startPaymentTrial(context);
  // Many services connect to their database lazily. Nothing has been written yet.
  service.checkConnections();
  const firstRequest = trial.requests.length;
  const outcome = await trial.pay();
  // Whatever `pay` returned, it has paid somewhere else and must not be called again.
  if (trial.requests.length === firstRequest)
    throw new Error('“pay” in your config sent no request to “url”.');
  if (outcome === 'unknown') await trial.payWithRetries();
  if (trial.results.at(-1)!.outcome !== 'done') {
    const {
      method,
      path,
      answer: response,
    } = trial.requests.findLast((request) => request.method !== 'GET') ?? trial.requests[firstRequest]!;
    throw new Error(
      `The first payment wasn’t acknowledged. The service responded to ${method} ${path} with ${response ? summarizeResponse(response) : 'nothing'}.\n${service.diagnostics()}`,
    );
  }
  const first = await waitForChange(trial, 0, 1, config);
  await trial.payWithRetries(1);
  const second = await waitForChange(trial, first.sign, 10, config);
  const retryOffset = trial.requests.length;
  await trial.pay(1);
  return {
    ...context,
    sign: first.sign,
    observedLagMs: Math.max(first.lagMs, second.lagMs),
    otherAccount: (await trial.otherAccount.change()) === 0 ? trial.otherAccount : undefined,
    configHint: checkRetryIsIdentical(trial, retryOffset),
  };
}

/** Waits until the balance differs from `previous` by `cents`. The sign of the change is 1 or -1. */
async function waitForChange(
  trial: PaymentTrial,
  previous: number,
  cents: number,
  { consistencyDelayMs = 0 }: ServiceConfig,
) {
  let change = 0;
  const startedAt = performance.now();
  for (let lagMs = 0; lagMs < 3_000 + consistencyDelayMs; lagMs = performance.now() - startedAt) {
    change = (await trial.balance()) - previous;
    if (Math.abs(change) === cents) return { sign: Math.sign(change), lagMs };
    if (change !== 0) break;
    await sleep(20);
  }
  const effect = change === 0 ? 'didn’t change the balance' : `changed the balance by ${change}`;
  const response = trial.requests.findLast(({ method }) => method === 'GET')?.answer;
  const source = response ? ` The balance was read from: ${summarizeResponse(response)}.` : '';
  const hint =
    change === 0 ? ' If the service applies payments asynchronously, set “consistencyDelayMs”.' : '';
  throw new Error(
    `A payment of ${formatCents(cents)} ${effect}.${source} Check that “pay” sends each payment once, and that “balance” returns cents.${hint}`,
  );
}

/** A client that generates a new key for each attempt turns every retry into a new payment. */
function checkRetryIsIdentical({ requests }: PaymentTrial, retryOffset: number): string | undefined {
  const earlier = requests.slice(0, retryOffset).map(serializeRequest);
  return requests.slice(retryOffset).every((request) => earlier.includes(serializeRequest(request)))
    ? undefined
    : 'Check “pay” first: it retried a payment with a different request. If the idempotency key changes, the service can’t recognize the retry.';
}
