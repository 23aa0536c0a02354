/**
 * `npm run maintain -- mutants`: mutation testing. Makes small changes to the reference solutions, one at a
 * time, and lists those that no test detects. Each survivor is either a gap in the suite or an equivalent
 * mutant. An equivalent mutant belongs in the exercise's `variants.diff`, with the reason.
 */
import { parseCliArguments } from '../src/lib/node/cli-arguments.ts';
import { readDependencySources } from '../src/catalogue/catalogue.ts';
import { findExercises } from '../src/grading/cli/match-exercise-names.ts';
import { gradeSubmissions } from '../src/grading/cli/grade.ts';
import { repoRoot } from '../src/lib/node/repo-root.ts';
import { readVariants, isSameCode } from '../src/catalogue/solution-patches.ts';
import { mutantsOf, codeExercises } from '../test/course/mutants.ts';
import { parseCommandLine } from './command-line.ts';

const command = {
  usage: [
    [
      'npm run maintain -- mutants raft/request-vote',
      'runs mutation tests on a reference solution, and lists the mutants that survive',
    ],
    ['npm run maintain -- mutants', 'runs them on all reference solutions'],
  ],
  options: {
    most: { type: 'string', placeholder: '60', about: 'the maximum number of mutants per exercise' },
  },
} as const;
const { ids, most } = parseCommandLine(command, () => {
  const { values, positionals } = parseCliArguments(command);
  const most = Number(values.most ?? Infinity);
  if (!(most >= 1)) throw new Error(`--most must be a whole number, 1 or more, not “${values.most}”.`);
  return { ids: positionals.length === 0 ? codeExercises : findExercises(positionals, codeExercises), most };
});

let mutantCount = 0;
let killedCount = 0;
for (const exercise of ids) {
  const dependencies = readDependencySources(exercise, repoRoot);
  const known = readVariants(exercise, repoRoot);
  const all = mutantsOf(exercise).filter(
    ({ text }) => !known.some((variant) => isSameCode(variant.text, text)),
  );
  const step = Math.max(1, all.length / most);
  const chosen = Array.from(
    { length: Math.min(all.length, most) },
    (_, index) => all[Math.floor(index * step)]!,
  );
  const graded = await gradeSubmissions(
    chosen.map(({ text }) => ({ exercise, text, dependencies, checkTypes: false })),
  );
  const survivors = chosen.filter((_, index) => graded[index]!.verdict.outcome === 'solved');
  mutantCount += chosen.length;
  killedCount += chosen.length - survivors.length;
  console.log(`${exercise}: ${chosen.length - survivors.length} of ${chosen.length}`);
  for (const { line, from, to } of survivors) console.log(`  line ${line}: ${from}  →  ${to}`);
}
console.log(
  `The tests killed ${killedCount} of ${mutantCount} mutants (${((100 * killedCount) / mutantCount).toFixed(1)} %).`,
);
process.exit();
