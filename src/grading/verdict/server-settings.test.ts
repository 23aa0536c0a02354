import { expect, it } from 'vitest';
import { withServerSettings } from './server-settings.ts';

const settings = { locale: 'sv', utcOffsetHours: 3 };
const time = Date.UTC(2026, 10, 24, 22, 30);

it.each<[string, () => unknown, unknown]>([
  ['localeCompare', () => 'Ä'.localeCompare('Z'), 1],
  ['an empty list of locales', () => Intl.Collator([]).compare('Ä', 'Z'), 1],
  ['a named locale', () => new Intl.Collator('de').compare('Ä', 'Z'), -1],
  ['a number', () => (1.5).toLocaleString(), '1,5'],
  ['toLocaleString', () => new Date(time).toLocaleString(), '2026-11-25 01:30:00'],
  ['a named time zone', () => new Date(time).toLocaleTimeString('de', { timeZone: 'UTC' }), '22:30:00'],
  ['getters', () => [new Date(time).getDate(), new Date(time).getHours()], [25, 1]],
  ['a setter', () => new Date(time).setHours(2), time + 3_600_000],
  ['toString', () => `${new Date(time)}`, 'Wed Nov 25 2026 01:30:00 GMT+0300'],
  ['the constructor', () => new Date(2026, 10, 25, 1, 30).getTime(), time],
  ['a time without a zone', () => Date.parse('2026-11-25T01:30:00'), time],
  ['a time with a zone', () => new Date('2026-11-24T22:30:00Z').getTime(), time],
])('gives the server’s result for %s', (_, work, expected) => {
  expect(withServerSettings(settings, work)).toEqual(expected);
});

it('restores the built-ins after an error', () => {
  const builtIns = () => [Date, Date.prototype.getHours, Intl.Collator, String.prototype.localeCompare];
  const before = builtIns();
  expect(() => withServerSettings(settings, () => JSON.parse(''))).toThrow(SyntaxError);
  expect(builtIns()).toEqual(before);
});
