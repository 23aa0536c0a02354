/**
 * The entry point of the standalone package's CLI, and of the isolated child process (whose argument is
 * JSON).
 */
import { relative } from 'node:path';
import { runServiceTesterCli } from './cli.ts';
import { runIsolated, type IsolatedRunRequest } from './isolated-process.ts';

const [, file = '', ...args] = process.argv;
if (args[0]?.startsWith('{')) await runIsolated(JSON.parse(args[0]) as IsolatedRunRequest);
else {
  const command = file.includes('node_modules') ? 'npx lockstep-mine' : `node ${relative('.', file)}`;
  process.exit(await runServiceTesterCli(args, { command, extension: 'mjs' }));
}
