/**
 * `npm test`: grades the learner's exercises. When the code of the course has changed, its own quick tests run as well,
 * unless the command names an exercise.
 */
import { printLine, warn } from '../src/lib/node/terminal.ts';
import { grade, readOptions, show, watch } from './grade.ts';
import { proveCourse } from './unit-tests.ts';

const options = readOptions();
if (options.watch) await watch(options);
const [grades, own] = await Promise.all([
  grade(options),
  options.exercises === undefined ? proveCourse(options) : undefined,
]);
if (own) (options.json === '-' ? warn : printLine)(own.sentence);
show(grades, options.json);
process.exit(Math.max(grades.code, own?.holds === false ? 1 : 0));
