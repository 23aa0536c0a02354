import type { LiveExampleTask } from '../../catalogue/metadata.ts';

/**
 * Returns a function that finds the 1-based line that a live example's task asks to change, even after it was
 * edited.
 *
 * @param original the file as the lesson provides it
 */
export function createTaskLineFinder(original: string, { change }: Pick<LiveExampleTask, 'change'>) {
  const [above, below] = original.split(change) as [string, string];
  const begin = above.slice(0, above.lastIndexOf('\n') + 1);
  const end = below.slice(below.indexOf('\n'));
  const after = end.split('\n').length - 1;
  return (text: string): number | undefined => {
    if (begin !== '' && text.startsWith(begin)) return begin.split('\n').length;
    return text.endsWith(end) ? text.split('\n').length - after : undefined;
  };
}
