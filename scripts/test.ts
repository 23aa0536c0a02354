/**
 * `npm test`: grades the learner's exercises and prints the results. Then, unless the command names an exercise, it runs
 * the course's own unit tests if the course's code has changed.
 */
import { printLine, printWarning } from '../src/lib/node/terminal.ts';
import { debugExercise } from './debug.ts';
import { grade, readOptions, printGrades, watch } from './grade.ts';
import { runUnitTests } from './unit-tests.ts';

const options = readOptions();
if (options.debug) await debugExercise(options.exercises![0]!, options.seed);
if (options.watch) await watch(options);
const grades = await grade(options);
printGrades(grades, options.json);
let { code } = grades;
if (options.exercises === undefined) {
  // Standard output has to stay valid JSON.
  const print = options.json === '-' ? printWarning : printLine;
  print('');
  const { passed, sentence } = await runUnitTests({ fresh: options.fresh, print });
  print(sentence);
  if (!passed) code = 1;
}
process.exit(code);
