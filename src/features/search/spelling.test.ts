import { expect, it } from 'vitest';
import { correctSpelling } from './spelling.ts';

const words = ['election', 'elections', 'raft', 'state', 'idempotency', 'linearizable', 'cqrs'];

it.each([
  ['electoin', 'election'],
  ['elecion', 'election'],
  ['elecktion', 'election'],
  ['stote', 'state'],
  ['idempotansy', 'idempotency'],
  ['linearisible', 'linearizable'],
  ['cqsr', 'cqrs'],
])('“%s” means “%s”', (written, meant) => {
  expect(correctSpelling(written, words)).toBe(meant);
});

it.each(['rest', 'raf', 'selection', 'estate'])('“%s” is another word', (written) => {
  expect(correctSpelling(written, words)).toBe(written);
});
