import { expect, it } from 'vitest';
import { openOurs } from '../bench/ours.ts';

/** Only the benchmark uses this page, so a component change could otherwise break it unnoticed. */
it('the page that the runner benchmark measures builds and renders', async () => {
  const { url, servers } = await openOurs();
  const htmlOf = async (query: string) => (await fetch(url(query))).text();
  expect(await htmlOf('')).toContain('Example 0');
  expect(await htmlOf('n=6')).toContain('Example 5');
  expect(await htmlOf('tests')).toContain('Machine');
  for (const server of servers) server.close();
});
