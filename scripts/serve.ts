/** Serves the output of `npm run build`, under the same LOCKSTEP_BASE_URL: `npm run serve -- --help`. */
import { existsSync } from 'node:fs';
import settings from '#settings';
import { redirectToLocalhost } from '../src/plugins/file-sync/canonical-origin.ts';
import { repoRoot } from '../src/lib/node/repo-root.ts';
import { printLine } from '../src/lib/node/terminal.ts';
import { exitWithUsageError } from './command-line.ts';
import { listenOrExit, parseServerOptions, portOption } from './port-option.ts';
import { serveFolder } from './serve-folder.ts';

const usage = {
  usage: [['npm run serve', 'serves the output of npm run build at http://localhost:3000']],
  options: { port: portOption },
} as const;
const { port } = parseServerOptions(usage);

if (!existsSync(`${repoRoot}/build/index.html`))
  exitWithUsageError('There is no build yet. Run: npm run build');
const base = process.env['LOCKSTEP_BASE_URL'] ?? '/';
await listenOrExit(usage, port, () =>
  serveFolder(`${repoRoot}/build`, { base, port, first: redirectToLocalhost }),
);
printLine(`${settings.title} is at http://localhost:${port}${base}. Press Ctrl+C to stop.`);
