/** `npm run new`: creates the files of a lesson or an exercise. */
import { createExercise, createLesson } from '../src/features/cli/create-content.ts';
import { parseCliArguments } from '../src/lib/node/cli-arguments.ts';
import { repoRoot } from '../src/lib/node/repo-root.ts';
import { printLine } from '../src/lib/node/terminal.ts';
import { parseCommandLine } from './command-line.ts';

const command = {
  usage: [
    ['npm run new -- lesson raft/our-cluster', 'adds a page to the end of a chapter'],
    [
      'npm run new -- exercise raft/our-rule',
      'adds an exercise to the lesson of the same name, which it creates if necessary',
    ],
  ],
  options: {
    lesson: {
      type: 'string',
      placeholder: 'our-cluster',
      pattern: /^(?!exercise$|lesson$)[^/]+$/,
      about: 'puts the exercise in this lesson of its chapter',
    },
  },
} as const;

const { kind, name, lesson } = parseCommandLine(command, () => {
  const { values, positionals } = parseCliArguments(command);
  const [kind, name, ...others] = positionals;
  if ((kind !== 'lesson' && kind !== 'exercise') || name === undefined || others.length > 0)
    throw new Error(`Say what to create. For example:\n${command.usage.map(([line]) => line).join('\n')}`);
  if (kind === 'lesson' && values.lesson !== undefined) throw new Error('--lesson is only for an exercise.');
  return { kind, name, lesson: values.lesson };
});

if (kind === 'lesson') {
  printLine(`Created ${createLesson(name, repoRoot)}. To see it: npm run dev`);
} else {
  const { id, created, changed } = createExercise(name, repoRoot, lesson);
  for (const path of created) printLine(`Created ${path}`);
  if (changed !== undefined) printLine(`Added <Exercise id="${id}" /> to ${changed}`);
  printLine('\nReplace the example in the solution and the suite with your own.');
  printLine('After each change to the solution, generate the starter code again:');
  printLine(`  npm run reset -- ${id}`);
}
