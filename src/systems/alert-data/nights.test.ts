import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { Reading } from '#solution/in-production/alert';
import { cachedTest } from '../../../test/course/cached.ts';
import { nights, tellMoment } from './nights.ts';
import { recordNights } from './record.ts';

it('the nights are what the simulated world does', () =>
  cachedTest('nights', ['src/systems/alert-data'], () => {
    const stored = readFileSync(new URL('recorded.json', import.meta.url), 'utf8');
    expect(JSON.parse(recordNights()), 'Run: npm run maintain -- examples').toEqual(JSON.parse(stored));
  }));

it('no limit on a single number is right in all nights, however long it must be exceeded', () => {
  const most = (of: (member: Reading['members'][number]) => number) => (reading: Reading) =>
    Math.max(...reading.members.map(of));
  const numbers: Readonly<Record<string, (reading: Reading) => number>> = {
    'members that are down': ({ members }) => members.filter(({ isUp }) => !isUp).length,
    'changes of the leader': ({ leaderChanges }) => leaderChanges,
    'slowest answer': ({ slowestAnswer }) => slowestAnswer,
    'time of a sync': most(({ syncTime }) => syncTime),
    'entries behind': most(({ behind }) => behind),
    'room used': most(({ used }) => used),
  };
  const right = Object.entries(numbers).flatMap(([name, read]) => {
    const all = nights.map(({ sickFrom, readings }) => ({ sickFrom, values: readings.map(read) }));
    const limits = [...new Set(all.flatMap(({ values }) => values))];
    return limits.flatMap((limit) =>
      Array.from({ length: 30 }, (_, nth) => nth + 1)
        .filter((seconds) =>
          all.every(({ sickFrom, values }) => {
            const at = firstRun(values, (value) => value >= limit, seconds);
            return sickFrom === null ? at === null : at !== null && at >= sickFrom && at <= sickFrom + 30;
          }),
        )
        .map((seconds) => `${name}: ${limit} for ${seconds} s`),
    );
  });
  expect(right).toEqual([]);
});

/** The second in which the condition has held for so long. */
function firstRun<Value>(
  values: readonly Value[],
  holds: (value: Value) => boolean,
  length: number,
): number | null {
  let run = 0;
  const at = values.findIndex((value) => (run = holds(value) ? run + 1 : 0) === length);
  return at < 0 ? null : at + 1;
}

it('a night says what was the case at each moment', () => {
  const upgrade = nights.find(({ name }) => name === 'upgrade')!;
  expect([39, 40, 82].map((second) => tellMoment(upgrade, second))).toEqual([
    'nothing was wrong',
    'n3 was restarted for the upgrade',
    'n1 was restarted for the upgrade',
  ]);
});
