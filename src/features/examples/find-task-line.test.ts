import { expect, it } from 'vitest';
import { createTaskLineFinder } from './find-task-line.ts';

const original = "import { vote } from './vote.ts';\n\nconst enough = 1; // of three\n\nvote(enough);\n";
const line = createTaskLineFinder(original, { change: 'enough = 1' });

it('finds the line to change, before and after the change', () => {
  expect(line(original)).toBe(3);
  expect(line(original.replace('= 1; // of three', '= 2;'))).toBe(3);
  expect(line(original.replace('\n\nconst', '\n// Mine.\n\nconst').replace('= 1', '= 2'))).toBe(4);
});

it('finds none in another file', () => {
  expect(line('export const vote = () => {};\n')).toBeUndefined();
});
