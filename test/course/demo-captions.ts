/** Checks of a demo's captions against its runs. What they can't know is covered by the recorded captions. */
import { expect } from 'vitest';
import type { Demo, DemoInput, DemoResult } from '../../src/figures/demos/demo.ts';
import type { Lanes } from '../../src/figures/lanes/lanes.ts';
import type { Sequence, SequenceRow } from '../../src/figures/sequence/types.ts';
import { cellChanges } from '../../src/figures/sequence/visible-state.ts';

/** What a template prints if a value or a list of names is missing. */
const missingValue = /undefined|NaN|Infinity|\[object| {2}|^ | [.,]/;

/** The captions are whole sentences that fit, and none of them describes both a failing and a passing run. */
export function expectWellFormedCaptions(runs: readonly Omit<DemoResult, 'draw'>[]): void {
  const verdicts = new Map<string, boolean>();
  for (const { isBroken, headline, why } of runs) {
    if (verdicts.get(headline) === isBroken && verdicts.get(why) === isBroken) continue;
    // A longer headline would wrap to a third line on a phone, and shift the figure while the reader drags.
    expect(headline).toMatch(/^\S.{5,68}[.?!”"]$/);
    expect(why.length, why).toBeLessThanOrEqual(260);
    for (const caption of [headline, why]) {
      expect(caption).not.toMatch(missingValue);
      expect(verdicts.get(caption) ?? isBroken, `“${caption}” describes failing and passing runs`).toBe(
        isBroken,
      );
      verdicts.set(caption, isBroken);
    }
  }
}

const nodeName = /\b(?:n\d|(?:Replica|Member|Broker) \d)\b/g;

/** The names, amounts and times in the captions of a run occur in its figure or in the text above it. */
export function expectTrueCaptions(demo: Demo, input: DemoInput, run: DemoResult): void {
  const caption = `${run.headline} ${run.why}`;
  const picture = run.draw();
  const { words, times } = 'rows' in picture ? contentsOfSequence(picture) : contentsOfLanes(picture);
  const text = [demo.description, demo.simplification, demo.seedVariation, demo.fault?.label, ...words].join(
    '\n',
  );
  const isMentioned = (word: string) => new RegExp(`\\b${word}\\b`).test(text);
  const moments = [0, input.at, ...times];
  const isTimeOrDuration = (ms: number) =>
    moments.some((from) => moments.some((to) => Math.abs(to - from - ms) <= 1));
  const problems = [
    ...(caption.match(nodeName) ?? []).filter((name) => !isMentioned(name)),
    ...(caption.match(/€\d+/g) ?? []).filter((amount) => !isMentioned(amount.slice(1))),
    ...(caption.match(/\b\d+ ms/g) ?? []).filter(
      (time) => !isMentioned(time) && !isTimeOrDuration(parseInt(time)),
    ),
  ].map((claim) => `The figure doesn’t show ${claim}: ${caption}`);
  if ('rows' in picture) problems.push(...picture.rows.flatMap((row) => problemsOfRow(row, picture)));
  else if (picture.branches && picture.branches.both.some(({ isBroken }) => isBroken) !== run.isBroken)
    problems.push(`The scenarios contradict the verdict: ${caption}`);
  expect(problems, JSON.stringify(input)).toEqual([]);
}

const contentsOfLanes = ({ lanes, messages, branches }: Lanes) => ({
  words: [
    ...lanes.flatMap(({ name, bands, statuses = [] }) => [
      name,
      ...[...bands, ...statuses].map(({ words }) => words),
    ]),
    ...messages.map(({ words }) => words),
    ...(branches?.both ?? []).flatMap(({ description, outcome }) => [description, outcome]),
  ],
  times: [
    ...lanes.flatMap(({ bands, downtime = [], moments = [] }) => [
      ...moments.map(({ at }) => at),
      ...bands.flatMap(({ from, to }) => [from, to]),
      ...downtime.flat(),
    ]),
    ...messages.flatMap(({ at }) => at),
  ],
});

const contentsOfSequence = ({ columns, rows }: Sequence) => ({
  words: [...columns, ...rows.map(({ label }) => label)],
  times: rows.map(({ at }) => at),
});

/** A row's caption has to name the nodes that lose an entry, become the leader or crash, and claim none of that otherwise. */
function problemsOfRow({ caption, before, after }: SequenceRow, { columns }: Sequence): readonly string[] {
  const claims = [
    { words: /\bdeletes?\b/, holds: (at: number) => cellChanges(before[at]!, after[at]!).deleted.length > 0 },
    {
      words: /(becomes|makes .+) the leader/,
      holds: (at: number) => after[at]!.role === 'leader' && before[at]!.role !== 'leader',
    },
    {
      words: /\bcrashes\b/,
      holds: (at: number) => after[at]!.status === 'down' && before[at]!.status !== 'down',
    },
  ];
  const isTrue = claims.every(({ words, holds }) => {
    const names = columns.filter((_, at) => holds(at));
    return words.test(caption) === names.length > 0 && names.every((name) => caption.includes(name));
  });
  return isTrue && caption !== '' && !missingValue.test(caption)
    ? []
    : [`The row doesn’t show this: ${caption}`];
}
