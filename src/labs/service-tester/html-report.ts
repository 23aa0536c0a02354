/** The HTML report: each finding with a sequence diagram of its trial. */
import type { FaultFinding } from './run-experiments.ts';
import { describeBalanceViolation, findingHeadline, reproductionScript } from './text-report.ts';
import type { TrialEvent } from './payment-trial.ts';

const laneWidth = 300;
const rowHeight = 30;
const left = 90;
const top = 50;
/** Seconds of retries would make the diagram too long to read. */
const maxRows = 120;

const escapeHtml = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;');

/** Marks a file as a generated report, which the next run can delete. */
const generatorTag = '<meta name="generator" content="Lockstep">';

export const isHtmlReport = (text: string): boolean => text.includes(generatorTag);

/** Renders a self-contained HTML page without scripts. */
export const renderHtmlReport = (findings: readonly FaultFinding[]): string => `<!doctype html>
<html lang="en">
<meta charset="utf-8">
${generatorTag}
<meta name="viewport" content="width=device-width">
<title>${escapeHtml(findingHeadline(findings[0]!))}</title>
<style>
  :root { color-scheme: light dark; font: 16px/1.5 system-ui, sans-serif; }
  body { max-width: 60rem; margin: 2rem auto; padding: 0 1rem; }
  svg { width: 100%; height: auto; }
  svg text { fill: currentColor; font: 12px system-ui, sans-serif; }
  svg .time { opacity: 0.7; }
  svg line { stroke: currentColor; }
  svg .lane { opacity: 0.3; }
  svg .fault { fill: light-dark(#b3261e, #ff8a80); font-weight: 600; }
  pre { overflow-x: auto; }
</style>
${findings.map(renderFinding).join('\n')}
</html>
`;

function renderFinding(finding: FaultFinding): string {
  const { violation, experiment, trial, diagnosis } = finding;
  const block = (title: string, text: string) =>
    text ? `<p>${title}</p>\n<pre>${escapeHtml(text)}</pre>` : '';
  return `<h1>${escapeHtml(findingHeadline(finding))}</h1>
<p>${escapeHtml(describeBalanceViolation(violation))} Experiment: ${escapeHtml(experiment.title)}.</p>
${renderSequenceDiagram(trial.events)}
<p><strong>Likely cause:</strong> ${escapeHtml(diagnosis.cause)}</p>
<p><strong>Fix:</strong> ${escapeHtml(diagnosis.fix)}</p>
<p>Background: the lesson “${escapeHtml(diagnosis.lesson.title)}” in the Lockstep course.</p>
${block('To reproduce it by hand:', reproductionScript(finding).join('\n'))}
${block('Service log:', trial.log)}`;
}

/** An SVG with a lane for the client, the service and each dependency, and a row for each event. */
export function renderSequenceDiagram(events: readonly TrialEvent[]): string {
  // A binary message without readable text tells the reader nothing.
  const rows = events.filter(({ to, text }) => to !== 'database' || text.startsWith('“')).slice(0, maxRows);
  const lanes = [...new Set(['client', 'service', ...rows.flatMap(({ dependency }) => dependency ?? [])])];
  const xOf = (lane: string) => left + laneWidth * (lanes.indexOf(lane) + 0.5);
  const height = top + rowHeight * (rows.length + 1);
  const width = left + laneWidth * lanes.length;
  return `<svg viewBox="0 0 ${width} ${height}" role="img" aria-label="Sequence diagram of the client, the service and its dependencies">
<defs><marker id="head" viewBox="0 0 8 8" refX="8" refY="4" markerWidth="8" markerHeight="8" orient="auto"><path d="M0 0 8 4 0 8z" fill="currentColor"/></marker></defs>
${lanes.map((lane) => `<text x="${xOf(lane)}" y="20" text-anchor="middle">${escapeHtml(lane)}</text><line class="lane" x1="${xOf(lane)}" x2="${xOf(lane)}" y1="28" y2="${height}"/>`).join('\n')}
${rows.map((row, index) => renderRow(row, top + rowHeight * (index + 0.5), xOf)).join('\n')}
</svg>`;
}

function renderRow(
  { at, from, to, dependency, text }: TrialEvent,
  y: number,
  xOf: (lane: string) => number,
): string {
  const time = `<text class="time" x="${left - 20}" y="${y}" text-anchor="end">${at.toFixed(0)} ms</text>`;
  // The neighboring rows already show where the fault was injected, so that part of the text is left out.
  if (to === undefined)
    return `${time}<text class="${/^[☠✂]/u.test(text) ? 'fault' : ''}" x="${xOf(from)}" y="${y}" text-anchor="middle">${escapeHtml(text.replace(/, (after|before) .*/, ''))}</text>`;
  const middle = (xOf(from) + xOf(dependency ?? to)) / 2;
  const maxLength = 42;
  const short = text.length > maxLength ? `${text.slice(0, maxLength)}…` : text;
  return `${time}<text x="${middle}" y="${y - 5}" text-anchor="middle"><title>${escapeHtml(text)}</title>${escapeHtml(short)}</text><line x1="${xOf(from)}" x2="${xOf(dependency ?? to)}" y1="${y}" y2="${y}" marker-end="url(#head)"/>`;
}
