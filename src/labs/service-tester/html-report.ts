import { lanes, type Happening } from './attempt.ts';
import type { FaultFinding } from './run-experiments.ts';
import { balanceInWords, causeOf, curlLines, headline } from './text-report.ts';

const laneWidth = 300;
const rowHeight = 30;
const left = 90;
const top = 50;
/** A payment that is repeated for seconds would make an endless picture. */
const mostRows = 120;

const escaped = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;');

/** Marks a page as one that the lab may delete. */
const mark = '<meta name="generator" content="Lockstep">';

export const isPage = (text: string): boolean => text.includes(mark);

/** One HTML file without scripts: each fault in words, and its run as a picture. */
export const pageOf = (found: readonly FaultFinding[]): string => `<!doctype html>
<html lang="en">
<meta charset="utf-8">
${mark}
<meta name="viewport" content="width=device-width">
<title>${escaped(headline(found[0]!))}</title>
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
${found.map(sectionOf).join('\n')}
</html>
`;

function sectionOf(found: FaultFinding): string {
  const { meaning, lesson } = causeOf(found);
  return `<h1>${escaped(headline(found))}</h1>
<p>${escaped(balanceInWords(found.fault))} The experiment: ${escaped(found.experiment.title)}.</p>
${drawingOf(found.attempt.happenings)}
<p>What it usually means: ${escaped(meaning)}</p>
<p>The lesson with the repair: “${escaped(lesson.title)}”, <code>${lesson.path}</code></p>
<pre>${escaped(curlLines(found.attempt).join('\n'))}</pre>
<p>What the service has printed meanwhile:</p>
<pre>${escaped(found.attempt.log)}</pre>`;
}

const xOf = (lane: Happening['from']): number => left + laneWidth * (lanes.indexOf(lane) + 0.5);

/** A column for each of the three, and a row for each thing that happened. */
export function drawingOf(all: readonly Happening[]): string {
  // A packet without a word in it says nothing to a reader.
  const rows = all.filter(({ to, text }) => to !== 'database' || text.startsWith('“')).slice(0, mostRows);
  const height = top + rowHeight * (rows.length + 1);
  const width = left + laneWidth * lanes.length;
  return `<svg viewBox="0 0 ${width} ${height}" role="img" aria-label="What the client, the service and the database did, from top to bottom">
<defs><marker id="head" viewBox="0 0 8 8" refX="8" refY="4" markerWidth="8" markerHeight="8" orient="auto"><path d="M0 0 8 4 0 8z" fill="currentColor"/></marker></defs>
${lanes.map((lane) => `<text x="${xOf(lane)}" y="20" text-anchor="middle">${lane}</text><line class="lane" x1="${xOf(lane)}" x2="${xOf(lane)}" y1="28" y2="${height}"/>`).join('\n')}
${rows.map((row, nth) => rowOf(row, top + rowHeight * (nth + 0.5))).join('\n')}
</svg>`;
}

function rowOf({ at, from, to, text }: Happening, y: number): string {
  const time = `<text class="time" x="${left - 20}" y="${y}" text-anchor="end">${at.toFixed(0)} ms</text>`;
  // The rows above and below show where a fault came.
  if (to === undefined)
    return `${time}<text class="${/^[☠✂]/u.test(text) ? 'fault' : ''}" x="${xOf(from)}" y="${y}" text-anchor="middle">${escaped(text.replace(/,? after .*/, ''))}</text>`;
  const middle = (xOf(from) + xOf(to)) / 2;
  const most = 42;
  const short = text.length > most ? `${text.slice(0, most)}…` : text;
  return `${time}<text x="${middle}" y="${y - 5}" text-anchor="middle"><title>${escaped(text)}</title>${escaped(short)}</text><line x1="${xOf(from)}" x2="${xOf(to)}" y1="${y}" y2="${y}" marker-end="url(#head)"/>`;
}
