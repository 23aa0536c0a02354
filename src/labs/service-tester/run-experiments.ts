import { setTimeout as pause } from 'node:timers/promises';
import { money } from './account.ts';
import { openAttempt, type Attempt, type Bank } from './attempt.ts';
import { experiments, type Experiment, type FaultPoint } from './experiments.ts';
import { firstWords, textOf } from './http-proxy.ts';
import { mayEnd, type Fault } from './check-balance.ts';
import type { ServiceUnderTest } from './service-process.ts';
import type { ServiceConfig } from './config.ts';

export interface FaultFinding {
  readonly experiment: Experiment;
  readonly attempt: Attempt;
  readonly fault: Fault;
  /** Which way of the experiment found it, from 1 on. Undefined if the balance changed only later. */
  readonly place: number | undefined;
  /** How many of the next tries failed in the same way. */
  readonly again: number;
  readonly tries: number;
}

export interface TestOptions {
  /** The name of the only experiment, and perhaps the number of its only way, as in “cut:7”. */
  readonly only: string | undefined;
  /** Whether it goes on after the first fault. */
  readonly all: boolean;
  /** When no further experiment begins. */
  readonly minutes: number;
  /** Whether it also runs where the system cannot keep the service away from other servers. */
  readonly unguarded: boolean;
  /** The folder for the log of the service and the picture. By default, the picture lies beside the file. */
  readonly artifacts?: string | undefined;
}

/** What became of an experiment. */
export interface Outcome {
  readonly experiment: Experiment;
  /**
   * - tried: it ran to its end
   * - spared: the file says that such a fault cannot come
   * - missed: it did not run, or only in part, and may hide a fault
   */
  readonly state: 'tried' | 'spared' | 'missed';
  /** Why it was not tried, or not to its end. */
  readonly why?: string;
  readonly seconds: number;
}

export interface Report {
  readonly found: readonly FaultFinding[];
  /** Of all experiments before the first fault, or of those that were asked for. */
  readonly outcomes: readonly Outcome[];
  /** A reason to doubt the description, if something was charged twice. */
  readonly doubt: string | undefined;
}

/** “untested” if nothing was found, but something was missed. */
export type Ending = 'right' | 'faulty' | 'untested';

export function endingOf({ found, outcomes }: Report): Ending {
  if (found.length > 0) return 'faulty';
  return outcomes.some(({ state }) => state === 'missed') ? 'untested' : 'right';
}

const confirmations = 3;
/** A race does not happen each time. */
const repetitions = 10;

/** Under this name, a team can list a fault as known. */
export const nameOf = ({ experiment, fault }: Pick<FaultFinding, 'experiment' | 'fault'>): string =>
  `${experiment.name} ${fault.kind}`;

/**
 * Does one experiment after the other with a service that runs, until one finds a fault.
 *
 * @param tell gets a line about each experiment, and `now` what happens at the moment
 */
export async function runExperiments(
  service: ServiceConfig,
  running: ServiceUnderTest,
  { only, all, minutes }: TestOptions,
  { tell, now }: { readonly tell: (line: string) => void; readonly now: (text: string) => void },
): Promise<Report> {
  const deadline = performance.now() + minutes * 60_000;
  const found: FaultFinding[] = [];
  const right: { readonly experiment: Experiment; readonly attempt: Attempt }[] = [];
  const outcomes: Outcome[] = [];
  const known = new Set(service.known);
  const seen = new Set<string>();
  const [onlyName, onlyPlace] = only?.split(':') ?? [];
  now('Starting the service');
  await running.start(1);
  now('Checking your file');
  const payments = await checkDescription(service, running, undefined);
  const refunds =
    service.refund &&
    (await checkDescription({ ...service, pay: service.refund }, running, service.pay).catch(
      (cause: Error) => {
        throw new Error(`“refund” in your file was tested like “pay”, after a payment.\n${cause.message}`, {
          cause,
        });
      },
    ));
  const { doubt } = payments;
  let instances = 1;
  let areStrangers = false;

  for (const experiment of experiments) {
    const { name, title, isRefund } = experiment;
    if (onlyName === undefined ? isRefund && !refunds : onlyName !== name) continue;
    const began = performance.now();
    const note = (state: Outcome['state'], why?: string) =>
      outcomes.push({ experiment, state, why, seconds: (performance.now() - began) / 1_000 });
    const needless = reasonAgainst(experiment);
    const obstacle = needless ?? obstacleTo(experiment);
    if (obstacle !== undefined) {
      // What was asked for by its name should have run.
      note(needless && only === undefined ? 'spared' : 'missed', obstacle);
      tell(`– ${title}: not tried, because ${obstacle}`);
      continue;
    }
    if (experiment.instances !== instances) {
      await running.kill();
      await running.start((instances = experiment.instances));
    }
    const result = await tryOut(experiment).catch((error: Error) => error);
    running.check();
    if (result instanceof Error) {
      // If the lab had to stop the service, only that reason counts.
      await Promise.race([running.danger, undefined]);
      if (onlyPlace !== undefined) throw result;
      if (instances === 1 && found.length === 0) throw errorIn(experiment, result);
      note('missed', result.message);
      if (instances === 1) {
        tell(errorIn(experiment, result).message);
        break;
      }
      areStrangers = true;
      tell(aboutStrangers(experiment, result));
      continue;
    }
    const { fault, isWhole, endedItself, isSilent } = result;
    if (fault) found.push(fault);
    note(isWhole ? 'tried' : 'missed', isWhole ? undefined : 'the time is up');
    const accepted = [...seen].filter((each) => each.startsWith(`${name} `));
    const remark = isWhole
      ? accepted.map((each) => `, but for a known fault: ${each}`).join('')
      : ': not finished, because the time is up';
    tell(`${fault ? '✗' : isWhole ? '✓' : '–'} ${title}${remark}`);
    if (endedItself)
      tell(
        '  The service ended by itself, and had to be started again. Handle the errors of its connections.',
      );
    if (isSilent && !fault)
      tell(
        '  The service answers “done” to another amount under the same id, and charges nothing. Stripe answers with an error instead.',
      );
    if (fault && !all) break;
  }
  if (found.length === 0) found.push(...(await findLateCharge()));
  const tried = outcomes.flatMap(({ experiment, state }) => (state === 'tried' ? [experiment.name] : []));
  const gone = [...known].filter((each) => !seen.has(each) && tried.includes(each.split(' ')[0]!));
  if (gone.length > 0 && found.length === 0 && onlyPlace === undefined)
    tell(`Not found any more: ${gone.join(', ')}. Delete that from “known” in your file.`);
  return { found, outcomes, doubt };

  function reasonAgainst({ instances, needsBack, isRefund }: Experiment): string | undefined {
    if (isRefund && !refunds) return 'your file has no “refund”';
    if (instances > 1 && service.instances === 1) return 'your file says “instances: 1”';
    if (needsBack && !running.hasBack) return '“behind” names no database';
    return undefined;
  }

  function obstacleTo({ instances }: Experiment): string | undefined {
    if (performance.now() > deadline) return 'the time is up. Give it more with --minutes';
    if (instances > 1 && service.port !== undefined)
      return 'a service with its own “port” can run only once. If there is never a second, write “instances: 1”';
    if (instances > 1 && areStrangers) return 'the second instance does not know what the first has stored';
    return undefined;
  }

  async function tryOut(experiment: Experiment) {
    const bank = bankOf(experiment);
    const places = await experiment.ways(bank);
    const place = onlyPlace === undefined ? undefined : Number(onlyPlace);
    if (place !== undefined && !places[place - 1])
      throw new Error(`“${experiment.name}” has the places 1 to ${places.length} now, and not ${onlyPlace}.`);
    const ways = place === undefined ? places : Array.from({ length: repetitions }, () => places[place - 1]!);
    const end = (fault: FaultFinding | undefined, isWhole = true) => ({
      fault,
      isWhole,
      endedItself,
      isSilent,
    });
    let endedItself = false;
    let isSilent = false;
    const once = async (way: FaultPoint) => {
      const { attempt, fault } = await tryOnce(experiment, way);
      endedItself ||= attempt.endedItself;
      isSilent ||= attempt.isSilent;
      return { attempt, fault };
    };
    /** @returns nothing if the team knows this fault */
    const confirm = async (nth: number, attempt: Attempt, fault: Fault) => {
      const name = nameOf({ experiment, fault });
      if (known.has(name)) return void seen.add(name);
      let again = 0;
      for (let tries = 0; tries < confirmations; tries++) if ((await once(ways[nth]!)).fault) again += 1;
      return end({ experiment, attempt, fault, place: place ?? nth + 1, again, tries: confirmations });
    };
    const locked: { readonly nth: number; readonly attempt: Attempt }[] = [];
    for (const [nth, way] of ways.entries()) {
      if (performance.now() > deadline) return end(undefined, false);
      now(`${experiment.title}: ${nth + 1} of ${ways.length}`);
      const { attempt, fault } = await once(way);
      if (fault && mayEnd(fault)) locked.push({ nth, attempt });
      const found = fault && !mayEnd(fault) && (await confirm(nth, attempt, fault));
      if (found) return found;
    }
    // All locks end in the time of one.
    for (const { nth, attempt } of locked) {
      now(`${experiment.title}: waiting for the end of a lock`);
      const fault = await attempt.outlast();
      const found = fault && (await confirm(nth, attempt, fault));
      if (found) return found;
      if (!fault) right.push({ experiment, attempt });
    }
    return end(undefined);
  }

  function bankOf({ isRefund }: Experiment): Bank {
    return isRefund ? refunds! : payments;
  }

  async function tryOnce(experiment: Experiment, way: FaultPoint) {
    const bank = bankOf(experiment);
    // The service has a connection to its database now, and does not open one inside the next payment.
    if (running.hasBack) await (await openAttempt(bank)).insist();
    const attempt = await openAttempt(bank);
    const early = await way(attempt, running);
    running.front.rules = {};
    const fault = early ?? (await attempt.judge());
    // When something breaks, a service may refuse a payment, as long as it does not charge it.
    if (!fault && attempt.refusal && attempt.happenings.every(({ to }) => to))
      throw new Error(`The service refuses a payment: ${attempt.refusal}`);
    if (!fault) right.push({ experiment, attempt });
    return { attempt, fault };
  }

  /** A retry inside the service may charge again long after its answer. */
  async function findLateCharge(): Promise<readonly FaultFinding[]> {
    now('Reading all balances once more');
    for (const { experiment, attempt } of right) {
      // Two instances that do not know each other may have overwritten these accounts.
      if (areStrangers && experiment.instances > 1) continue;
      attempt.resume();
      const restarts = running.starts - attempt.starts;
      if (restarts > 0) attempt.tell(`☠ killed and started again, ${restarts} times since then`, 'service');
      const fault = await attempt.judge(0);
      if (!fault) continue;
      const isForgotten = restarts > 0 && fault.kind === 'lost';
      const cause = isForgotten ? experiments.find(({ name }) => name === 'restart')! : experiment;
      const name = nameOf({ experiment: cause, fault });
      if (known.has(name)) seen.add(name);
      else return [{ experiment: cause, attempt, fault, place: undefined, again: 0, tries: 0 }];
    }
    return [];
  }
}

/** The file was right before the experiment, so it is not the first suspect. */
const errorIn = ({ title }: Experiment, cause: Error): Error =>
  new Error(
    `${cause.message}\nThis happened in the experiment “${title}”, and not before. Either the service has forgotten the account, or “pay” must return 'unknown' for this answer, so that the client tries again.`,
    { cause },
  );

const aboutStrangers = ({ title }: Experiment, { message }: Error): string =>
  `– ${title}: not finished
  The lab had started a second instance. ${message}
  One instance alone takes payments, so the second does not seem to know what the first has stored.
  If your service never runs twice at the same time, write “instances: 1” in your file. Otherwise let both use one database.`;

/**
 * Makes sure that the description is right, before the service is accused.
 *
 * @param paid only for refunds: makes the payments before them
 * @returns how to pay, and a reason to doubt the file
 */
async function checkDescription(
  service: ServiceConfig,
  running: ServiceUnderTest,
  paid: ServiceConfig['pay'] | undefined,
) {
  const bank = { service, running, sign: 1, other: undefined, paid };
  const attempt = await openAttempt(bank);
  // Many services connect to their database only when they need it. Nothing has been written yet.
  running.check();
  const sent = attempt.requests.length;
  const first = await attempt.pay();
  // Whatever “pay” says: it has paid somebody else, and must not do so again.
  if (attempt.requests.length === sent)
    throw new Error('“pay” in your file sent no request to the address that it gets as “url”.');
  if (first === 'unknown') await attempt.insist();
  const last = attempt.happenings.findLast(({ from }) => from === 'service');
  if (!last?.text.startsWith('done')) {
    const { method, path, answer } =
      attempt.requests.findLast((each) => each.method !== 'GET') ?? attempt.requests[sent]!;
    throw new Error(
      `The first payment was not acknowledged. The service answered ${method} ${path} with ${answer ? firstWords(answer) : 'nothing'}.\n${running.clues()}`,
    );
  }
  const sign = await changeAfter(attempt, 0, 1, service);
  await attempt.insist(1);
  await changeAfter(attempt, sign, 10, service);
  const before = attempt.requests.length;
  await attempt.pay(1);
  const other = (await attempt.other.change()) === 0 ? attempt.other : undefined;
  return { ...bank, sign, other, doubt: doubtAbout(attempt, before) };
}

/** @returns 1 or -1 */
async function changeAfter(attempt: Attempt, before: number, cents: number, { settles = 0 }: ServiceConfig) {
  let change = 0;
  for (const end = performance.now() + 3_000 + settles; performance.now() < end; await pause(20)) {
    change = (await attempt.balance()) - before;
    if (Math.abs(change) === cents) return Math.sign(change);
    if (change !== 0) break;
  }
  const what = change === 0 ? 'did not change the balance' : `changed the balance by ${change}`;
  const { answer } = attempt.requests.findLast(({ method }) => method === 'GET') ?? {};
  const said = answer ? ` The balance was read from: ${firstWords(answer)}.` : '';
  throw new Error(
    `A payment of ${money(cents)} ${what}.${said} Check that “pay” sends each payment once, and that “balance” answers in cents.`,
  );
}

/** A client that makes a new id for each try turns every repetition into a new payment. */
function doubtAbout({ requests }: Attempt, before: number): string | undefined {
  const first = requests.slice(0, before).map(textOf);
  return requests.slice(before).every((request) => first.includes(textOf(request)))
    ? undefined
    : 'Look at “pay” first: it repeated a payment with a different request. If its id is new, the service cannot know that it has the payment.';
}
