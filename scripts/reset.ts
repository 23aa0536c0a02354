/** `npm run reset`: restores the starter code of exercises. `npm run maintain -- generate stubs` runs it with `--all`. */
import { parseCliArguments } from '../src/lib/node/cli-arguments.ts';
import { exerciseFolders, generateExerciseRegistry } from '../src/catalogue/catalogue.ts';
import { isInDisabledChapter } from '../src/catalogue/course-settings.ts';
import { checkExercise } from '../src/catalogue/exercise-problems.ts';
import { findUnambiguousExercises } from '../src/grading/cli/match-exercise-names.ts';
import { learnerSolutionPath } from '../src/grading/verdict/solution-paths.ts';
import type { ExerciseId } from '../src/grading/verdict/verdict.ts';
import { repoRoot } from '../src/lib/node/repo-root.ts';
import { printLine } from '../src/lib/node/terminal.ts';
import { rejectLeftoverNames } from '../src/features/cli/leftover-files.ts';
import { replaceFilesAtomically } from '../src/features/cli/replace-files-atomically.ts';
import { isExerciseFileEdited, resetExercise } from '../src/features/cli/reset-exercise.ts';
import { parseCommandLine, confirm, exitWithUsageError } from './command-line.ts';

const command = {
  usage: [
    [
      'npm run reset -- raft/request-vote',
      'restores the starter code, and saves your code in a backup file next to it',
    ],
    [
      'npm run reset -- account vote',
      'resets several exercises, given parts of their names or their file paths',
    ],
  ],
  options: {
    all: { type: 'boolean', about: 'resets all exercises' },
    yes: { type: 'boolean', about: 'resets several edited exercises without asking' },
  },
} as const;

const { exercises, all, yes } = parseCommandLine(command, () => {
  const ids = exerciseFolders(repoRoot).filter((id) => !isInDisabledChapter(id));
  const { values, positionals } = parseCliArguments(command);
  if (values.all && positionals.length > 0)
    throw new Error(
      '--all selects every exercise, so it can’t be combined with names. To reset only some: npm run reset -- raft/request-vote',
    );
  if (!values.all && positionals.length === 0)
    throw new Error('Name an exercise. For example: npm run reset -- raft/request-vote');
  rejectLeftoverNames(positionals, repoRoot);
  return {
    ...values,
    exercises: values.all ? ids : [...new Set(findUnambiguousExercises(positionals, ids))],
  };
});

const pathOf = (id: ExerciseId) => `exercises/${learnerSolutionPath(id)}`;

for (const id of exercises) checkExercise(id, repoRoot);
const edited = exercises.filter((id) => isExerciseFileEdited(id, repoRoot));
if (edited.length > 1 && !yes) {
  printLine(`This replaces your code in ${edited.length} exercises with the starter code:`);
  for (const id of edited) printLine(`  ${pathOf(id)}`);
  if (!process.stdin.isTTY)
    exitWithUsageError('Nothing was changed. To reset them, run the command again with --yes.');
  if (!(await confirm('Your code will be saved in backup files. Continue?'))) {
    printLine('Nothing was changed.');
    process.exit(1);
  }
}

replaceFilesAtomically([generateExerciseRegistry(repoRoot)]);
let changed = 0;
for (const id of exercises) {
  const result = resetExercise(id, repoRoot);
  if (result.kind === 'unchanged') {
    if (!all) printLine(`${pathOf(id)} already contains the starter code.`);
    continue;
  }
  changed++;
  if (result.kind === 'replaced') {
    printLine(`Your previous code is saved as ${result.backup}.`);
    printLine(
      `${pathOf(id)} was reset to the starter code${result.wasSolved ? ', so it’s no longer solved' : ''}.`,
    );
  } else printLine(`Created ${pathOf(id)}.`);
}
if (all && changed === 0) printLine('All exercises already contain the starter code.');
