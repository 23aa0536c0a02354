/** An update keeps the solution to an exercise that was renamed or removed. Nothing grades it, so the commands say so. */
import { spawnSync } from 'node:child_process';
import { exerciseIds, filesUnder } from '../../catalogue/catalogue.ts';
import { enabledExerciseIds, settingsFile } from '../../catalogue/course-settings.ts';
import { matchesOf } from '../../grading/cli/match-exercise-names.ts';
import { learnerSolutionPath } from '../../grading/verdict/solution-paths.ts';

/** @param paths relative to `exercises/`. The default is every leftover file. */
export function describeLeftoverFiles(root: string, paths = leftoverFiles(root)): string | undefined {
  if (paths.length === 0) return undefined;
  const [renames, current] = [readRenames(root), exerciseIds(root).map(learnerSolutionPath)];
  const lines = paths.map((path) => {
    const renamed = renames.reduce((name, [from, to]) => (from === name ? to : name), path);
    return `  exercises/${path}${current.includes(renamed) ? ` is now exercises/${renamed}` : ''}`;
  });
  return [
    'These files aren’t graded, because no exercise has their path:',
    ...lines,
    'If an exercise was renamed, copy your code to its new file. Then delete the old',
    'file, or move it out of exercises/.',
  ].join('\n');
}

/** @throws Error if a command-line argument matches no enabled exercise, but a disabled one or a leftover file */
export function rejectLeftoverNames(words: readonly string[], root: string): void {
  const unknown = words.filter((word) => matchesOf(word, enabledExerciseIds(root)).length === 0);
  const [disabled] = unknown.flatMap((word) => matchesOf(word, exerciseIds(root)));
  if (disabled !== undefined)
    throw new Error(
      `${disabled} isn’t part of this course, because its chapter is disabled. To enable it, add “${disabled.split('/')[0]}” to chapters in ${settingsFile}.`,
    );
  const named = leftoverFiles(root).filter((path) =>
    unknown.some((word) => matchesOf(word, [path]).length > 0),
  );
  if (named.length > 0) throw new Error(describeLeftoverFiles(root, named));
}

function leftoverFiles(root: string): string[] {
  const current = exerciseIds(root).map(learnerSolutionPath);
  return filesUnder(`${root}/exercises`, '').filter(
    (path) => /^[\w-]+\/[\w-]+\.(ts|scenario)$/.test(path) && !current.includes(path),
  );
}

/** The renames in `exercises/`, oldest first. There are none if the course isn't a Git clone. */
function readRenames(root: string): (readonly [from: string, to: string])[] {
  const options = [
    '--reverse',
    '--topo-order',
    '--find-renames',
    '--diff-filter=R',
    '--name-status',
    '--format=',
  ];
  const { stdout } = spawnSync('git', ['log', ...options, '--', 'exercises'], {
    cwd: root,
    encoding: 'utf8',
  });
  return [...(stdout ?? '').matchAll(/\texercises\/(\S+)\texercises\/(\S+)/g)].map(([, from, to]) => [
    from!,
    to!,
  ]);
}
