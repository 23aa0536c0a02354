/** `npm run progress`: shows the learner's progress, or exports or imports it in the progress page's file format. */
import { existsSync } from 'node:fs';
import { readCatalogue } from '../src/grading/cli/catalogue.ts';
import { learnerSolutionPath } from '../src/grading/verdict/solution-paths.ts';
import type { ExerciseId } from '../src/grading/verdict/verdict.ts';
import { parseCliArguments } from '../src/lib/node/cli-arguments.ts';
import { repoRoot } from '../src/lib/node/repo-root.ts';
import { terminalWidth, printLine } from '../src/lib/node/terminal.ts';
import { readText } from '../src/lib/node/read-text.ts';
import {
  exercisesChangedByImport,
  exportProgressFromDisk,
  importProgressToDisk,
} from '../src/features/cli/disk-progress.ts';
import { progressSummary } from '../src/features/cli/progress-summary.ts';
import { replaceFilesAtomically } from '../src/features/cli/replace-files-atomically.ts';
import {
  parseCommandLine,
  confirm,
  resolveUserPath,
  prepareOutputFile,
  exitWithUsageError,
} from './command-line.ts';

const usage = {
  usage: [
    ['npm run progress', 'shows how many exercises you’ve solved in each chapter'],
    ['npm run progress -- export [file]', 'exports your code, history and test results to one file'],
    [
      'npm run progress -- import <file>',
      'merges an exported file into exercises/, and backs up any file it replaces',
    ],
  ],
  options: { yes: { type: 'boolean', about: 'imports code without asking' } },
} as const;
const { positionals, values } = parseCommandLine(usage, () => parseCliArguments(usage));
const [command, name, ...more] = positionals;
const forms = usage.usage
  .slice(1)
  .map(([form]) => form)
  .join(', or ');

if (more.length > 0) exitWithUsageError(`Name only one file: ${forms}`);
if (command === undefined) await showProgress();
else if (command === 'export')
  exportTo(name ?? `lockstep-progress-${new Date().toISOString().slice(0, 10)}.json`);
else if (command === 'import')
  await importFrom(name ?? exitWithUsageError(`Name the file to import: ${forms}`));
else exitWithUsageError(`There is no command “${command}”. Use npm run progress, ${forms}`);

/** Grades first, because files may have changed since the last `npm test`. Unchanged files have cached verdicts. */
async function showProgress(): Promise<void> {
  const { grade } = await import('./grade.ts');
  const { verdicts } = await grade({});
  console.log(progressSummary(readCatalogue(repoRoot), verdicts, terminalWidth()));
}

function exportTo(file: string): void {
  const text = `${JSON.stringify(exportProgressFromDisk(repoRoot), null, 2)}\n`;
  if (file === '-') return void process.stdout.write(text);
  replaceFilesAtomically([{ path: prepareOutputFile(file, 'format'), text }]);
  printLine(
    `Your progress is saved in ${file}. To load it in the browser, use “Import progress” on the progress page.`,
  );
}

async function importFrom(file: string): Promise<void> {
  if (!existsSync(resolveUserPath(file))) exitWithUsageError(`There is no file ${file}.`);
  const text = readText(resolveUserPath(file));
  const changes = exercisesChangedByImport(repoRoot, text);
  if (changes.length > 0 && !values.yes && !(await confirmImport(changes, file)))
    return printLine('Nothing was changed.');
  const { report, written, saved, older } = importProgressToDisk(repoRoot, text);
  if (report.kind === 'refused') exitWithUsageError(report.sentence);
  printLine(report.sentence);
  for (const id of written)
    printLine(`exercises/${learnerSolutionPath(id)} now has the imported code, which is newer.`);
  for (const path of older)
    printLine(`The imported code is older than yours. It is saved as ${path.slice(repoRoot.length + 1)}.`);
  for (const path of saved) printLine(`Your previous code is saved as ${path.slice(repoRoot.length + 1)}.`);
}

/** A progress file can contain someone else's code, which `npm test` would run. */
async function confirmImport(changes: readonly ExerciseId[], file: string): Promise<boolean> {
  const files = changes.map((id) => `  exercises/${learnerSolutionPath(id)}`).join('\n');
  printLine(`${file} contains different code for:\n${files}`);
  if (!process.stdin.isTTY)
    exitWithUsageError(
      `Nothing was changed. If you trust the author of this code, import it with --yes: npm run progress -- import ${file} --yes`,
    );
  return confirm('npm test will run this code. Import it only if you trust its author. Continue?');
}
