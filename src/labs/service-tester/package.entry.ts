/** The command of the package, for a team's own repository, and the process that it starts to test a service. */
import { relative } from 'node:path';
import { mine } from './cli.ts';
import { testInside, type Order } from './isolated-process.ts';

const [, file = '', ...words] = process.argv;
if (words[0]?.startsWith('{')) await testInside(JSON.parse(words[0]) as Order);
else {
  const command = file.includes('node_modules') ? 'npx lockstep-mine' : `node ${relative('.', file)}`;
  process.exit(await mine(words, { command, extension: 'mjs' }));
}
