/** `npm run reset` restores the stubs of single exercises, and `npm run maintain -- stubs` cuts all of them. */
import { existsSync } from 'node:fs';
import { readArguments } from '../src/lib/node/arguments.ts';
import { exerciseIds, filesOf, listOfExercises, readStub } from '../src/grading/cli/catalogue.ts';
import { findOneByOne } from '../src/grading/cli/exercise-names.ts';
import { root } from '../src/lib/node/repo-root.ts';
import { printLine } from '../src/lib/node/terminal.ts';
import { readText } from '../src/lib/node/read-text.ts';
import { replaceFiles } from '../src/features/cli/replace-file.ts';
import { saveBeside } from '../src/features/cli/backup.ts';
import { commandLine } from './command-line.ts';

const command = {
  usage: [
    [
      'npm run reset -- raft/grant-vote',
      'restores the starter code, and saves your code in a backup file next to it',
    ],
    [
      'npm run reset -- fencing ledger',
      'resets several exercises, given parts of their names or their file paths',
    ],
  ],
  options: { all: { type: 'boolean', about: 'resets all exercises' } },
} as const;

const { exercises, all } = commandLine(command, () => {
  const ids = exerciseIds(root);
  const { values, positionals } = readArguments(command);
  if (values.all) return { exercises: ids, all: true };
  if (positionals.length === 0)
    throw new Error('Name an exercise. For example: npm run reset -- raft/grant-vote');
  return { exercises: findOneByOne(positionals, ids), all: false };
});

replaceFiles([listOfExercises(root)]);
let restored = 0;

for (const id of exercises) {
  const path = filesOf(id, root).answer;
  const name = path.slice(root.length + 1);
  const stub = readStub(id, root);
  const before = existsSync(path) ? readText(path) : undefined;
  if (before === stub) {
    if (!all) printLine(`${name} already contains the starter code.`);
    continue;
  }
  if (before !== undefined)
    printLine(`Your previous code is saved as ${saveBeside(path, before).slice(root.length + 1)}.`);
  replaceFiles([{ path, text: stub }]);
  restored++;
  printLine(before === undefined ? `Created ${name}.` : `${name} was reset to the starter code.`);
}
if (all && restored === 0) printLine('All exercises already contain the starter code.');
