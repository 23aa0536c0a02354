/**
 * `npm run maintain -- verdicts`: prints the feedback that a learner would get for each known bug of an
 * exercise, and checks that the reference solution and its variants pass.
 */
import { readFileSync } from 'node:fs';
import { parseCliArguments } from '../src/lib/node/cli-arguments.ts';
import { readReferenceSolution, readDependencySources, readTests } from '../src/catalogue/catalogue.ts';
import { readBuggySolutions, readVariants } from '../src/catalogue/solution-patches.ts';
import { findExercises } from '../src/grading/cli/match-exercise-names.ts';
import { gradeSubmissions } from '../src/grading/cli/grade.ts';
import { repoRoot } from '../src/lib/node/repo-root.ts';
import { formatTestFailure } from '../src/grading/cli/format-failure.ts';
import { codeExercises } from '../test/course/mutants.ts';
import { parseCommandLine, resolveUserPath } from './command-line.ts';

const command = {
  usage: [
    [
      'npm run maintain -- verdicts raft/request-vote',
      'prints the grader’s feedback for each known bug, and whether each valid variant passes',
    ],
    [
      'npm run maintain -- verdicts raft/request-vote --answer my.ts',
      'prints the feedback for this file only',
    ],
  ],
  options: {
    answer: {
      type: 'string',
      placeholder: 'my.ts',
      pattern: /\.\w+$/,
      multiple: true,
      about: 'a solution file to grade',
    },
  },
} as const;
const { ids, files } = parseCommandLine(command, () => {
  const { values, positionals } = parseCliArguments(command);
  return { ids: findExercises(positionals, codeExercises), files: values.answer ?? [] };
});

for (const exercise of ids) {
  const dependencies = readDependencySources(exercise, repoRoot);
  const tests = readTests(exercise, repoRoot);
  const answers: readonly { name: string; text: string; caughtBy?: string }[] =
    files.length > 0
      ? files.map((name) => ({ name, text: readFileSync(resolveUserPath(name), 'utf8') }))
      : [
          { name: 'the solution', text: readReferenceSolution(exercise, repoRoot) },
          ...readVariants(exercise, repoRoot),
          ...readBuggySolutions(exercise, repoRoot),
        ];
  const graded = await gradeSubmissions(
    answers.map(({ text }) => ({ exercise, text, dependencies, checkTypes: false })),
    repoRoot,
    { reuse: true },
  );
  for (const [index, { verdict }] of graded.entries()) {
    const { name, caughtBy } = answers[index]!;
    const failed = verdict.tests.filter(({ state }) => state !== 'passed' && state !== 'not-run');
    const isExpected = failed[0]?.name === caughtBy;
    console.log(
      `\n${exercise}: ${name}${isExpected || files.length > 0 ? '' : `  ← should be ${caughtBy ? `caught by “${caughtBy}”` : 'solved'}`}`,
    );
    if (verdict.failure) console.log(`  the whole file: ${verdict.failure.message}`);
    if (verdict.interruption) console.log(`  unfinished: ${verdict.interruption}`);
    if (verdict.outcome === 'solved') console.log('  solved');
    for (const { name, failure, todo } of failed.slice(0, 1)) {
      const { meta } = tests.find((test) => test.name === name) ?? {};
      console.log(`  requirement: ${failure?.requirement ?? meta?.requirement ?? 'none'}`);
      console.log(
        failure
          ? formatTestFailure(name, failure, { path: `exercises/${exercise}.ts`, columns: 110 }).join('\n')
          : `○ ${name}: to do: ${todo}`,
      );
    }
    for (const { name } of failed.slice(1)) console.log(`  also doesn’t pass: ${name}`);
  }
}
process.exit();
