/** The machine-readable reports: JSON and JUnit XML. */
import { legacyExperimentName } from './experiments.ts';
import { knownFaultName, type ExperimentResults, type FaultFinding } from './run-experiments.ts';
import { formatFinding, findingHeadline, serviceWarningMessages } from './text-report.ts';
import type { ReportedFault, ServiceTestReport } from './report-schema.ts';

const formerEndings = { passed: 'right', failed: 'faulty', incomplete: 'untested' } as const;
const formerStates = { passed: 'tried', failed: 'tried', skipped: 'spared', incomplete: 'missed' } as const;

/** @param command the command line that repeats the run */
export function createReport({ findings, outcomes }: ExperimentResults, command: string): ServiceTestReport {
  const isIncomplete = outcomes.some((outcome) => outcome.status === 'incomplete');
  const overall = findings.length > 0 ? 'failed' : isIncomplete ? 'incomplete' : 'passed';
  return {
    status: overall,
    ending: formerEndings[overall],
    experiments: outcomes.map(({ experiment, status, reason, seconds }) => ({
      ...{ id: experiment.name, title: experiment.title, status, reason, seconds },
      ...{ name: legacyExperimentName(experiment), state: formerStates[status], why: reason },
    })),
    faults: findings.map((finding) => toReportedFault(finding, command)),
    known: outcomes.flatMap(({ known }) => known.map((finding) => toReportedFault(finding, command))),
    warnings: outcomes.flatMap(({ experiment, warnings }) =>
      warnings.map((kind) => ({
        experimentId: experiment.name,
        kind,
        message: serviceWarningMessages[kind],
      })),
    ),
  };
}

function toReportedFault(finding: FaultFinding, command: string): ReportedFault {
  const { experiment, foundBy, trial, violation, diagnosis, scenario, reproduced, reruns } = finding;
  return {
    knownName: knownFaultName(finding),
    experimentId: foundBy.name,
    headline: findingHeadline(finding),
    text: formatFinding(finding, command),
    ...violation,
    ...diagnosis,
    ...{ scenario, reproduced, reruns, timeline: trial.events, requests: trial.requests, log: trial.log },
    // The fields of the first version.
    ...{ experiment: legacyExperimentName(experiment), meaning: `${diagnosis.cause} ${diagnosis.fix}` },
    ...{ name: legacyExperimentName(experiment), title: experiment.title, instances: experiment.instances },
    ...{ place: scenario, again: reproduced, tries: reruns, happenings: trial.events },
  };
}

/**
 * Each experiment is a test case. A known fault makes it skipped, as pytest reports an expected failure, and warnings
 * are its output. If the service couldn't be tested, there's a single test case with that error.
 */
export function toJUnit(report: ServiceTestReport | Error, file: string): string {
  const testCase = (name: string, seconds: number, children: readonly string[]) =>
    `<testcase classname="${escapeXml(file)}" name="${escapeXml(name)}" time="${seconds.toFixed(3)}">${children.join('')}</testcase>`;
  const cases =
    report instanceof Error
      ? [
          testCase('the service can be tested', 0, [
            element('error', report.message.split('\n')[0]!, report.message),
          ]),
        ]
      : report.experiments.map(({ id, title, status, reason = '', seconds }) => {
          const ofThisExperiment = <Item extends { experimentId: string }>(items: readonly Item[]) =>
            items.filter(({ experimentId }) => experimentId === id);
          const children = ofThisExperiment(report.faults).map((fault) =>
            element('failure', fault.headline, fault.text),
          );
          const known = ofThisExperiment(report.known);
          const knownLines = known.map((fault) => `Known fault “${fault.knownName}”: ${fault.headline}`);
          if (status === 'incomplete') children.push(element('error', reason, reason));
          if (status === 'skipped') children.push(element('skipped', reason, ''));
          if (status === 'passed' && known.length > 0)
            children.push(
              element('skipped', knownLines.join(' '), known.map(({ text }) => text).join('\n\n')),
            );
          const output = [
            ...knownLines,
            ...ofThisExperiment(report.warnings).map(({ message }) => `Warning: ${message}`),
          ];
          if (output.length > 0) children.push(`<system-out>${escapeXml(output.join('\n'))}</system-out>`);
          return testCase(title, seconds, children);
        });
  const count = (tag: string) => cases.filter((xml) => xml.includes(`<${tag} `)).length;
  return `<?xml version="1.0" encoding="UTF-8"?>
<testsuites>
<testsuite name="lockstep-mine" tests="${cases.length}" failures="${count('failure')}" errors="${count('error')}" skipped="${count('skipped')}">
${cases.join('\n')}
</testsuite>
</testsuites>
`;
}

const element = (tag: 'failure' | 'error' | 'skipped', message: string, text: string): string =>
  `<${tag} message="${escapeXml(message)}">${escapeXml(text)}</${tag}>`;

/** Also removes the control characters that XML forbids even when they're escaped. */
const escapeXml = (text: string): string =>
  text
    // oxlint-disable-next-line no-control-regex
    .replaceAll(/[\u0000-\u0008\u000b\u000c\u000e-\u001f]/g, '')
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;');
