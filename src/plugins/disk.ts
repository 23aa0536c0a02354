import { createHash, randomBytes } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { LoadContext, Plugin } from '@docusaurus/types';
import { exerciseIds } from '../grading/cli/catalogue.ts';
import { root } from '../lib/node/repo-root.ts';
import { workFolder } from '../lib/node/work-folder.ts';
import { devServerMeta } from '../features/progress/dev-server.ts';
import { announceSite } from '../grading/cli/site.ts';
import { isOwnSocket } from './file-sync/authorize.ts';
import { createDiskHandler } from './file-sync/handler.ts';
import { keepOneAddress } from './canonical-origin.ts';

/**
 * Under `npm start`, the editor of an exercise is connected to the file in `exercises/`: the dev server reads and
 * writes it for the page. The page can also read the runs of the labs. A build has neither the endpoint nor the token,
 * so its pages make no requests.
 */
export default function diskPlugin({ baseUrl: base }: LoadContext): Plugin {
  const name = 'lockstep-disk';
  // Not NODE_ENV: `docusaurus build --dev` is a build too.
  if (!process.argv.includes('start')) return { name };

  // A test uses its own folders, and does not touch the learner's.
  const folder = process.env['LOCKSTEP_EXERCISES'] ?? `${root}/exercises`;
  const labs = process.env['LOCKSTEP_LABS'] ?? workFolder('labs');
  const token = randomBytes(24).toString('base64url');
  const place = createHash('sha256').update(folder).digest('hex').slice(0, 12);
  const handle = createDiskHandler({
    folder,
    labs,
    base,
    token,
    isKnown: (id) => exerciseIds(root).includes(id),
  });
  return {
    name,
    injectHtmlTags: () => ({
      headTags: [
        {
          tagName: 'meta',
          attributes: { name: devServerMeta, content: token, 'data-place': place, 'data-base': base },
        },
      ],
    }),
    configureWebpack: (_config, isServer) => (isServer ? {} : devServer(handle, base)),
  };
}

type Middleware = (request: IncomingMessage, response: ServerResponse, next: () => void) => void;

/** Docusaurus merges this into the options of webpack-dev-server, which also serves for Rspack. */
const devServer = (middleware: Middleware, base: string): object => ({
  devServer: {
    // Docusaurus says where the site is by the name that it listens to, and some systems know localhost only as ::1.
    ...(!process.argv.includes('--host') && { host: '127.0.0.1' }),
    // Replaces Docusaurus's own `access-control-allow-origin: *`, which would let every site on the web read the dev
    // server's answers. The HTML contains the token.
    headers: [{ key: 'cross-origin-resource-policy', value: 'same-origin' }],
    webSocketServer: { options: { verifyClient: ({ req }: { req: IncomingMessage }) => isOwnSocket(req) } },
    setupMiddlewares(all: object[], { options: { port } }: { options: { port: number } }) {
      // A server for a test has its own files, and links in the terminal are about the learner's.
      if (process.env['LOCKSTEP_EXERCISES'] === undefined)
        announceSite(`http://localhost:${port}${base.replace(/\/$/, '')}`);
      // Put it first, so that no compression delays the stream of changes.
      all.unshift({ name: 'lockstep-disk', middleware });
      all.unshift({ name: 'lockstep-one-address', middleware: keepOneAddress });
      // Docusaurus also has a function with this name. The merge calls both, and joins their results.
      return [];
    },
  },
});
