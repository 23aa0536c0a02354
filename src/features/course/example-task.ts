import type { ExampleTask } from '../../grading/cli/catalogue.ts';

/**
 * Finds the line to change in a text, counted from 1, also after the reader has changed it.
 *
 * @param original the file as the lesson gives it
 */
export function lineToChange(original: string, { change }: Pick<ExampleTask, 'change'>) {
  const [above, below] = original.split(change) as [string, string];
  const begin = above.slice(0, above.lastIndexOf('\n') + 1);
  const end = below.slice(below.indexOf('\n'));
  const after = end.split('\n').length - 1;
  return (text: string): number | undefined => {
    if (begin !== '' && text.startsWith(begin)) return begin.split('\n').length;
    return text.endsWith(end) ? text.split('\n').length - after : undefined;
  };
}
