import type { LoadContext } from '@docusaurus/types';
import { afterEach, describe, expect, it } from 'vitest';
import fileSyncPlugin from './plugin.ts';

const argv = process.argv;
afterEach(() => void (process.argv = argv));

function plugin(command: string) {
  process.argv = ['node', 'docusaurus', command];
  return fileSyncPlugin({ baseUrl: '/base/' } as LoadContext);
}

describe('the endpoint', () => {
  it.each(['build', 'serve', 'deploy'])(
    'does not exist in docusaurus %s: no token, no middleware',
    (command) => {
      expect(plugin(command)).toEqual({ name: 'lockstep-disk' });
    },
  );

  it('has a new token at every start', () => {
    const tags = () => JSON.stringify(plugin('start').injectHtmlTags!({ content: undefined }));
    const token = /content=\\"([\w-]{32})/;
    expect(token.exec(tags())![1]).not.toBe(token.exec(tags())![1]);
  });

  it.each([
    [true, { host: 'localhost:3000', origin: 'http://localhost:3000' }],
    [true, { host: '192.168.1.20:3000', origin: 'http://192.168.1.20:3000' }],
    [true, { host: 'work.example', origin: 'https://work.example' }],
    [true, { host: 'localhost:3000', origin: 'https://work.example', 'x-forwarded-host': 'work.example' }],
    [false, { host: 'localhost:3000', origin: 'https://evil.example' }],
    [false, { host: 'localhost:3000', origin: 'http://localhost:8080' }],
    [false, { host: 'localhost:3000', origin: 'null' }],
    [false, { host: 'evil.example:3000', origin: 'http://evil.example:3000' }],
  ])('accepts a WebSocket only from its own page: %s for %j', (isAccepted, headers) => {
    const { devServer } = plugin('start').configureWebpack!({}, false, {} as never, undefined) as {
      devServer: { webSocketServer: { options: { verifyClient(info: object): boolean } } };
    };
    expect(devServer.webSocketServer.options.verifyClient({ req: { headers } })).toBe(isAccepted);
  });

  it('removes the header that would let every site read the token', () => {
    const { devServer } = plugin('start').configureWebpack!({}, false, {} as never, undefined) as {
      devServer: { headers: object };
    };
    expect(devServer.headers).toEqual([{ key: 'cross-origin-resource-policy', value: 'same-origin' }]);
    expect(plugin('start').configureWebpack!({}, true, {} as never, undefined)).toEqual({});
  });
});
