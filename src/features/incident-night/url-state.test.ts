import { expect, it } from 'vitest';
import { incidents } from '../../systems/incident/index.ts';
import { drillHash, readDrillHash, type DrillUrlState } from './url-state.ts';

it('reads the links that it writes, and one from an earlier version', () => {
  const place: DrillUrlState = {
    night: incidents[0]!,
    decided: ['lead n2', 'wait'],
    seat: ['Disks', 'Cables'],
  };
  expect(readDrillHash(drillHash(place))).toEqual(place);
  expect(readDrillHash('#every-few-seconds/stop-n5.wait/choice')).toMatchObject({
    night: { id: 'every-few-seconds' },
    decided: ['stop n5', 'wait'],
    seat: 'choice',
  });
  expect(readDrillHash('')).toBeUndefined();
});

it.each([
  '#unknown//screen',
  '#every-few-seconds/stop-n9/screen',
  '#every-few-seconds//Disk',
  `#every-few-seconds/${'wait.'.repeat(8)}/screen`,
])('says that the link %s is damaged', (hash) => {
  expect(() => readDrillHash(hash)).toThrow(/cut short/);
});
