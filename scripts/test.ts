/**
 * `npm test`: grades the learner's exercises and prints the results. On a clone's first run, unless the command names an
 * exercise, it then checks the installation with the course's own unit tests.
 */
import { printLine, printWarning } from '../src/lib/node/terminal.ts';
import { debugExercise } from './debug.ts';
import { grade, readOptions, printGrades, watch } from './grade.ts';
import { checkInstallation } from './unit-tests.ts';

const options = readOptions();
if (options.debug) await debugExercise(options.exercises![0]!, options.seed);
if (options.watch) await watch(options);
const grades = await grade(options);
printGrades(grades, options.json);
// Standard output has to stay valid JSON.
const print = options.json === '-' ? printWarning : printLine;
const isInstalled = options.exercises !== undefined || (await checkInstallation(print, options.fresh));
process.exit(isInstalled ? grades.code : 1);
