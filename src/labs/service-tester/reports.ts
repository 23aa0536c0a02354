import { causeOf, headline, inWords } from './text-report.ts';
import { endingOf, type Ending, type Report } from './run-experiments.ts';

/** What a run has shown, as plain data: this is what `--json` writes. */
export interface Result {
  readonly ending: Ending;
  readonly experiments: readonly {
    readonly name: string;
    readonly title: string;
    readonly state: 'tried' | 'spared' | 'missed';
    /** Why it was not tried, or not to its end. */
    readonly why?: string;
    readonly seconds: number;
  }[];
  readonly faults: readonly {
    readonly experiment: string;
    readonly headline: string;
    /** As in the terminal. */
    readonly text: string;
    readonly [detail: string]: unknown;
  }[];
}

/** @param repeat the command that repeats the run */
export const resultOf = (report: Report, repeat: string): Result => ({
  ending: endingOf(report),
  experiments: report.outcomes.map(({ experiment: { name, title }, ...rest }) => ({ name, title, ...rest })),
  faults: report.found.map((found) => {
    const { experiment, attempt, fault, place, again, tries } = found;
    const { happenings, requests, log } = attempt;
    return {
      ...{ experiment: experiment.name, headline: headline(found) },
      ...{ text: inWords(found, { doubt: report.doubt, repeat }), ...fault, ...causeOf(found) },
      ...{ place, again, tries, happenings, requests, log },
    };
  }),
});

/** For a CI server: each experiment is a test. The whole run is one if the service could not be tested. */
export function junitOf(result: Result | Error, file: string): string {
  const test = (name: string, seconds: number, inside = '') =>
    `<testcase classname="${escaped(file)}" name="${escaped(name)}" time="${seconds.toFixed(3)}">${inside}</testcase>`;
  const tests =
    result instanceof Error
      ? [
          test(
            'the service can be tested',
            0,
            failure('error', result.message.split('\n')[0]!, result.message),
          ),
        ]
      : result.experiments.map(({ name, title, state, why = '', seconds }) => {
          const faults = result.faults.filter(({ experiment }) => experiment === name);
          const inside = faults.map((fault) => failure('failure', fault.headline, fault.text));
          if (state === 'missed') inside.push(failure('error', why, why));
          if (state === 'spared') inside.push(`<skipped message="${escaped(why)}"/>`);
          return test(title, seconds, inside.join(''));
        });
  const count = (kind: string) => tests.filter((each) => each.includes(`<${kind} `)).length;
  return `<?xml version="1.0" encoding="UTF-8"?>
<testsuites>
<testsuite name="lockstep-mine" tests="${tests.length}" failures="${count('failure')}" errors="${count('error')}" skipped="${count('skipped')}">
${tests.join('\n')}
</testsuite>
</testsuites>
`;
}

const failure = (kind: 'failure' | 'error', message: string, text: string): string =>
  `<${kind} message="${escaped(message)}">${escaped(text)}</${kind}>`;

/** XML allows no other control characters, not even escaped ones. */
const escaped = (text: string): string =>
  text
    // oxlint-disable-next-line no-control-regex
    .replaceAll(/[\u0000-\u0008\u000b\u000c\u000e-\u001f]/g, '')
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('"', '&quot;');
