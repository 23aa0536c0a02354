/**
 * `npm run progress`: shows the learner's progress, exports or imports it in the progress page's file format, or
 * shows tables of other people's exported files.
 */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { readExerciseMetadata } from '../src/catalogue/catalogue.ts';
import { readEnabledCatalogue } from '../src/catalogue/course-settings.ts';
import { findBrokenExercises } from '../src/catalogue/exercise-problems.ts';
import { localServerUrl } from '../src/grading/cli/local-server-registration.ts';
import { learnerSolutionPath } from '../src/grading/verdict/solution-paths.ts';
import type { ExerciseId } from '../src/grading/verdict/verdict.ts';
import { parseCliArguments } from '../src/lib/node/cli-arguments.ts';
import { repoRoot } from '../src/lib/node/repo-root.ts';
import { terminalWidth, printLine, printWarning } from '../src/lib/node/terminal.ts';
import { readText } from '../src/lib/node/read-text.ts';
import {
  exercisesChangedByImport,
  exportProgressFromDisk,
  importProgressToDisk,
  recordLearnerName,
} from '../src/features/cli/disk-progress.ts';
import {
  learnerSummary,
  selfReportedNote,
  teamResults,
  type OpenedProgressFile,
  type TeamTable,
} from '../src/features/course/core-results.ts';
import { fileSizeProblem, progressFileName } from '../src/features/progress/progress-file.ts';
import { progressSummary } from '../src/features/cli/progress-summary.ts';
import { replaceFilesAtomically } from '../src/features/cli/replace-files-atomically.ts';
import {
  parseCommandLine,
  confirm,
  resolveUserPath,
  prepareOutputFile,
  exitWithUsageError,
} from './command-line.ts';
import { alignColumns } from '../src/lib/text/align-columns.ts';
import { formatCsv } from '../src/lib/text/format-csv.ts';

const usage = {
  usage: [
    ['npm run progress', 'shows how many exercises you’ve solved in each chapter'],
    ['npm run progress -- export [file]', 'exports your code, history and test results to one file'],
    [
      'npm run progress -- import <file>',
      'merges an exported file into exercises/, and backs up any file it replaces',
    ],
    [
      'npm run progress -- <files>',
      'shows the core module’s results in exported files by person and by exercise, without importing them',
    ],
  ],
  options: {
    name: {
      type: 'string',
      placeholder: '"Your Name"',
      pattern: /^(?!export$|-$|.*\.json$)/,
      about: 'puts your name in this and later exports',
    },
    csv: {
      type: 'string',
      placeholder: 'folder',
      pattern: /^(?!.*\.json$)/,
      about: 'also writes a team’s tables to this folder',
    },
    yes: { type: 'boolean', about: 'imports code without asking' },
  },
} as const;
const { positionals, values } = parseCommandLine(usage, () => parseCliArguments(usage));
const [command, name, ...more] = positionals;
const forms = usage.usage
  .slice(1)
  .map(([form]) => form)
  .join(', or ');

if (more.length > 0 && (command === 'export' || command === 'import'))
  exitWithUsageError(`Name only one file: npm run progress -- ${command} <file>`);
if (values.name !== undefined && command !== 'export')
  exitWithUsageError('--name belongs to an export: npm run progress -- export --name "Your Name"');
if (values.yes && command !== 'import')
  exitWithUsageError('--yes belongs to an import: npm run progress -- import <file> --yes');
if (
  values.csv !== undefined &&
  ([undefined, 'export', 'import'].includes(command) || /\.(json|csv)$/i.test(values.csv))
)
  exitWithUsageError(
    '--csv needs a team’s files and a folder: npm run progress -- team/*.json --csv results',
  );
if (command === undefined) await showProgress();
else if (command === 'export') await exportTo(name);
else if (command === 'import')
  await importFrom(name ?? exitWithUsageError(`Name the file to import: ${forms}`));
else if (/^[a-z]+$/.test(command) && !existsSync(resolveUserPath(command)))
  exitWithUsageError(`There is no command or file “${command}”. Use npm run progress, ${forms}`);
else showTeam(positionals);

/** Grades first, because files may have changed since the last `npm test`. Unchanged files have cached verdicts. */
async function showProgress(): Promise<void> {
  const { grade } = await import('./grade.ts');
  const { allVerdicts, solved, statusNotes, problems } = await grade({ keepsSolved: true });
  const chapters = readEnabledCatalogue(repoRoot, findBrokenExercises(repoRoot));
  console.log(progressSummary(chapters, allVerdicts, solved, terminalWidth(), repoRoot));
  statusNotes.forEach(printLine);
  for (const problem of problems) printWarning(`\n${problem}`);
}

/** Grades first, like `showProgress`. An export can be the only backup, so a failure to grade doesn't prevent it. */
async function exportTo(chosenFile: string | undefined): Promise<void> {
  await import('./grade.ts')
    .then(async ({ grade }) => (await grade({})).statusNotes.forEach(printWarning))
    .catch((error: Error) =>
      printWarning(`Grading failed, so the file has the results of the last npm test. ${error.message}`),
    );
  // Not earlier, because an open page records its own name again.
  if (values.name !== undefined) recordLearnerName(repoRoot, values.name.trim());
  const progress = exportProgressFromDisk(repoRoot);
  const file = chosenFile ?? progressFileName(progress);
  const text = `${JSON.stringify(progress, null, 2)}\n`;
  if (file === '-') return void process.stdout.write(text);
  replaceFilesAtomically([{ path: prepareOutputFile(file, 'format'), text }]);
  printLine(
    `Your progress is saved in ${file}. To load it in the browser, use “Import progress” on the progress page.`,
  );
  printLine(`\n${learnerSummary(progress)}`);
  if (!progress.name)
    printLine('\nIf you’re sending the file to someone, export it again with --name "Your Name".');
}

/** Prints a row for every file that can be read, and exits with code 2 if any can't. */
function showTeam(files: readonly string[]): void {
  const { tables, problems } = teamResults(
    [...new Set(files.flatMap(expandWildcard))].map(openProgressFile),
    (id) => readExerciseMetadata(id, repoRoot).title,
    localServerUrl(),
  );
  tables.forEach(printTable);
  if (tables.length > 0) printLine(selfReportedNote);
  if (values.csv !== undefined) for (const table of tables) writeCsv(table, values.csv);
  if (problems.length > 0) exitWithUsageError(problems.join('\n'));
}

/** If the table is too wide, each row's last cell goes below it. */
function printTable({ title, columns, rows, links }: TeamTable): void {
  const all = [columns, ...rows];
  const fits = alignColumns(all).every((line) => line.length <= terminalWidth());
  console.log(title);
  alignColumns(fits ? all : all.map((row) => row.slice(0, -1))).forEach((line, index) => {
    console.log(line);
    const last = rows[index - 1]?.at(-1);
    if (!fits && last) printLine(`  ${columns.at(-1)}: ${last}`);
    if (links && index > 0) console.log(`  ${links[index - 1]}`);
  });
  if (links) printLine('The links need npm start.');
  console.log();
}

function writeCsv(
  { csvFileName, columns, rows, csvRows = [columns, ...rows] }: TeamTable,
  folder: string,
): void {
  const file = join(folder, csvFileName);
  replaceFilesAtomically([{ path: resolveUserPath(file), text: formatCsv(csvRows) }]);
  printLine(`Wrote ${file}.`);
}

/** PowerShell and cmd leave a `*` in a file's name for the program to expand. Without a match, it stays. */
function expandWildcard(file: string): string[] {
  const folder = resolveUserPath(dirname(file));
  if (!file.includes('*') || !existsSync(folder)) return [file];
  const pattern = new RegExp(
    `^${basename(file)
      .replace(/[^\w*]/g, '\\$&')
      .replaceAll('*', '.*')}$`,
    'i',
  );
  const names = readdirSync(folder).filter((name) => pattern.test(name));
  return names.length === 0 ? [file] : names.sort().map((name) => join(dirname(file), name));
}

function openProgressFile(fileName: string): OpenedProgressFile {
  const path = resolveUserPath(fileName);
  try {
    const stats = statSync(path);
    // Reading a device or a pipe might never end.
    const problem = stats.isFile()
      ? fileSizeProblem(stats.size)
      : 'This is not a file. For a folder, name the files in it, such as team/*.json.';
    if (problem !== undefined) return { fileName, problem };
    return { fileName, text: readText(path) };
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    return {
      fileName,
      problem: code === 'ENOENT' ? 'There is no such file.' : `The file can’t be read (${code}).`,
    };
  }
}

async function importFrom(file: string): Promise<void> {
  if (!existsSync(resolveUserPath(file))) exitWithUsageError(`There is no file ${file}.`);
  const text = readText(resolveUserPath(file));
  const changes = exercisesChangedByImport(repoRoot, text);
  if (changes.length > 0 && !values.yes && !(await confirmImport(changes, file)))
    return printLine('Nothing was changed.');
  const { report, written, saved, older } = importProgressToDisk(repoRoot, text);
  if (report.kind === 'refused') exitWithUsageError(report.message);
  printLine(report.message);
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
