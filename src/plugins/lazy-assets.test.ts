import { expect, it, vi } from 'vitest';
import { lateFile } from './lazy-assets.ts';

interface Served {
  readonly devServer: { setupMiddlewares(all: { middleware: Middleware }[]): void };
}
type Middleware = (request: object, response: object, next: (error?: unknown) => void) => void;

it('a file is made once, when a page first asks for it', async () => {
  const make = vi.fn(async () => {});
  const all: { middleware: Middleware }[] = [];
  (lateFile('/search-index.json', make) as Served).devServer.setupMiddlewares(all);
  const ask = (url: string) => new Promise((next) => all[0]!.middleware({ url }, {}, next));
  await ask('/lab/');
  expect(make).not.toHaveBeenCalled();
  await Promise.all([ask('/search-index.json'), ask('/search-index.json')]);
  expect(make).toHaveBeenCalledOnce();
});
