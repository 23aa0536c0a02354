import { expect, it, vi } from 'vitest';
import { generateOnFirstRequestConfig } from './lazy-assets.ts';

type Handler = (request: object, response: object, next: (error?: unknown) => void) => void;

/** @returns a function that sends a request through the middleware, and resolves to the error that it passes on */
function serve(generate: () => Promise<void>) {
  const middlewares: { middleware: Handler }[] = [];
  const config = generateOnFirstRequestConfig('/search-index.json', generate) as {
    devServer: { setupMiddlewares(middlewares: object[]): void };
  };
  config.devServer.setupMiddlewares(middlewares);
  return (url: string) => new Promise((next) => middlewares[0]!.middleware({ url }, {}, next));
}

it('generates a file once, when it is first requested', async () => {
  const generate = vi.fn(async () => {});
  const request = serve(generate);
  await request('/lab/');
  expect(generate).not.toHaveBeenCalled();
  await Promise.all([request('/search-index.json'), request('/search-index.json')]);
  expect(generate).toHaveBeenCalledOnce();
});

it('tries again after a failure', async () => {
  const error = new Error('The disk is full.');
  const request = serve(vi.fn(async () => {}).mockRejectedValueOnce(error));
  expect(await request('/search-index.json')).toBe(error);
  expect(await request('/search-index.json')).toBeUndefined();
});
