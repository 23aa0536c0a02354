/** The terminal report: progress lines, and each finding with its timeline, likely cause and fix. */
import { formatCents } from './account.ts';
import type { BalanceViolation } from './check-balance.ts';
import { serializeRequest, type RecordedRequest } from './http-proxy.ts';
import { condenseLog } from './condense-log.ts';
import type { ServiceTestReport } from './report-schema.ts';
import { knownFaultName, type ExperimentOutcome, type FaultFinding } from './run-experiments.ts';
import {
  hasInjectedFault,
  type ServiceWarningKind,
  type PaymentTrial,
  type TrialEvent,
} from './payment-trial.ts';

export const serviceWarningMessages: Readonly<Record<ServiceWarningKind, string>> = {
  crash: 'The service crashed and had to be restarted. Handle errors on its connections.',
  'key-reuse-ignored':
    'The service acknowledged a different amount with the same idempotency key, and didn’t apply it. Respond with an error such as 422, as Stripe does.',
  'key-shared-across-customers':
    "Idempotency keys are shared across customers: a second customer’s payment with the same key was treated as a duplicate and never applied. That’s safe only if keys are globally unique. Set keyScope: 'customer' in your config to make this a failure, or keyScope: 'global' to accept it.",
};

/** One line for an experiment, and one for each of its known faults and warnings. */
export function formatExperimentOutcome({
  experiment,
  status,
  reason,
  known,
  warnings,
}: ExperimentOutcome): string {
  const notes = [
    ...known.map((finding) => `  Known fault “${knownFaultName(finding)}”: ${findingHeadline(finding)}`),
    ...warnings.map((kind) => `  Warning: ${serviceWarningMessages[kind]}`),
  ];
  const symbol = { passed: notes.length > 0 ? '!' : '✓', failed: '✗', skipped: '–', incomplete: '?' }[status];
  return [`${symbol} ${experiment.title}${reason ? ` (${status}): ${reason}` : ''}`, ...notes].join('\n');
}

/** The last line of a run. */
export function formatVerdictLine(report: ServiceTestReport, seconds: number): string {
  const count = ({ length }: readonly unknown[], noun: string) =>
    length === 0 ? [] : [`${length} ${noun}${length === 1 ? '' : 's'}`];
  const { status, faults, known, warnings, experiments } = report;
  const incomplete = experiments.filter((experiment) => experiment.status === 'incomplete');
  const parts = [
    `${count(faults, 'bug')[0] ?? (known.length > 0 ? 'no new bugs' : 'no bugs')} found`,
    ...count(known, 'known fault'),
    ...count(warnings, 'warning'),
    ...count(incomplete, 'incomplete experiment'),
  ];
  const verdict = { passed: 'Passed', failed: 'Failed', incomplete: 'Incomplete' }[status];
  return `${verdict}: ${parts.join(', ')} (${seconds.toFixed(0)} s).`;
}

/** What happened to the customer's money, in one sentence. */
export function findingHeadline({ violation, experiment }: FaultFinding): string {
  const { kind, payment, times } = violation;
  const effect = {
    twice: `was charged ${times === 2 ? 'twice' : `${times} times`}`,
    lost: 'was acknowledged, but never applied',
    late: 'was acknowledged, but missing from the next balance read',
    stuck: `was ${times > 0 ? 'charged, but ' : ''}never acknowledged, despite retries`,
    denied: 'was reported as a duplicate, but never applied',
    refused: 'was rejected, but charged',
    uneven: 'changed the total of the two accounts',
    'shared-key': 'wasn’t applied, because another customer had used the same key',
  }[kind];
  return experiment.isRefund
    ? `The refund of ${payment.id} ${effect.replaceAll('charged', 'paid out')}.`
    : `Payment ${payment.id} ${effect}.`;
}

export function describeBalanceViolation({ kind, balance, expected }: BalanceViolation): string {
  if (kind === 'uneven')
    return `${formatCents(expected)} left one account, and ${balance} reached the other.`;
  return `The balance changed by ${formatCents(balance)}${balance === expected ? '' : ` instead of ${expected}`}.`;
}

/** @param command the command line that repeats the run */
export function formatFinding(finding: FaultFinding, command: string): string {
  const { trial, violation, diagnosis, scenario, reproduced, reruns, experiment, configHint } = finding;
  const timeline = collapseRepeats(
    trial.events.filter(({ to }) => to !== 'database'),
    ({ text }) => text,
  );
  const width = Math.max(...timeline.map(({ at }) => at.toFixed(0).length));
  const section = (title: string, lines: readonly string[]) =>
    lines.length > 0 ? [title, ...lines.map((line) => `  ${line}`), ''] : [];
  const rerunCount = reruns > 0 ? `Reproduced in ${reproduced} of ${reruns} reruns. ` : '';
  return [
    findingHeadline(finding),
    '',
    ...timeline.map((event) => `  ${event.at.toFixed(0).padStart(width)} ms  ${formatEvent(event)}`),
    '',
    `  ${describeBalanceViolation(violation)}`,
    '',
    ...section('Service log:', condenseLog(trial.log)),
    ...(configHint ? [configHint, ''] : []),
    `Likely cause: ${diagnosis.cause}`,
    `Fix: ${diagnosis.fix}`,
    `Background: the lesson “${diagnosis.lesson.title}” in the Lockstep course.`,
    '',
    ...section('To reproduce it by hand, with your service on port 3000:', reproductionScript(finding)),
    scenario === undefined
      ? 'The balance was correct at first and changed later. To repeat the whole run:'
      : `${rerunCount}To run only this scenario:`,
    `  ${command}${scenario === undefined ? '' : ` --only ${experiment.name}:${scenario}`}`,
    `To accept it as a known fault, add this to your config: known: ['${knownFaultName(finding)}'],`,
  ].join('\n');
}

/** The lines of a shell script. Empty if the finding needs an injected fault or a second instance, which curl can't provide. */
export const reproductionScript = ({ trial, experiment }: FaultFinding): readonly string[] =>
  hasInjectedFault(trial) || experiment.instances > 1 ? [] : trialToCurlScript(trial);

const formatEvent = ({ from, to, text }: TrialEvent): string =>
  to === undefined ? `  ${text}` : `${from === 'client' ? '→' : '←'} ${text}`;

/**
 * Keeps only the first two of a run of identical attempts. An attempt has two lines, or four with a balance
 * read.
 */
function collapseRepeats<Line>(all: readonly Line[], textOf: (line: Line) => string): readonly Line[] {
  const result: Line[] = [];
  for (const line of all) {
    result.push(line);
    for (const length of [2, 4]) {
      const texts = result.slice(-3 * length).map(textOf);
      const repeats = texts.every((text, index) => text === texts[index % length]);
      if (repeats && texts.length === 3 * length) result.splice(-length, length);
    }
  }
  return result;
}

const omittedHeaders =
  /^(host|connection|accept.*|user-agent|content-length|transfer-encoding|sec-fetch-.*|traceparent)$/;

/** A trial's requests as a shell script. It uses new IDs each time it runs. */
export function trialToCurlScript({ requests, accounts, name }: PaymentTrial): readonly string[] {
  const lines = (some: readonly RecordedRequest[]) =>
    linesOf(some).map((line) => withVariables(line, { ID: name, ...accounts }));
  // An account's ID is assigned just before the first request that uses it.
  const opened = Object.entries(accounts).flatMap(([variable, id]) => {
    const sent = requests.findIndex((request) => serializeRequest(request).includes(id));
    const text = `${variable}=${id}   # Replace this with the ID from the response above.`;
    return sent < 0 ? [] : [{ sent, text }];
  });
  let begin = 0;
  return [
    'URL=http://127.0.0.1:3000',
    'ID=$(date +%s)',
    ...opened
      .toSorted((one, other) => one.sent - other.sent)
      .flatMap(({ sent, text }) => [...lines(requests.slice(begin, (begin = sent))), text]),
    ...lines(requests.slice(begin)),
  ];
}

/** Requests that were concurrent become background jobs. */
function linesOf(requests: readonly RecordedRequest[]): readonly string[] {
  const groups: { readonly line: string; readonly joins: boolean; times: number; isParallel: boolean }[] = [];
  for (const request of requests) {
    const line = curlCommand(request);
    const last = groups.at(-1);
    if (last && request.during) last.isParallel = true;
    if (last?.line === line && last.isParallel === request.during) last.times += 1;
    else groups.push({ line, joins: request.during, times: 1, isParallel: request.during });
  }
  const lines = groups.flatMap(({ line, times, isParallel }, index) => {
    // Repeating a read adds nothing.
    const count = line.includes(' -X ') ? times : 1;
    const end = isParallel ? ' &' : '';
    const numbers = Array.from({ length: count }, (_, index) => index + 1).join(' ');
    const text = count > 1 ? `for n in ${numbers}; do ${line}${end || ';'} done` : line + end;
    return isParallel && !groups[index + 1]?.joins ? [text, 'wait'] : [text];
  });
  return collapseRepeats(lines, (line) => line);
}

/** Replaces IDs with shell variables, because the service would deduplicate the original ones. */
function withVariables(line: string, variables: Readonly<Record<string, string>>): string {
  let script = line;
  for (const [variable, id] of Object.entries(variables)) {
    // An account ID such as 10 can't be told apart from an amount.
    if (/^10*$/.test(id)) continue;
    const text = id.replaceAll(/\W/g, '\\$&');
    // A numeric ID must not match part of a longer token.
    const old = new RegExp(/^\d+$/.test(id) ? `(?<![\\w$-])${text}(?![\\w-])` : text, 'g');
    // Variables aren't expanded in single quotes, and JSON needs its own double quotes.
    script = script.replaceAll(/'[^']*'|[^']+/g, (part) => {
      const fresh = part.replaceAll(old, `\${${variable}}`);
      if (fresh === part || !part.startsWith("'")) return fresh;
      return part.includes('"') ? part.replaceAll(old, `'$${variable}'`) : `"${fresh.slice(1, -1)}"`;
    });
  }
  return script;
}

function curlCommand({ method, path, headers, body }: RecordedRequest): string {
  const options = [
    ...(method === 'GET' ? [] : [`-X ${method}`]),
    ...Object.entries(headers).flatMap(([name, value]) =>
      omittedHeaders.test(name) ? [] : [`-H ${shellQuote(`${name}: ${String(value)}`)}`],
    ),
    ...(body === '' ? [] : [`-d ${shellQuote(body)}`]),
  ];
  return ['curl', ...options, `"$URL${path}"`].join(' ');
}

/** Quotes a string for a POSIX shell. */
const shellQuote = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;
