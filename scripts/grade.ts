/** Grades the files in `exercises/`: `npm run grade -- --help`. */
import { existsSync, writeFileSync } from 'node:fs';
import colours from 'picocolors';
import { scenarioLines } from '../src/components/exercise/lines.ts';
import { readArguments } from '../src/lib/node/arguments.ts';
import { unlessRefused } from '../src/lib/node/cache-file.ts';
import {
  exerciseIds,
  filesOf,
  readCatalogue,
  readStub,
  type CatalogueExercise,
} from '../src/grading/cli/catalogue.ts';
import { findExercises, namedInFull } from '../src/grading/cli/exercise-names.ts';
import { gradeAnswers, type Graded } from '../src/grading/cli/grade.ts';
import { root } from '../src/lib/node/repo-root.ts';
import { siteAddress } from '../src/grading/cli/site.ts';
import { readText } from '../src/lib/node/read-text.ts';
import { columns, link, printLine, printStatus } from '../src/lib/node/terminal.ts';
import { tidyVerdicts } from '../src/grading/cli/verdict-store.ts';
import { isScenario } from '../src/grading/verdict/answer-file.ts';
import { hasRun } from '../src/grading/verdict/hint.ts';
import { scoreboard, type Help, type Paint, type ScoreboardChapter } from '../src/grading/cli/reporter.ts';
import { staysSolved, untouched, type ExerciseId, type Verdict } from '../src/grading/verdict/verdict.ts';
import { watchFiles } from '../src/plugins/file-sync/changes.ts';
import { exerciseFiles } from '../src/plugins/file-sync/files.ts';
import { loadHints } from '../src/features/cli/revealed-hints.ts';
import { recordVerdicts } from '../src/features/cli/disk-progress.ts';
import { supportsFullScreen } from '../src/features/cli/watch/full-screen.ts';
import { coreExercises } from '../src/features/course/core.ts';
import { parseCommandLine, prepareOutputFile } from './command-line.ts';
import { debugExercise } from './debug.ts';

const paint: Paint = {
  good: colours.green,
  bad: colours.red,
  doing: colours.yellow,
  quiet: colours.dim,
  strong: colours.bold,
  link,
  // While this watches the files, the dev server may start.
  get site() {
    return siteAddress();
  },
};

export interface GradeOptions {
  /** All, if none is named. */
  readonly exercises?: readonly ExerciseId[];
  /** The only seed to use where a suite tries many. Passing under one seed does not solve an exercise. */
  readonly seed?: number;
  readonly strict?: boolean;
  /** A file for the report, or `-` for standard output. */
  readonly json?: string;
  readonly fresh?: boolean;
  /** Whether the learner asks for a hint for the one exercise that is named. */
  readonly hint?: boolean;
  /** Whether `exercises` are those of the core module. They're reported like a whole course, not test by test. */
  readonly core?: boolean;
  /** Whether to print whole calls. */
  readonly full?: boolean;
  /** Whether each save is graded. Then nobody wants to wait for more than the verdict. */
  readonly watch?: boolean;
  /** Whether watch mode prints reports one after another instead of taking over the terminal. */
  readonly plain?: boolean;
  /** Whether to run the one named exercise for a debugger instead of grading it. */
  readonly debug?: boolean;
}

export interface Grades {
  readonly scoreboard: string;
  readonly verdicts: readonly Verdict[];
  /** All verdicts, as JSON. */
  readonly report: string;
  /** 0 when nothing failed, 1 when an exercise failed. */
  readonly code: number;
}

export async function grade({
  exercises,
  core,
  strict,
  seed,
  fresh,
  hint,
  full,
  watch,
}: GradeOptions): Promise<Grades> {
  const chapters = readCatalogue(root);
  const all = chapters.flatMap((chapter) => chapter.exercises);
  const chosen = all.filter(({ id }) => exercises?.includes(id) ?? true);
  const begun = chosen.filter(({ id }) => !isStub(id));
  let started = 0;
  const graded = await gradeAnswers(
    begun.map(({ id }) => ({ exercise: id, path: filesOf(id, root).answer, seed })),
    root,
    {
      fresh,
      onStart: ({ exercise }) =>
        printStatus(`Grading ${exercise} (${++started} of ${begun.length} that you have started)`),
    },
  );
  const broken = exercises && !core && !watch ? graded.find(hasFailedInSystem)?.answer.exercise : undefined;
  const run = broken && (await runInSystem(broken));
  printStatus('');
  tidyVerdicts();
  const found = new Map(graded.map((each) => [each.answer.exercise, each]));
  const judged = chosen.map(({ id, hints }) => found.get(id)?.verdict ?? untouched(id, Object.keys(hints)));
  // Passing under one seed does not solve an exercise.
  const solved = unlessRefused(() => recordVerdicts(root, seed === undefined ? judged : []));
  const rows = chosen.map((exercise, nth) => {
    const { id, hints } = exercise;
    const isOfEarlierSuite = seed === undefined && solved?.get(id)?.solvedBefore === 'an earlier suite';
    const verdict = isOfEarlierSuite ? staysSolved(judged[nth]!) : judged[nth]!;
    return {
      exercise,
      verdict,
      help: loadHints(root, verdict, hints, hint),
      ...(full && { isFull: true }),
      ...(run && id === broken && { run }),
    };
  });
  const verdicts = rows.map(({ verdict }) => verdict);
  const last = all.indexOf(chosen.at(-1)!);
  const others = [...(seed === undefined ? [] : chosen), ...all.slice(last + 1), ...all.slice(0, last)];
  const next = (core ? chosen : others).find(({ id }) => !solved?.has(id));
  const failed = verdicts.some(({ outcome }) => outcome === 'failed' || (strict && outcome !== 'solved'));
  return {
    scoreboard: scoreboard(
      inChapters(chapters, rows, exercises !== undefined && !core).map((chapter) => ({
        ...chapter,
        collapsesIfUntouched: exercises === undefined,
      })),
      paint,
      columns(),
      next,
    ),
    verdicts,
    report: `${JSON.stringify({ version: 1, exercises: verdicts }, null, 2)}\n`,
    code: failed ? 1 : 0,
  };
}

export function show({ scoreboard, report }: Grades, json?: string): void {
  if (json === '-') return void process.stdout.write(report);
  console.log(scoreboard);
  if (json === undefined) return;
  writeFileSync(json, report);
  printLine(`Wrote the results to ${json}.`);
}

/** An untouched stub needs no run: every test is still to do. */
function isStub(id: string): boolean {
  const { answer } = filesOf(id, root);
  return existsSync(answer) && readText(answer) === readStub(id, root);
}

/** Only the first such answer runs in its system: the search for the shortest run takes seconds. */
const hasFailedInSystem = ({ answer: { exercise }, verdict }: Graded): boolean =>
  verdict.outcome === 'failed' && existsSync(filesOf(exercise, root).system);

/** Loads the systems only now: all others would wait a second for them. */
async function runInSystem(exercise: ExerciseId): Promise<string | undefined> {
  const { findCounterexampleOnDisk } = await import('../src/features/cli/find-counterexample.ts');
  return findCounterexampleOnDisk(exercise, root);
}

interface Row {
  readonly exercise: CatalogueExercise;
  readonly verdict: Verdict;
  readonly help: Help;
  /** What the answer does in its system, if it breaks a promise there. */
  readonly run?: string;
  readonly isFull?: boolean;
}

const inChapters = (
  chapters: ReturnType<typeof readCatalogue>,
  rows: readonly Row[],
  areNamed: boolean,
): ScoreboardChapter[] =>
  chapters.flatMap(({ title, exercises }) => {
    const mine = rows.filter(({ exercise }) => exercises.includes(exercise));
    // Who has begun a hunt knows the lines, unless one of them cannot be read.
    const needsWords = mine.some(
      ({ verdict }) =>
        isScenario(verdict.exercise) &&
        (verdict.outcome === 'not-started' ? areNamed : verdict.outcome === 'failed' && !hasRun(verdict)),
    );
    const shown = mine.map(({ exercise: { hints, lesson }, ...row }) => ({
      ...row,
      lesson,
      total: Object.keys(hints).length,
    }));
    return mine.length === 0
      ? []
      : [{ title, exercises: shown, ...(needsWords && { words: scenarioLines }) }];
  });

/**
 * Notices every save, whether the editor writes the file, renames another over it, or deletes it and creates it
 * again.
 */
export async function watch(options: GradeOptions): Promise<never> {
  const saved = new Set<string>();
  let wake = () => {};
  const changes = watchFiles(exerciseFiles(`${root}/exercises`).signature);
  for (const id of options.exercises ?? exerciseIds(root)) await changes.include(id);
  changes.subscribe((id) => {
    saved.add(id);
    wake();
  });
  const nextSaves = async (): Promise<ExerciseId[]> => {
    for (;;) {
      if (saved.size === 0) await new Promise<void>((resolve) => (wake = resolve));
      // A missing file may be about to return: an editor or Git is replacing it.
      const exercises = [...saved].filter((id) => existsSync(filesOf(id, root).answer));
      saved.clear();
      if (exercises.length > 0) return exercises;
    }
  };
  // These options ask for output that the interactive screen doesn't show.
  const needsFullReport = options.json !== undefined || options.seed !== undefined || options.full;
  if (supportsFullScreen() && !options.plain && !needsFullReport)
    return watchInteractively(options, nextSaves);
  show(await grade(options), options.json);
  for (;;) {
    printLine(colours.dim('Watching exercises/ for changes. Press Ctrl+C to stop.'));
    show(await grade({ ...options, exercises: await nextSaves(), hint: false }), options.json);
  }
}

async function watchInteractively(
  options: GradeOptions,
  nextSaves: () => Promise<ExerciseId[]>,
): Promise<never> {
  const { runWatchMode } = await import('../src/features/cli/watch/watch-mode.ts');
  const all = readCatalogue(root).flatMap(({ exercises }) => exercises);
  const selected = all.filter(({ id }) => options.exercises?.includes(id) ?? true);
  // The progress bar counts the whole course, even if the command names only a few exercises.
  const others = options.core
    ? []
    : all.filter((exercise) => !selected.includes(exercise)).map(({ id }) => id);
  return runWatchMode({
    root,
    exercises: selected,
    scope: options.core ? 'Core module' : 'Course',
    verdicts: [
      ...(await grade(options)).verdicts,
      ...(others.length > 0 ? (await grade({ exercises: others, watch: true })).verdicts : []),
    ],
    grade: async (exercises) => (await grade({ ...options, exercises, hint: false })).verdicts,
    nextSaves,
    paint,
    scenarioCommands: scenarioLines,
  });
}

const command = {
  usage: [
    ['npm test', 'grades your solutions in exercises/'],
    ['npm test -- raft/grant-vote', 'grades one exercise, given its name, part of its name or its file path'],
    ['npm test -- fencing capstone', 'grades several exercises'],
    ['npm test -- --core', 'grades the exercises of the one-day core module'],
    ['npm run watch', 'shows one exercise at a time, and grades each save'],
    ['npm run grade', 'is like npm test, but never runs the course’s own tests'],
  ],
  options: {
    fresh: { type: 'boolean', about: 'ignores cached results' },
    core: { type: 'boolean', about: 'grades only the exercises of the core module' },
    hint: { type: 'boolean', about: 'shows the next hint for the named exercise' },
    seed: { type: 'string', takes: '7', about: 'runs randomized tests with only this seed' },
    full: { type: 'boolean', about: 'prints the failing call and its result in full' },
    debug: { type: 'boolean', about: 'runs the named exercise for a debugger, unsandboxed' },
    strict: { type: 'boolean', about: 'fails unless everything is solved' },
    json: {
      type: 'string',
      takes: '[file]',
      about: 'writes the results as JSON to a file or to standard output',
    },
    watch: { type: 'boolean', about: 'grades an exercise each time you save it' },
    plain: { type: 'boolean', about: 'watches without the interactive screen' },
  },
} as const;

/** Reads the command line, and finds out whether the report can be written before anything is graded. */
export const readOptions = (): GradeOptions =>
  parseCommandLine(command, () => {
    const ids = exerciseIds(root);
    const { values, positionals } = readArguments(command, withReport(process.argv.slice(2), ids));
    const { seed, json, ...others } = values;
    if (seed !== undefined && !/^\d{1,15}$/.test(seed))
      throw new Error(`--seed must be a whole number, not “${seed}”. For example: --seed 7`);
    if (others.core && positionals.length > 0)
      throw new Error('--core already selects the exercises. Use either --core or the names of exercises.');
    const named = positionals.length === 0 ? undefined : findExercises(positionals, ids);
    const exercises = others.core ? coreExercises : named;
    if (others.hint && exercises?.length !== 1)
      throw new Error('--hint needs exactly one exercise. For example: npm test -- raft/grant-vote --hint');
    if (others.debug) checkDebugOptions(exercises, Object.keys(values));
    return {
      ...others,
      exercises,
      json: json === undefined || json === '-' ? json : prepareOutputFile(json, 'version'),
      seed: seed === undefined ? undefined : Number(seed),
    };
  });

function checkDebugOptions(exercises: readonly ExerciseId[] | undefined, flags: readonly string[]): void {
  if (exercises?.length !== 1)
    throw new Error('--debug needs exactly one exercise. For example: npm test -- raft/grant-vote --debug');
  if (isScenario(exercises[0]!))
    throw new Error(`${exercises[0]} is a scenario, so it has no code to debug. Run it without --debug.`);
  const other = flags.find((flag) => flag !== 'debug' && flag !== 'seed');
  if (other) throw new Error(`--debug doesn’t grade the exercise, so it can’t be combined with --${other}.`);
}

/** The file after `--json` can be left out, so the word after it may also be an exercise. */
function withReport(words: readonly string[], ids: readonly ExerciseId[]): readonly string[] {
  const at = words.indexOf('--json');
  if (at < 0) return words;
  const next = words[at + 1] ?? '--';
  const isFile = !next.startsWith('--') && namedInFull(next, ids).length === 0;
  const file = words.find((word) => /^[^-].*\.json$/.test(word)) ?? (isFile ? next : '-');
  return [`--json=${file}`, ...words.filter((word, nth) => nth !== at && word !== file)];
}

if (process.argv[1]?.replaceAll('\\', '/').endsWith('scripts/grade.ts')) {
  const options = readOptions();
  if (options.debug) await debugExercise(options.exercises![0]!, options.seed);
  if (options.watch) await watch(options);
  const grades = await grade(options);
  show(grades, options.json);
  process.exit(grades.code);
}
