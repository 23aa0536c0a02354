import { money } from './account.ts';
import type { Attempt, Happening } from './attempt.ts';
import { experiments, type Experiment } from './experiments.ts';
import { textOf, type Request } from './http-proxy.ts';
import { nameOf, type FaultFinding } from './run-experiments.ts';
import { ownLines } from './log.ts';
import { mayEnd, type Fault } from './check-balance.ts';

/** What happened, in money. */
export function headline({ fault, experiment }: FaultFinding): string {
  const { kind, payment, times } = fault;
  const what = {
    twice: `was charged ${times === 2 ? 'twice' : `${times} times`}`,
    lost: 'was acknowledged, but the balance does not have it',
    late: 'was acknowledged, but the next balance did not have it',
    stuck: `was ${times > 0 ? 'charged, but ' : ''}never acknowledged, though it was sent again and again`,
    denied: 'is known to the service, but the balance does not have it',
    refused: 'was refused, but charged',
    uneven: 'has changed the sum of the two accounts',
  }[kind];
  return experiment.isRefund
    ? `The refund of ${payment.id} ${what.replaceAll('charged', 'paid out')}.`
    : `Payment ${payment.id} ${what}.`;
}

export function balanceInWords({ kind, balance, expected }: Fault): string {
  if (kind === 'uneven') return `${money(expected)} left one account, and ${balance} reached the other.`;
  return `The balance is ${money(balance)}.${balance === expected ? '' : ` It should be ${expected}.`}`;
}

/** What a fault usually means, and the lesson with the repair. */
export function causeOf({
  experiment,
  fault,
  attempt,
}: FaultFinding): Pick<Experiment, 'meaning' | 'lesson'> {
  if (fault.kind === 'late') return experiments.find(({ name }) => name === 'read')!;
  if (fault.kind === 'uneven') return { ...experiment, meaning: halfWay };
  if (fault.kind === 'refused') {
    const first = attempt.happenings.find(({ to }) => to === 'client');
    return { ...experiment, meaning: first?.text.startsWith('refused') ? tooEarly : repeated };
  }
  if (!mayEnd(fault)) return experiment;
  const seconds = (attempt.happenings.at(-1)!.at / 1_000).toFixed(0);
  const { status = 500 } = attempt.requests.findLast(({ method }) => method !== 'GET')?.answer ?? {};
  const meaning = status < 500 ? begun : failing;
  return { ...experiment, meaning: `${meaning} Nothing has ended this state in ${seconds} seconds.` };
}

const halfWay =
  'The service takes the money from one account, and gives it to the other in a second step. Put both into one transaction.';
const tooEarly =
  'The service takes a timeout, or a broken connection, for a “no”. The money may have moved all the same. It must find out before it answers, or say that it does not know yet.';
const repeated =
  'The service refuses a payment that it already has. A client that has not heard the first answer believes that nothing was paid. Give the first answer again, or 409.';
const begun =
  'The service has noted that it began the payment, and refuses to begin again. If your locks last longer than the lab has waited, write for example “locks: 200_000” in your file.';
const failing =
  'What the first try has left behind makes the next ones fail. The log of the service may name the line.';

/** A finding as text, for the terminal. */
export function inWords(
  found: FaultFinding,
  { doubt, repeat }: { doubt: string | undefined; repeat: string },
): string {
  const { attempt, fault, place, again, tries, experiment } = found;
  const { meaning, lesson } = causeOf(found);
  const told = withoutRepeats(
    attempt.happenings.filter(({ to }) => to !== 'database'),
    ({ text }) => text,
  );
  const printed = ownLines(attempt.log);
  const width = Math.max(...told.map(({ at }) => at.toFixed(0).length));
  return [
    headline(found),
    '',
    ...told.map(({ at, ...rest }) => `  ${at.toFixed(0).padStart(width)} ms  ${lineOf(rest)}`),
    '',
    `  ${balanceInWords(fault)}`,
    '',
    ...(printed.length > 0
      ? ['What the service has printed meanwhile:', ...printed.map((line) => `  ${line}`), '']
      : []),
    ...(doubt && fault.kind === 'twice' ? [doubt, ''] : []),
    `What it usually means: ${meaning}`,
    `The lesson with the repair: “${lesson.title}”, ${lesson.path}`,
    '',
    'The same requests by hand, if your service listens at port 3000:',
    ...curlLines(attempt).map((line) => `  ${line}`),
    '',
    tries > 0
      ? `It happened again in ${again} of ${tries} tries. To repeat it:`
      : 'The balance was right at first, and changed later. The whole run may repeat it:',
    `  ${repeat}${place === undefined ? '' : ` --only ${experiment.name}:${place}`}`,
    `To accept it for now, write in your file: known: ['${nameOf(found)}'],`,
  ].join('\n');
}

const lineOf = ({ from, to, text }: Pick<Happening, 'from' | 'to' | 'text'>): string =>
  to === undefined ? `  ${text}` : `${from === 'client' ? '→' : '←'} ${text}`;

/** Leaves out what repeats itself: of three equal tries, the second. A try has two lines, or four with a balance. */
function withoutRepeats<Line>(all: readonly Line[], textOf: (line: Line) => string): readonly Line[] {
  const kept: Line[] = [];
  for (const line of all) {
    kept.push(line);
    for (const length of [2, 4]) {
      const texts = kept.slice(-3 * length).map(textOf);
      const repeats = texts.every((text, nth) => text === texts[nth % length]);
      if (repeats && texts.length === 3 * length) kept.splice(-length, length);
    }
  }
  return kept;
}

const unimportant =
  /^(host|connection|accept.*|user-agent|content-length|transfer-encoding|sec-fetch-.*|traceparent)$/;

/** The requests of the clients as a script, with comments where something else happened. Each run of it pays anew. */
export function curlLines({ requests, accounts, happenings, name }: Attempt): readonly string[] {
  const lines = (some: readonly Request[]) =>
    linesOf(some).map((line) => withVariables(line, { ID: name, ...accounts }));
  // The first request that names an account follows the one that has opened it.
  const opened = Object.entries(accounts).flatMap(([variable, id]) => {
    const sent = requests.findIndex((request) => textOf(request).includes(id));
    const text = `${variable}=${id}   # Write the id that the service has answered now.`;
    return sent < 0 ? [] : [{ sent, text }];
  });
  const broken = happenings.flatMap(({ to, sent, text }) =>
    to === undefined ? [{ sent, text: `# ${text}` }] : [],
  );
  let begin = 0;
  return [
    'URL=http://127.0.0.1:3000',
    'ID=$(date +%s)',
    ...[...opened, ...broken]
      .toSorted((one, other) => one.sent - other.sent)
      .flatMap(({ sent, text }) => [...lines(requests.slice(begin, (begin = sent))), text]),
    ...lines(requests.slice(begin)),
  ];
}

/** Requests that were on their way together run together in a shell, too. */
function linesOf(requests: readonly Request[]): readonly string[] {
  const groups: { readonly line: string; readonly joins: boolean; times: number; isParallel: boolean }[] = [];
  for (const request of requests) {
    const line = curlOf(request);
    const last = groups.at(-1);
    if (last && request.during) last.isParallel = true;
    if (last?.line === line && last.isParallel === request.during) last.times += 1;
    else groups.push({ line, joins: request.during, times: 1, isParallel: request.during });
  }
  const lines = groups.flatMap(({ line, times, isParallel }, nth) => {
    // To read a balance once is enough.
    const count = line.includes(' -X ') ? times : 1;
    const end = isParallel ? ' &' : '';
    const numbers = Array.from({ length: count }, (_, nth) => nth + 1).join(' ');
    const text = count > 1 ? `for n in ${numbers}; do ${line}${end || ';'} done` : line + end;
    return isParallel && !groups[nth + 1]?.joins ? [text, 'wait'] : [text];
  });
  return withoutRepeats(lines, (line) => line);
}

/** The service has seen the old ids. */
function withVariables(line: string, variables: Readonly<Record<string, string>>): string {
  let script = line;
  for (const [variable, id] of Object.entries(variables)) {
    // An account “10” could be an amount.
    if (/^10*$/.test(id)) continue;
    const text = id.replaceAll(/\W/g, '\\$&');
    // A number may be a part of something else.
    const old = new RegExp(/^\d+$/.test(id) ? `(?<![\\w$-])${text}(?![\\w-])` : text, 'g');
    // Between single quotes, a shell knows no variables, and JSON needs its own double quotes.
    script = script.replaceAll(/'[^']*'|[^']+/g, (part) => {
      const fresh = part.replaceAll(old, `\${${variable}}`);
      if (fresh === part || !part.startsWith("'")) return fresh;
      return part.includes('"') ? part.replaceAll(old, `'$${variable}'`) : `"${fresh.slice(1, -1)}"`;
    });
  }
  return script;
}

function curlOf({ method, path, headers, body }: Request): string {
  const options = [
    ...(method === 'GET' ? [] : [`-X ${method}`]),
    ...Object.entries(headers).flatMap(([name, value]) =>
      unimportant.test(name) ? [] : [`-H ${quoted(`${name}: ${String(value)}`)}`],
    ),
    ...(body === '' ? [] : [`-d ${quoted(body)}`]),
  ];
  return ['curl', ...options, `"$URL${path}"`].join(' ');
}

/** For a shell. */
const quoted = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;
