/** `npm run check:content`: an owner's check of the settings and the enabled pages, examples and exercises. */
import { existsSync } from 'node:fs';
import {
  readDependencySources,
  readReferenceSolution,
  readStub,
  isUntouchedStub,
} from '../src/catalogue/catalogue.ts';
import {
  disabledChapters,
  enabledExerciseIds,
  enabledLessonFiles,
  settingsFile,
} from '../src/catalogue/course-settings.ts';
import { findBrokenExercises } from '../src/catalogue/exercise-problems.ts';
import { gradeSubmissions } from '../src/grading/cli/grade.ts';
import { formatConsoleOutput } from '../src/grading/sandbox/format-console-output.ts';
import { openWorkerPool } from '../src/grading/sandbox/process/worker-pool.ts';
import { describeCauses } from '../src/lib/node/content-error.ts';
import { readText } from '../src/lib/node/read-text.ts';
import { repoRoot } from '../src/lib/node/repo-root.ts';
import { printLine } from '../src/lib/node/terminal.ts';
import { findSiteProblems } from '../src/plugins/site/check-site.ts';
import { readExamples } from '../src/features/cli/lesson-examples.ts';

// Leave out drafts, as a build does, and leave the files of a running dev server alone.
Object.assign(process.env, {
  NODE_ENV: 'production',
  LOCKSTEP_BASE_URL: '/',
  DOCUSAURUS_GENERATED_FILES_DIR_NAME: '.lockstep/check/site',
});

async function findExampleProblems(): Promise<string[]> {
  const workers = await openWorkerPool();
  const problems: string[] = [];
  for (const { files, entry, sources, expectation } of readExamples(enabledLessonFiles(repoRoot))) {
    const messages = await workers.run(files, entry);
    const printed = formatConsoleOutput(messages);
    const isRecorded = existsSync(expectation);
    if (isRecorded ? printed !== readText(expectation) : messages.some(({ type }) => type === 'failed'))
      problems.push(
        `${sources[0]} ${isRecorded ? 'no longer prints its recorded output' : 'fails'}:\n${printed}If you intended this, run: npm run maintain -- generate examples`,
      );
  }
  return problems;
}

async function findExerciseProblems(): Promise<string[]> {
  const broken = findBrokenExercises(repoRoot, { thorough: true });
  const ids = enabledExerciseIds(repoRoot).filter((id) => !broken.has(id));
  const grade = (read: typeof readStub) =>
    gradeSubmissions(
      ids.map((exercise) => ({
        exercise,
        text: read(exercise, repoRoot),
        dependencies: readDependencySources(exercise, repoRoot),
        checkTypes: false,
      })),
      repoRoot,
      { reuse: true },
    );
  const [solutions, stubs] = [await grade(readReferenceSolution), await grade(readStub)];
  const problems = [...broken.values()];
  for (const [index, id] of ids.entries()) {
    const report = (problem: string) => problems.push(`test/exercises/${id}: ${problem}`);
    const { failure, tests } = solutions[index]!.verdict;
    const failed = tests.find(({ state }) => state !== 'passed');
    if (failure) report(`the solution can’t run. ${failure.message}`);
    else if (failed) report(`the solution doesn’t pass “${failed.name}”. Correct the solution or the test.`);
    if (stubs[index]!.verdict.outcome === 'solved')
      report('the starter code passes. Test the code between the SOLUTION markers.');
    if (!isUntouchedStub(id, repoRoot))
      report(`its file in exercises/ isn’t the current starter code. Run: npm run reset -- ${id}`);
  }
  return problems;
}

printLine('Settings: passed');
if (disabledChapters.length > 0)
  printLine(`Not enabled in ${settingsFile}, and not checked: ${disabledChapters.join(', ')}`);
const checks = {
  'Pages, links and diagrams': findSiteProblems,
  'Live examples': findExampleProblems,
  Exercises: findExerciseProblems,
};
let hasFailed = false;
for (const [name, check] of Object.entries(checks)) {
  const problems = await check().catch((error: unknown) => [describeCauses(error)]);
  printLine(`${name}: ${problems.length === 0 ? 'passed' : 'failed'}`);
  if (problems.length > 0) console.log(`\n${problems.join('\n\n')}\n`);
  hasFailed ||= problems.length > 0;
}
process.exit(hasFailed ? 1 : 0);
