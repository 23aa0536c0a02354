/** Runs a live example of a lesson in the terminal: `npm run example -- --help`. */
import { repoRoot } from '../src/lib/node/repo-root.ts';
import { enabledLessonFiles } from '../src/catalogue/course-settings.ts';
import { describeEvent } from '../src/figures/describe-run.ts';
import { indexTrace } from '../src/figures/trace-index.ts';
import type { Trace } from '../src/sim/index.ts';
import { parseCliArguments } from '../src/lib/node/cli-arguments.ts';
import { findUnambiguousExercises } from '../src/grading/cli/match-exercise-names.ts';
import { terminalWidth } from '../src/lib/node/terminal.ts';
import { openWorkerPool } from '../src/grading/sandbox/process/worker-pool.ts';
import { formatColumns } from '../src/lib/text/word-wrap.ts';
import { formatConsoleOutput } from '../src/grading/sandbox/format-console-output.ts';
import { readExamples, type LessonExample } from '../src/features/cli/lesson-examples.ts';
import { parseCommandLine } from './command-line.ts';
import { literalDescription } from '../src/sim/trace/description.ts';

const command = {
  usage: [
    ['npm run example -- figure-8', 'runs a lesson’s live example, including your changes to its files'],
    ['npm run example -- docs/03-raft/05-safety/figure-8.ts', 'runs an example by its path'],
    ['npm run example', 'lists all examples'],
  ],
  options: { full: { type: 'boolean', about: 'prints every step of a long run' } },
} as const;

/** The time and description of each step, as in the page's event list. */
function stepsOf(trace: Trace): readonly (readonly [string, string])[] {
  const frames = indexTrace(trace);
  return frames.steps.map(({ at, start }) => [`${at} ms`, describeEvent(frames, literalDescription, start)]);
}

/** This many steps fit on a screen together with the program's output. */
const maxSteps = 40;

/** `docs/03-raft/05-safety/figure-8.ts` → `safety/figure-8`. */
const nameOf = (path: string): string =>
  path.replace(/^.*docs\/\d+-[^/]+\//, '').replace(/(^|\/)\d+-|\.ts$/g, '$1');

const examples = new Map(
  readExamples(enabledLessonFiles(repoRoot)).map((example): [string, LessonExample] => [
    nameOf(example.sources[0]!),
    example,
  ]),
);
const { chosen, full } = parseCommandLine(command, () => {
  const { values, positionals } = parseCliArguments(command);
  const names = findUnambiguousExercises(positionals.map(nameOf), [...examples.keys()], 'example');
  return { chosen: names, full: values.full };
});

if (chosen.length === 0)
  console.log(
    formatColumns(
      [...examples].map(([name, { title }]) => [name, title]),
      terminalWidth(),
    ),
  );

const workers = chosen.length > 0 ? await openWorkerPool() : undefined;
for (const name of chosen) {
  const { files, entry } = examples.get(name)!;
  const messages = await workers!.run(files, entry);
  console.log(
    formatConsoleOutput(messages)
      .trimEnd()
      .replace(/drawn below\.$/gm, 'listed below.'),
  );
  for (const message of messages) {
    if (message.type !== 'trace') continue;
    const steps = stepsOf(message.trace);
    console.log(`\n${formatColumns(full ? steps : steps.slice(0, maxSteps), terminalWidth())}`);
    if (!full && steps.length > maxSteps)
      console.log(`… and ${steps.length - maxSteps} more steps. Add --full to see them all.`);
  }
}
process.exit();
