import { expect, it } from 'vitest';
import { valuesMissingFrom } from './suite.ts';

it('finds a value in a message, regardless of the wording', () => {
  const schema = ['schema 7', 'v7.', 'schema=7/e7', 'OrderPlaced-7', 'V7', '7th schema', '(7)', 'e7: 7'];
  expect(schema.filter((message) => valuesMissingFrom(message, [7]).length > 0)).toEqual([]);
  const others = ['e7', 'e7 of schema 17', 'schema 70, e7'];
  expect(others.map((message) => valuesMissingFrom(message, ['e7', 7]))).toEqual([[7], [7], [7]]);
  const positions = ['640 to 1280', '1,280 and 640', '[640, 1_280)', '640…1 280'];
  expect(positions.filter((message) => valuesMissingFrom(message, [640, 1280]).length > 0)).toEqual([]);
});
