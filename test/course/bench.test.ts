import { expect, it } from 'vitest';
import { openOurs } from '../bench/ours.ts';

/** Nothing else runs this page, so a change to a component could break it unnoticed. */
it('the page that the runner benchmark measures is built and drawn', async () => {
  const { url, servers } = await openOurs();
  const drawn = async (query: string) => (await fetch(url(query))).text();
  expect(await drawn('')).toContain('Example 0');
  expect(await drawn('n=6')).toContain('Example 5');
  expect(await drawn('tests')).toContain('Machine');
  for (const server of servers) server.close();
});
