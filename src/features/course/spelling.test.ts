import { expect, it } from 'vitest';
import { nearest } from './spelling.ts';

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
  expect(nearest(written, words)).toBe(meant);
});

it.each(['rest', 'raf', 'selection', 'estate'])('“%s” is another word', (written) => {
  expect(nearest(written, words)).toBe(written);
});
