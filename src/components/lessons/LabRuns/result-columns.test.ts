import { expect, it } from 'vitest';
import type { LabReportSummary } from '../../../features/progress/file-sync-client.ts';
import { toResultColumn, toReferenceColumn, resultRowLabels } from './result-columns.ts';

const run: LabReportSummary = {
  version: 1,
  engine: 'nats',
  date: '2026-12-20T12:00:00.000Z',
  machine: 'own',
  kill: 'leader',
  times: 1,
  commands: 10_000,
  acknowledged: 10_000,
  lost: 1,
  doubled: 2,
  repeated: 3,
  equal: false,
  silence: 4_649,
  perSecond: 3_300,
};

it('a run has a value for each measure', () => {
  expect(
    Object.fromEntries(resultRowLabels.map((measure, row) => [measure, toResultColumn(run).values[row]])),
  ).toEqual({
    Acknowledged: '10,000',
    Lost: '1',
    'Applied twice': '2',
    'Logged twice, applied once': '3',
    'Longest outage': '4.6\u00a0s',
    'Commands per second': '3,300',
    Date: 'Dec 20, 2026',
  });
});

it('a reference shows the lowest and the highest value, or the only one', () => {
  const reference = { engine: 'nats', date: '2026-12-18' } as const;
  expect(
    toReferenceColumn({ ...reference, outageSeconds: [4.6, 8.3], perSecond: [3_300, 3_300] }).values,
  ).toEqual(['10,000', '0', '0', '0', '4.6 to 8.3\u00a0s', '3,300', 'Dec 18, 2026']);
});
