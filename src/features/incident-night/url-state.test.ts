import { expect, it } from 'vitest';
import { nights } from '../../systems/incident/index.ts';
import { hashOf, readPlace, type Place } from './url-state.ts';

it('reads the links that it writes, and one of yesterday', () => {
  const place: Place = { night: nights[0]!, decided: ['lead n2', 'wait'], seat: ['Disks', 'Cables'] };
  expect(readPlace(hashOf(place))).toEqual(place);
  expect(readPlace('#every-few-seconds/stop-n5.wait/choice')).toMatchObject({
    night: { id: 'every-few-seconds' },
    decided: ['stop n5', 'wait'],
    seat: 'choice',
  });
  expect(readPlace('')).toBeUndefined();
});

it.each([
  '#unknown//screen',
  '#every-few-seconds/stop-n9/screen',
  '#every-few-seconds//Disk',
  `#every-few-seconds/${'wait.'.repeat(8)}/screen`,
])('says that the link %s is damaged', (hash) => {
  expect(() => readPlace(hash)).toThrow(/cut short/);
});
