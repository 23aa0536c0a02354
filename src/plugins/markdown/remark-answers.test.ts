import { expect, it } from 'vitest';
import { predictionIdOf } from './remark-answers.ts';

it.each([
  ['export default {\n\tprediction: { question: "Why?", "id": "a" } } satisfies Demo;', 'a'],
  ["const prediction = { id: 'a' };\nconst demo: Demo = { prediction };\nexport default demo;", 'a'],
  ["/*\n  prediction: { id: 'a' }\n*/\nexport default { choice: {} };", 'fork'],
  [
    'import a from "a" with { type: "text" };\nconst other = {\n  choice: a };\nexport default { other };',
    undefined,
  ],
])('reads the ID of the prediction in %j', (source, id) => {
  expect(predictionIdOf(source, 'a.demo.ts')).toBe(id);
});
