import { expect, it } from 'vitest';
import { createReloadQueue } from './content-reload.ts';

it('keeps the results of both plugins that reload at the same time', async () => {
  const reload = createReloadQueue<string[]>(() => {})(async (site, plugin) => [...site, plugin!.name]);
  const [, last] = await Promise.all([reload([], { name: 'exercises' }), reload([], { name: 'docs' })]);
  expect(last).toEqual(['exercises', 'docs']);
});

it('reports an error until the same plugin has reloaded', async () => {
  const reports: string[][] = [];
  const queued = createReloadQueue<number>((errors) => reports.push(errors));
  await queued(() => Promise.reject(new Error('No suite')))(0, { name: 'exercises' });
  for (const name of ['docs', 'exercises']) await queued(async () => 1)(0, { name });
  expect(reports).toEqual([['No suite'], ['No suite'], []]);
});
