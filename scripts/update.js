// @ts-check
/**
 * `npm run update` gets the newest release of the course and keeps the learner's solutions.
 *
 * It first merges the branch that the current one tracks, which can be a fork with solutions from another machine, and
 * then the course's. Git never merges the text of an exercise: its file is either kept or replaced whole.
 *
 * Each file is replaced atomically and the branch moves last, so an interrupted update can be repeated. This file
 * imports only Node's modules, because it has to work while the rest of the course is half updated.
 */
import { spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import { dirname, join } from 'node:path';

/**
 * @typedef {object} Source A remote branch to merge.
 * @property {string} remote
 * @property {string} name such as `origin/main`
 * @property {string} commit
 * @property {boolean} [isCourse] unless this is set, it can be a fork
 * @property {string} [forkOf] the course's newest commit, if the source is known to be a fork
 * @property {string} [startedAt] in the journal, the learner's commit when the update started
 */
/** @typedef {{ head: string, bases: string[], source: Source }} Merge */
/** @typedef {{ mode: string, id: string }} Entry A file in a commit or an index. */
/** @typedef {Map<string, Entry>} Entries By path. */
/** @typedef {Omit<import('node:child_process').SpawnSyncOptions, 'encoding'>} GitOptions */

const usage = `npm run update               gets the newest release of the course
npm run update -- <remote>   gets it from this Git remote, now and in the future

It keeps every file in exercises/ that you've edited, replaces the stubs that
you haven't, and runs npm install if the dependencies have changed.`;

/** A problem that the learner can fix. It is printed without a stack trace. */
class UpdateError extends Error {}

const gitFolder = memoize(() => git(['rev-parse', '--absolute-git-dir']));
/** Holds an update's source from its first change until its last. */
const journal = () => join(gitFolder(), 'lockstep-update.json');
/** Exists until npm install has succeeded, so that the next update repeats an interrupted install. */
const installMarker = () => join(gitFolder(), 'lockstep-needs-install');
/** A temporary index and working tree. They have a fixed place, so that a killed update leaves nothing for long. */
const scratch = (name = '') => join(gitFolder(), 'lockstep-scratch', name);
const inScratch = () => ({
  cwd: scratch('files'),
  env: {
    ...process.env,
    GIT_DIR: gitFolder(),
    GIT_INDEX_FILE: scratch('index'),
    GIT_WORK_TREE: scratch('files'),
  },
});

/** @param {string} [chosenRemote] */
function update(chosenRemote) {
  const branch = checkRepository();
  const oldVersion = versionAt(git(['rev-parse', 'HEAD']));
  let isUpdated = false;
  try {
    if (fs.existsSync(journal())) {
      console.log('Finishing the update that was interrupted.');
      isUpdated = merge(JSON.parse(fs.readFileSync(journal(), 'utf8')));
    }
    if (chosenRemote !== undefined) git(['config', 'lockstep.remote', chosenRemote]);
    const tracked = fetchTrackedBranch(branch);
    if (tracked && merge(tracked)) isUpdated = true;
    const course = findCourse(tracked);
    if (merge(course)) isUpdated = true;
    console.log(`The course is ${isUpdated ? 'now ' : ''}up to date with ${describe(course)}.`);
    const newVersion = versionAt(git(['rev-parse', 'HEAD']));
    console.log(
      isUpdated ? `Old version: ${oldVersion}. New version: ${newVersion}.` : `Version: ${newVersion}.`,
    );
    if (!course.isCourse)
      console.log(
        "If that's your personal fork, it can be behind. Run git remote add upstream <the URL that you forked>, and update again.",
      );
  } finally {
    fs.rmSync(scratch(), { recursive: true, force: true });
    if (!fs.existsSync(journal())) installDependencies();
  }
  if (isUpdated) console.log('If npm start is running, restart it.');
}

/** @returns the current branch, such as `refs/heads/main` */
function checkRepository() {
  if (tryGit(['rev-parse', '--show-prefix']) !== '')
    throw new UpdateError(
      "This folder isn't the root of a Git clone. If you downloaded the course as an archive, clone it and copy your solutions into the clone's exercises/ folder.",
    );
  const operations = ['MERGE_HEAD', 'CHERRY_PICK_HEAD', 'REVERT_HEAD', 'rebase-merge', 'rebase-apply'];
  if (operations.some((name) => fs.existsSync(join(gitFolder(), name))))
    throw new UpdateError(
      'Git is in the middle of a merge or a rebase. Finish or abort it (git status says how), and try again.',
    );
  const conflicts = unmergedFiles();
  if (conflicts.length > 0)
    throw new UpdateError(
      `These files have unresolved conflicts:\n${list(conflicts)}\n\n` +
        'If they come from git pull --autostash or git stash pop, this restores your solutions:\n' +
        '  git restore --theirs exercises\n  git reset',
    );
  const branch = tryGit(['symbolic-ref', '--quiet', 'HEAD']);
  if (branch === undefined)
    throw new UpdateError(
      "You aren't on a branch. Create one here, which keeps your files and commits, and try again:\n  git switch -c my-solutions",
    );
  for (const name of ['index', 'HEAD', branch]) {
    const lock = git(['rev-parse', '--git-path', `${name}.lock`]);
    // Git leaves its lock behind if it's killed along with the update.
    if (fs.existsSync(journal())) fs.rmSync(lock, { force: true });
    else if (fs.existsSync(lock))
      throw new UpdateError(
        `Another Git command is running. Wait for it or, if there is none, delete ${lock}. Then try again.`,
      );
  }
  return branch;
}

/** @param {string} branch */
function fetchTrackedBranch(branch) {
  const format = '--format=%(upstream:remotename) %(upstream:lstrip=2)';
  const [remote = '', name] = git(['for-each-ref', format, branch]).split(' ');
  if (!remotes().includes(remote)) return undefined;
  if (!download(remote)) throw downloadError(remote);
  const [source, course] = [toSource(remote, name), namedCourse() ?? remote];
  return source && course !== remote ? { ...source, forkOf: fetchDefaultBranch(course)?.commit } : source;
}

/** @param {string} remote */
function fetchDefaultBranch(remote) {
  if (!download(remote)) return undefined;
  const name = () => tryGit(['symbolic-ref', `refs/remotes/${remote}/HEAD`])?.replace('refs/remotes/', '');
  if (name() === undefined) tryGit(['remote', 'set-head', remote, '--auto']);
  return toSource(remote, name()) ?? toSource(remote, `${remote}/main`);
}

/** @type {(remote: string, name?: string) => Source | undefined} */
function toSource(remote, name) {
  const commit = name && tryGit(['rev-parse', '--verify', `refs/remotes/${name}`]);
  return commit ? { remote, name, commit } : undefined;
}

/** The remote that the learner chose, or one with a conventional name, unless origin is a company's adaptation of it. */
const namedCourse = memoize(() => {
  const [all, chosen] = [remotes(), tryGit(['config', 'lockstep.remote'])];
  if (chosen && all.includes(chosen)) return chosen;
  const named = ['upstream', 'course', 'lockstep'].find((name) => all.includes(name));
  if (named === undefined || !all.includes('origin')) return named;
  // A company's network can block the original.
  const [fork, original] = ['origin', named].map(
    (remote) => fetchDefaultBranch(remote) ?? toSource(remote, `${remote}/main`),
  );
  if (!fork || !original || !isAdaptation(fork, original)) return named;
  console.log(
    `origin is an adapted course, so releases come from there. To follow ${named} instead: npm run update -- ${named}`,
  );
  return 'origin';
});

/**
 * A company's fork has its own settings, pages or exercises. A personal one has solutions, or leaves the course as it is.
 *
 * @param {Source} fork
 * @param {Source} original
 * @throws UpdateError that asks the learner, if the fork could be either
 */
function isAdaptation(fork, original) {
  const base = tryGit(['merge-base', fork.commit, original.commit]) ?? original.commit;
  const own = differences(base, fork.commit)
    .filter((path) => /^(docs|src|static|test\/exercises)\//.test(path))
    .filter((path) => filesIn(fork.commit).get(path)?.id !== filesIn(original.commit).get(path)?.id);
  if (own.length === 0) return false;
  const hasOwnContent = own.some(
    (path) =>
      path === 'docs/course.json' ||
      (/^(docs|test\/exercises)\/.+\//.test(path) &&
        [base, original.commit].every((commit) => !filesIn(commit).has(path))),
  );
  const hasSolutions = committedSolutions(base, fork.commit, original.commit).size > 0;
  if (hasOwnContent !== hasSolutions) return hasOwnContent;
  throw choiceError(
    `${fork.name} changes ${own[0]}, so it could be your company's course or your personal fork.`,
    remotes().flatMap((remote) => fetchDefaultBranch(remote) ?? []),
  );
}

/** @type {(reason: string, sources: Source[]) => UpdateError} */
const choiceError = (reason, sources) =>
  new UpdateError(
    `${reason} Which remote is the course? Your choice is remembered.\n` +
      list(sources.map((each) => `npm run update -- ${each.remote}   for ${describe(each)}`)),
  );

/**
 * The course has no fixed URL, so its remote is recognized by its name or by its commits.
 *
 * @param {Source} [tracked]
 */
function findCourse(tracked) {
  const [all, named] = [remotes(), namedCourse()];
  const remote = named ?? tracked?.remote ?? (all.includes('origin') ? 'origin' : all[0]);
  if (remote === undefined)
    throw new UpdateError(
      "This clone has no remote. Run git remote add upstream <the course's URL>, and try again.",
    );
  const source = fetchDefaultBranch(remote) ?? (remote === tracked?.remote ? tracked : undefined);
  if (source === undefined) throw downloadError(remote);
  if (named) return { ...source, isCourse: true };

  /** @param {Source} source */
  const hasRelease = ({ commit }) =>
    ['HEAD', source.commit].every((known) =>
      tryGit(['diff', '--name-only', `${known}...${commit}`, '--', ':!exercises', ':!package-lock.json']),
    );
  const ahead = all
    .filter((other) => other !== remote)
    .flatMap((other) => fetchDefaultBranch(other) ?? [])
    .filter(hasRelease);
  if (ahead.length === 0) return source;
  // Updating runs the remote's code, so don't guess: it could be a colleague's. A fork has solutions, and the course has none.
  /** @type {(one: Source, other: Source) => boolean} */
  const hasSolutions = (one, other) => committedSolutions(other.commit, one.commit).size > 0;
  const [course, ...others] = ahead.filter(
    (other) => hasSolutions(source, other) && !hasSolutions(other, source),
  );
  if (course && others.length === 0) {
    git(['config', 'lockstep.remote', course.remote]);
    return { ...course, isCourse: true };
  }
  throw choiceError(`Other remotes have changes that ${source.name} doesn't have.`, [...ahead, source]);
}

const remotes = () => git(['remote']).split('\n').filter(Boolean);
/** Git can have to ask for a password, so it gets the terminal. */
const download = memoize(
  (/** @type {string} */ remote) => run(['fetch', '--quiet', remote], { stdio: 'inherit' }).status === 0,
);
/** @param {string} remote */
const downloadError = (remote) =>
  new UpdateError(
    `The release couldn't be downloaded from ${remote}. Check your connection and git remote -v, and try again.`,
  );
/**
 * The URL can contain a password.
 *
 * @param {Source} source
 */
const describe = ({ remote, name }) =>
  `${name} (${tryGit(['remote', 'get-url', remote])?.replace(/\/\/[^/]*@/, '//')})`;

/**
 * Merges a source into the current branch and the learner's files. Every check comes before the first change.
 *
 * @param {Source} source
 * @returns whether the source had new commits
 */
function merge(source) {
  const [head, release] = [git(['rev-parse', 'HEAD']), source.commit];
  // There are two if two machines have each merged the same release.
  const bases = tryGit(['merge-base', '--all', head, release])?.split('\n');
  if (bases?.[0] === undefined)
    throw new UpdateError(
      `Your branch has no commit in common with ${source.name}. If this is a shallow clone, run git fetch --unshallow and try again. Otherwise, clone the course again and copy your solutions into it.`,
    );
  if (bases.includes(release)) {
    fs.rmSync(journal(), { force: true });
    return false;
  }
  fs.rmSync(scratch(), { recursive: true, force: true });
  fs.mkdirSync(scratch('files'), { recursive: true });

  const exercises = differences(head, release)
    .filter(isExercise)
    .filter((path) => bases.every((base) => filesIn(base).get(path)?.id !== filesIn(release).get(path)?.id));
  checkLinks(exercises);
  const isReplaceable = checkSolutions(exercises, { head, bases, source });
  const replaced = exercises.filter((path) => isReplaceable(path, readBlob(head, path)));
  const target = bases.includes(head) ? release : mergeCommit(replaced, { head, bases, source });
  const changed = differences(head, target);
  const courseFiles = changed.filter((path) => !isExercise(path));
  checkLinks(courseFiles);
  prepareFiles(target, courseFiles);
  prepareFiles(release, exercises);
  const index = readEntries(['ls-files', '--stage', '-z']);
  checkCourseFiles(courseFiles, { head, target, index });

  console.log(`Updating from ${describe(source)}.\n`);
  fs.writeFileSync(scratch('journal'), JSON.stringify({ startedAt: head, ...source }));
  rename(scratch('journal'), journal());
  if (changed.includes('package-lock.json') || changed.includes('package.json'))
    fs.writeFileSync(installMarker(), '');
  // Deletions come first, because a new folder can take the name of an old file.
  for (const path of courseFiles) if (!filesIn(target).has(path)) deleteFile(path);
  for (const path of courseFiles) if (filesIn(target).has(path)) copyFile(scratch(`files/${path}`), path);
  const kept = [];
  for (const path of exercises)
    if (isReplaceable(path, readFile(path))) replaceExercise(path, release, [...bases, head]);
    else kept.push(path);
  /** @param {string} path */
  const hasStagedSolution = (path) => isExercise(path) && !isReplaceable(path, readEntry(index.get(path)));
  stage(
    target,
    changed.filter((path) => !hasStagedSolution(path)),
  );
  reportKeptFiles(kept, bases[0], release);
  git(['update-ref', '-m', 'npm run update', 'HEAD', target, head]);
  fs.rmSync(journal());
  return true;
}

/**
 * Writing through a link would change files outside the clone, and replacing it would hide the files behind it.
 *
 * @param {string[]} files
 */
function checkLinks(files) {
  /** @type {(path: string) => string[]} */
  const withFolders = (path) => (path === '.' ? [] : [...withFolders(dirname(path)), path]);
  const links = [...new Set(files.flatMap(withFolders))].filter((path) => lstat(path)?.isSymbolicLink());
  if (links.length > 0)
    throw new UpdateError(
      `The update doesn't follow these symbolic links, so nothing was changed:\n${list(links)}\n\n` +
        'Replace each link with a copy of its target, and try again.',
    );
}

/**
 * Stops if both the learner and the source have changed the same solution.
 *
 * @param {string[]} exercises
 * @param {Merge} merge
 * @returns a function that says whether a version of an exercise has no changes of the learner's that the source lacks
 */
function checkSolutions(exercises, { head, bases, source }) {
  const theirs = source.isCourse ? new Set() : committedSolutions(head, source.commit, source.forkOf);
  const ours = committedSolutions(source.commit, head, source.forkOf);
  /** @type {(path: string, text: string | undefined) => boolean} */
  const isReplaceable = (path, text) => {
    const known = [source.commit, ...bases].map((commit) => readBlob(commit, path));
    if (text === undefined || known.includes(text)) return true;
    /** @param {string} commit */
    const isReformatted = (commit) =>
      withoutFormatting(text) === withoutFormatting(readBlob(commit, path) ?? '');
    if (!theirs.has(path)) return bases.some((base) => filesIn(base).has(path) && isReformatted(base));
    // A solution from another machine also replaces a stub that is newer than the one that it started from.
    return (
      (text === readBlob(head, path) && !ours.has(path)) ||
      [...bases, head].some(
        (commit) => isGeneratedStub(readBlob(commit, path), path, commit) && isReformatted(commit),
      )
    );
  };
  const conflicts = exercises.filter(
    (path) =>
      theirs.has(path) && ![readBlob(head, path), readFile(path)].every((text) => isReplaceable(path, text)),
  );
  if (conflicts.length > 0)
    throw new UpdateError(
      `These solutions were changed both here and in ${source.name}, so nothing was changed:\n${list(conflicts)}\n\n` +
        `To combine the two versions, commit your work, run git merge ${source.name}, and resolve any conflicts. Then update again.`,
    );
  return isReplaceable;
}

/**
 * The exercises that a learner has changed in the commits `from..to`, which means in those that the `course` doesn't
 * have. If the course is unknown, a commit that changes its code too counts as part of a release.
 *
 * @param {string} from
 * @param {string} to
 * @param {string} [course]
 */
function committedSolutions(from, to, course) {
  // With -c, a merge lists the files that differ from both parents.
  const options = ['-c', '--no-renames', '--full-history', '--full-diff', '--name-only', '-z'];
  const commits = git([
    'log',
    ...options,
    '--format=%x01',
    to,
    '--not',
    from,
    course ?? from,
    '--',
    'exercises',
  ])
    .split('\x01')
    .map((commit) => commit.split(/[\0\n]/));
  return new Set(
    commits
      .filter((files) => course || !files.some((path) => /^(src|test)\//.test(path)))
      .flat()
      .filter((path) => isExercise(path) && filesIn(to).has(path))
      .filter((path) => !isGeneratedStub(readBlob(to, path), path, to)),
  );
}

/**
 * Whether the text is the commit's reference solution with every answer left out (see generate-stub.ts). Being in a
 * remote's history proves nothing, because forks contain solutions.
 *
 * @param {string | undefined} text
 * @param {string} path
 * @param {string} commit
 */
function isGeneratedStub(text, path, commit) {
  const reference = readBlob(commit, `test/${path.replace(/\.\w+$/, '/solution$&')}`);
  if (text === undefined || reference === undefined) return false;
  const expected = withStarterBug(
    reference.replaceAll(" from '#solution/", " from '#exercise/"),
    path,
    commit,
  ).replace(
    /(?:\/\/|#) BEGIN SOLUTION:?(.*)([^]*?)(?:\/\/|#) END SOLUTION/g,
    (_, task, answer) => /^([^]*)(?:\/\/|#) GIVEN:?(.*)/.exec(answer)?.slice(1).join('') ?? task,
  );
  const actual = text
    .replace(/^(import \{ unfinished \} from '#course\/unfinished';|(\/\/|#) Lesson: \S+)$/gm, '')
    .replace(/^ *unfinished\('(.*)'\);$/gm, (_, task) => task.replaceAll("\\'", "'"))
    .replace(/^ *# To do:/gm, '');
  return actual.replace(/\s/g, '') === expected.replace(/\s/g, '');
}

/**
 * Applies the mistake that the exercise starts from, if any, and unmarks the blocks that it changes.
 *
 * @param {string} reference
 * @param {string} path
 * @param {string} commit
 */
function withStarterBug(reference, path, commit) {
  /** @param {string} file */
  const read = (file) => readBlob(commit, `test/${path.replace(/\.\w+$/, '')}/${file}`) ?? '';
  const start = /"start": *"(.*?)"/.exec(read('about.json'))?.[1];
  const mistake =
    start &&
    read('mistakes.diff')
      .split(/^## /m)
      .find((entry) => entry.startsWith(`${start}\n`));
  if (!mistake) return reference;
  let patched = reference;
  for (const hunk of mistake.replace(/.*\n.*\n/, '').split(/^@@$/m)) {
    const lines = hunk.split('\n').filter(Boolean);
    const old = lines.filter((line) => line[0] !== '+');
    const escaped = old.map((line) =>
      line
        .slice(1)
        .trim()
        .replace(/[^\w ]/g, '\\$&'),
    );
    // A hunk doesn't list the comments between its lines. They stay, except between two removed lines.
    patched = patched.replace(new RegExp(`^ *${escaped.join('(\\s+(?://.*\\s+)*)')}$`, 'm'), (_, ...gaps) => {
      let at = -1;
      /** @param {string} line */
      const apply = (line) => {
        if (line[0] === '+') return line.slice(1);
        const gap = ++at === 0 || (line[0] === '-' && old[at - 1]?.[0] === '-') ? '' : gaps[at - 1];
        return line[0] === '-' ? gap : gap + line.slice(1);
      };
      return lines.map(apply).join('\n');
    });
  }
  return patched.replace(
    /\/\/ BEGIN SOLUTION.*\n([^]*?)\/\/ END SOLUTION/g,
    (block, /** @type {string} */ code) =>
      reference.includes(block)
        ? block
        : code.replace(/^ *(\/\/.*)\n/gm, (line, comment) => (reference.includes(comment) ? '' : line)),
  );
}

/**
 * Removes what formatters such as Prettier change: spacing, quotes, separators, parentheses and a union's leading bar.
 * An edit could be to only those too, so a file that matches only in this way is backed up.
 *
 * @param {string} text
 */
const withoutFormatting = (text) => text.replace(/(?<=[=:<[(,>/]\s*)\||[\s'"\\;,()]/g, '');

/**
 * Merges the source into the learner's own commits, without touching their branch or their files.
 *
 * @param {string[]} replaced the exercises that get the source's version
 * @param {Merge} merge
 * @returns the merge commit
 */
function mergeCommit(replaced, { head, bases, source }) {
  const options = inScratch();
  git(['read-tree', head], options);
  // If the learner has committed half of an interrupted update, the files that it moves look deleted.
  const renames = (source.startedAt ?? head) === head ? [] : ['--no-renames'];
  const { status, stderr } = run(
    ['merge-recursive', ...renames, ...bases, '--', head, source.commit],
    options,
  );
  if (status !== 0 && status !== 1)
    throw new UpdateError(`Git couldn't merge ${source.name}, and nothing was changed.\n${stderr}`);
  const merged = readEntries(['ls-files', '--stage', '-z'], options);
  stage(head, [...new Set([...merged.keys(), ...filesIn(head).keys()])].filter(isExercise), options);
  stage(source.commit, replaced, options);
  // `git commit -a` also commits npm's own edits to the lockfile.
  if (bases.some((base) => readBlob(base, 'package.json') === readBlob(head, 'package.json')))
    stage(source.commit, ['package-lock.json'], options);
  const conflicts = unmergedFiles(options);
  if (conflicts.length > 0)
    throw new UpdateError(
      `Your commits conflict with ${source.name} in these files, so nothing was changed:\n${list(conflicts)}\n\n` +
        `Revert your changes to them and commit. Or, to keep them, commit your work, run git merge ${source.name}, and resolve the conflicts. Then update again.`,
    );
  const identity =
    tryGit(['var', 'GIT_COMMITTER_IDENT']) === undefined
      ? ['-c', 'user.name=Lockstep', '-c', 'user.email=lockstep@localhost']
      : [];
  const parents = ['-p', head, '-p', source.commit];
  return git([
    ...identity,
    'commit-tree',
    git(['write-tree'], options),
    ...parents,
    '-m',
    'Update the course',
  ]);
}

/**
 * Checks files out into the scratch folder. Git doesn't write atomically, so it never writes the learner's files.
 *
 * @param {string} commit
 * @param {string[]} files
 */
function prepareFiles(commit, files) {
  git(['read-tree', commit], inScratch());
  const input = files.filter((path) => filesIn(commit).has(path)).join('\0');
  git(['checkout-index', '--force', '-z', '--stdin'], { ...inScratch(), input });
}

/**
 * Stops if the update would overwrite an uncommitted change outside exercises/.
 *
 * @param {string[]} files
 * @param {{ head: string, target: string, index: Entries }} versions
 */
function checkCourseFiles(files, { head, target, index }) {
  // A missing or empty file has nothing to lose. Git normalizes the line endings of the others.
  const present = [...new Set([...files, 'package.json'])].filter(
    (path) => lstat(path)?.isFile() && lstat(path)?.size !== 0,
  );
  const ids = git(['hash-object', '--stdin-paths'], { input: present.join('\n') }).split('\n');
  const onDisk = new Map(present.map((path, at) => [path, ids[at]]));
  // An interrupted update has already written some of the target's files.
  /** @param {string} path */
  const isEdited = (path) =>
    [onDisk.get(path), index.get(path)?.id].some(
      (id) => id !== undefined && [head, target].every((commit) => filesIn(commit).get(path)?.id !== id),
    );
  // Some versions of npm rewrite the lockfile on every install. That isn't the learner's work.
  const edits = files.filter(
    (path) => isEdited(path) && (path !== 'package-lock.json' || isEdited('package.json')),
  );
  if (edits.length > 0)
    throw new UpdateError(
      `The release would overwrite your changes to these files, so nothing was changed:\n${list(edits)}\n\n` +
        "Copy what you want to keep to another folder. Then undo the changes with git restore --staged --worktree <file>, or delete the file if Git doesn't know it, and try again.",
    );
}

/**
 * Backs the file up first, unless it's a stub of one of the earlier commits.
 *
 * @param {string} path
 * @param {string} release
 * @param {string[]} earlier
 */
function replaceExercise(path, release, earlier) {
  const text = readFile(path);
  // Spaces within a line can matter, as in a string.
  /** @param {string} [code] */
  const unindented = (code) => code?.replace(/\s*\n\s*/g, '\n');
  const isStub = earlier.some(
    (commit) =>
      unindented(text) === unindented(readBlob(commit, path)) && isGeneratedStub(text, path, commit),
  );
  if (text !== undefined && text !== readBlob(release, path) && !isStub) backUp(path);
  if (filesIn(release).has(path)) copyFile(scratch(`files/${path}`), path);
  else deleteFile(path);
}

/**
 * Saves a copy beside the file, as `npm run reset` does. Its name depends on the content, so a rerun adds no other.
 *
 * @param {string} path
 */
function backUp(path) {
  let name = `${path.replace(/\.\w+$/, '')}.saved-${git(['hash-object', path]).slice(0, 8)}`;
  while (fs.existsSync(`${name}.txt`) && readFile(`${name}.txt`) !== readFile(path)) name += '-2';
  copyFile(path, `${name}.txt`);
  console.log(`The previous version of ${path} is saved as ${name}.txt.`);
}

/** @type {(kept: string[], base: string, release: string) => void} */
function reportKeptFiles(kept, base, release) {
  /** @type {(heading: string, lines: string[], advice: string) => void} */
  const report = (heading, lines, advice) =>
    lines.length > 0 && console.log(`${heading}\n${list(lines)}\n${advice}\n`);
  const changed = kept.filter((path) => filesIn(release).has(path));
  report(
    "The release changes these exercises. You've edited them, so your files were kept:",
    changed,
    `To see what changed in a stub: git diff ${base.slice(0, 8)} ${release.slice(0, 8)} -- <file>\n` +
      'To start from the new stub, with your code saved beside it: npm run reset -- <file>',
  );
  if (changed.length === kept.length) return;

  report(
    "These exercises were removed or renamed. Your files were kept, but they're no longer graded:",
    kept.filter((path) => !changed.includes(path)),
    'npm test lists them, with their new names if Git knows them.',
  );
  report(
    'These exercises are new:',
    [...filesIn(release).keys()].filter((path) => isExercise(path) && !filesIn(base).has(path)),
    'If one continues an old exercise, read its task, and copy your code into it.',
  );
}

/**
 * The version in a commit's package.json, or `unknown`.
 *
 * @param {string} commit
 */
const versionAt = (commit) =>
  /"version": *"(.+?)"/.exec(readBlob(commit, 'package.json') ?? '')?.[1] ?? 'unknown';

function installDependencies() {
  if (!fs.existsSync(installMarker())) return;
  console.log('The dependencies have changed. Running npm install...');
  // On Windows, npm is a batch file, which needs a shell.
  if (spawnSync('npm install', { shell: true, stdio: 'inherit' }).status !== 0)
    throw new UpdateError(
      'The course is updated, but npm install failed. Fix the problem above, and run npm install again.',
    );
  fs.rmSync(installMarker());
}

/**
 * Exercises are in the chapters' folders. The files beside those, such as tsconfig.json, belong to the course.
 *
 * @param {string} path
 */
const isExercise = (path) => /^exercises\/[^/]+\//.test(path);
/** @param {string[]} lines */
const list = (lines) => lines.map((line) => `  ${line}`).join('\n');
/** @param {string} text */
const normalize = (text) =>
  text
    .replace(/^\uFEFF/, '')
    .replaceAll('\r\n', '\n')
    .trimEnd();
/** @param {string} path */
const readFile = (path) => (fs.existsSync(path) ? normalize(fs.readFileSync(path, 'utf8')) : undefined);
/** @param {string} path */
const lstat = (path) =>
  fs.existsSync(join(dirname(path), '/')) ? fs.lstatSync(path, { throwIfNoEntry: false }) : undefined;

/**
 * @param {unknown} error
 * @returns {error is NodeJS.ErrnoException}
 */
const isSystemError = (error) => error instanceof Error && 'syscall' in error;

/**
 * Replaces a file atomically.
 *
 * @param {string} from
 * @param {string} to
 */
function copyFile(from, to) {
  fs.mkdirSync(dirname(to), { recursive: true });
  fs.copyFileSync(from, `${to}.update.tmp`);
  rename(`${to}.update.tmp`, to);
}

/**
 * Windows can't rename or replace a file that another program, such as a virus scanner, has open.
 *
 * @param {string} from
 * @param {string} to
 */
function rename(from, to, retries = 20) {
  try {
    fs.renameSync(from, to);
  } catch (error) {
    if (!isSystemError(error) || !['EPERM', 'EACCES', 'EBUSY'].includes(error.code ?? '')) throw error;
    if (retries === 0)
      throw new UpdateError(
        `${to} can't be replaced (${error.code}). Close any program that has it open, check its permissions, and update again.`,
      );
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100);
    rename(from, to, retries - 1);
  }
}

/**
 * Also deletes the folders that become empty.
 *
 * @param {string} path
 */
function deleteFile(path) {
  if (lstat(path)?.isFile()) fs.rmSync(path);
  for (
    let folder = dirname(path);
    lstat(folder)?.isDirectory() && fs.readdirSync(folder).length === 0;
    folder = dirname(folder)
  )
    fs.rmdirSync(folder);
}

/**
 * Runs `git ls-tree` or `git ls-files --stage`.
 *
 * @type {(args: string[], options?: GitOptions) => Entries}
 */
const readEntries = (args, options) =>
  new Map(
    [...git(args, options).matchAll(/(\d+) (?:[a-z]+ )?(\w{40,})(?: \d)?\t([^\0]+)/g)].map(
      ([, mode = '', id = '', path = '']) => [path, { mode, id }],
    ),
  );
const filesIn = memoize((/** @type {string} */ commit) => readEntries(['ls-tree', '-r', '-z', commit]));
/** @param {GitOptions} [options] */
const unmergedFiles = (options) => [...readEntries(['ls-files', '--unmerged', '-z'], options).keys()];
/** @type {(from: string, to: string) => string[]} */
const differences = (from, to) =>
  git(['diff-tree', '-r', '--name-only', '-z', from, to]).split('\0').filter(Boolean);
const blobText = memoize((/** @type {string} */ id) => normalize(git(['cat-file', 'blob', id])));
/** @param {Entry} [entry] */
const readEntry = (entry) => entry && blobText(entry.id);
/** @type {(commit: string, path: string) => string | undefined} */
const readBlob = (commit, path) => readEntry(filesIn(commit).get(path));

/**
 * Sets files in the index to their versions in a commit, which also resolves their conflicts.
 *
 * @param {string} commit
 * @param {string[]} files
 * @param {GitOptions} [options]
 */
function stage(commit, files, options) {
  const input = files.map((path) => {
    const { mode, id } = filesIn(commit).get(path) ?? { mode: 0, id: '0'.repeat(commit.length) };
    return `${mode} ${id}\t${path}\0`;
  });
  git(['update-index', '-z', '--index-info'], { ...options, input: input.join('') });
}

/** @type {<Args extends [key?: string], Result>(compute: (...args: Args) => Result) => typeof compute} */
function memoize(compute) {
  const results = new Map();
  return (...args) => (results.has(args[0]) ? results : results.set(args[0], compute(...args))).get(args[0]);
}

/**
 * @param {string[]} args
 * @param {GitOptions} [options]
 */
function run(args, options) {
  const result = spawnSync('git', args, { encoding: 'utf8', maxBuffer: Infinity, ...options });
  if (isSystemError(result.error) && result.error.code === 'ENOENT')
    throw new UpdateError('Updating needs Git 2.25 or newer. Install it, and try again.');
  return result;
}

/**
 * @param {string[]} args
 * @param {GitOptions} [options]
 * @returns the output, or undefined if the command failed
 */
function tryGit(args, options) {
  const { status, stdout } = run(args, options);
  return status === 0 ? stdout.trimEnd() : undefined;
}

/** @type {(args: string[], options?: GitOptions) => string} */
function git(args, options) {
  const { status, stdout, stderr } = run(args, options);
  if (status === 0) return stdout.trimEnd();
  throw new UpdateError(`git ${args.join(' ')} failed:\n${stderr}\nFix the problem above, and try again.`);
}

try {
  const [remote, ...others] = process.argv.slice(2);
  if (remote === '--help' || remote === '-h') console.log(usage);
  else if (others.length > 0 || (remote !== undefined && !remotes().includes(remote)))
    throw new UpdateError(`The only argument is the name of a remote, from git remote -v.\n\n${usage}`);
  else update(remote);
} catch (error) {
  if (isSystemError(error)) console.error(`${error.message}\nFix this problem, and update again.`);
  else if (error instanceof UpdateError) console.error(error.message);
  else throw error;
  process.exitCode = 2;
}
