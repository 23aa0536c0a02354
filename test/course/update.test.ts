import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it, onTestFinished } from 'vitest';
import packageJson from '../../package.json' with { type: 'json' };
import { repoRoot } from '../../src/lib/node/repo-root.ts';

/** Path → content, or null to delete the file. */
type Files = Readonly<Record<string, string | null>>;

const script = readFileSync(`${repoRoot}/scripts/update.js`, 'utf8');
const importLine = "import { unfinished } from '#course/unfinished';\n";
const stub = (task: string) =>
  `/** ${task} */\n${importLine}\nexport function a() {\n  unfinished('a');\n}\n\nexport function b() {\n  unfinished('b');\n}\n`;
const hunt = (task: string) => `# ${task}\nsystem hunt-crane\n\n# To do: write the faults\n\nuntil 1s\n`;
const exercises = (task: string) => ({
  'exercises/raft/solved.ts': stub(task),
  'exercises/raft/half-solved.ts': stub(task),
  'exercises/raft/untouched.ts': stub(task),
  'exercises/hunts/solved.scenario': hunt(task),
  'exercises/hunts/untouched.scenario': hunt(task),
});
const manifest = (more: object) => JSON.stringify({ name: 'course', type: 'module', ...more });
const command = { scripts: { update: packageJson.scripts.update } };

const oldRelease: Files = {
  ...exercises('Old task'),
  '.gitattributes': readFileSync(`${repoRoot}/.gitattributes`, 'utf8'),
  '.gitignore': 'node_modules/\n',
  'package.json': manifest(command),
  'package-lock.json': '{}\n',
  'scripts/update.js': script,
  'exercises/raft/removed.ts': stub('Removed'),
  'docs/lesson.md': 'old lesson\n',
  'docs/unchanged.md': 'unchanged\n',
};
const newRelease: Files = {
  ...exercises('New task'),
  'exercises/raft/removed.ts': null,
  'exercises/raft/added.ts': stub('Added'),
  'docs/lesson.md': 'new lesson\n',
  'docs/added.md': 'added\n',
};
const halfSolved = stub('Old task').replace("unfinished('a')", 'return 1');
const solutions = {
  // Deleting the import, next to the reworded comment, is what makes `git pull --autostash` conflict.
  'exercises/raft/solved.ts': halfSolved.replace("unfinished('b')", 'return 2').replace(importLine, ''),
  'exercises/raft/half-solved.ts': halfSolved,
  'exercises/hunts/solved.scenario': hunt('Old task').replace('# To do: write the faults', 'at 1ms crash n1'),
};

/** A course repository with two releases, and a learner's clone of the first. */
function setUp({ before = {} as Files, after = {} as Files, cloneOptions = [] as string[] } = {}) {
  const home = mkdtempSync(join(tmpdir(), 'lockstep-update-test-'));
  onTestFinished(() => rmSync(home, { recursive: true, force: true }));
  // No settings of this machine apply, so the learner has no Git identity either.
  const env = {
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(git|npm)_/i.test(name))),
    GIT_CONFIG_GLOBAL: join(home, 'no-config'),
    GIT_CONFIG_NOSYSTEM: '1',
    npm_config_offline: 'true',
    npm_config_audit: 'false',
    npm_config_update_notifier: 'false',
  };
  const repository = (cwd: string) => {
    const git = (...args: string[]) =>
      execFileSync('git', ['-c', 'user.name=Ana', '-c', 'user.email=ana@example.com', ...args], {
        cwd,
        env,
        encoding: 'utf8',
        stdio: 'pipe',
      }).trimEnd();
    const write = (files: Files) => {
      for (const [path, text] of Object.entries(files)) {
        mkdirSync(dirname(join(cwd, path)), { recursive: true });
        if (text === null) rmSync(join(cwd, path), { force: true });
        else writeFileSync(join(cwd, path), text);
      }
    };
    const read = (path: string) =>
      existsSync(join(cwd, path)) ? readFileSync(join(cwd, path), 'utf8') : null;
    const shell = (line: string) => {
      const { status, stdout, stderr } = spawnSync(line, { cwd, env, shell: true, encoding: 'utf8' });
      return { status, output: stdout + stderr };
    };
    return {
      git,
      write,
      read,
      shell,
      update: () => shell(packageJson.scripts.update),
      commit(files: Files) {
        write(files);
        git('add', '--all');
        git('commit', '--message', 'Change files');
      },
      expectFiles: (files: Files) =>
        expect(Object.fromEntries(Object.keys(files).map((path) => [path, read(path)]))).toEqual(files),
      snapshot: () => [git('rev-parse', 'HEAD'), git('status', '--porcelain'), git('diff', 'HEAD')],
    };
  };
  const course = repository(join(home, 'course'));
  mkdirSync(join(home, 'course'));
  course.git('init', '--initial-branch=main');
  course.commit({ 'docs/lesson.md': 'first draft\n' });
  course.commit({ ...oldRelease, ...before });
  course.git('clone', ...cloneOptions, pathToFileURL(join(home, 'course')).href, join(home, 'learner'));
  course.commit({ ...newRelease, ...after });
  return { course, learner: repository(join(home, 'learner')) };
}

it.each([[[]], [['--depth=1']]])(
  'keeps solutions and replaces untouched stubs (clone %j)',
  (cloneOptions) => {
    const { course, learner } = setUp({ cloneOptions });
    learner.write(solutions);
    const { status, output } = learner.update();
    expect(status, output).toBe(0);
    learner.expectFiles({ ...newRelease, ...solutions });
    expect(learner.git('rev-parse', 'HEAD')).toBe(course.git('rev-parse', 'HEAD'));
    const kept = Object.keys(solutions).sort();
    expect(learner.git('status', '--porcelain').split('\n')).toEqual(kept.map((path) => ` M ${path}`));
    expect(output.match(/exercises\/\S+/g)).toEqual(kept);
    expect(output).not.toContain('npm install');
    expect(learner.update()).toEqual({ status: 0, output: 'The course is up to date.\n' });
  },
);

it.each(['committed', 'staged', 'committed and edited again'])(
  'keeps %s solutions over two releases',
  (how) => {
    const { course, learner } = setUp();
    const mine = { ...solutions, 'exercises/notes [1].md': 'notes\n', 'docs/unchanged.md': 'my edit\n' };
    learner.write(mine);
    learner.git('add', '--all');
    if (how !== 'staged') learner.commit({});
    const edits: Files = how.endsWith('again')
      ? { 'exercises/raft/half-solved.ts': `${halfSolved}// more\n` }
      : {};
    learner.write(edits);
    const status = learner.git('status', '--porcelain');
    expect(learner.update()).toMatchObject({ status: 0 });
    learner.expectFiles({ ...newRelease, ...mine, ...edits });

    course.commit(exercises('Newest task'));
    expect(learner.update()).toMatchObject({ status: 0 });
    learner.expectFiles({ ...exercises('Newest task'), ...mine, ...edits });
    expect(learner.git('status', '--porcelain')).toBe(status);
    expect(learner.git('rev-list', '--count', 'HEAD..origin/main')).toBe('0');
    expect(learner.git('worktree', 'list').split('\n')).toHaveLength(1);
  },
);

it('keeps an edited file whose exercise was removed, and a file whose name a new exercise takes', () => {
  const { learner } = setUp();
  const mine = { 'exercises/raft/removed.ts': 'mine\n', 'exercises/raft/added.ts': 'also mine\n' };
  learner.write(mine);
  expect(learner.update()).toMatchObject({ status: 0 });
  learner.expectFiles({ ...newRelease, ...mine });
});

it('replaces a stub that was deleted, saved with CRLF, or reset after a commit', () => {
  const { learner } = setUp();
  learner.commit(solutions);
  learner.write({
    ...exercises('Old task'),
    'exercises/hunts/untouched.scenario': null,
    'exercises/raft/untouched.ts': stub('Old task').replaceAll('\n', '\r\n'),
  });
  expect(learner.update()).toMatchObject({ status: 0 });
  learner.expectFiles(newRelease);
});

it.each([
  ['an edited file', 'docs/lesson.md', false],
  ['an untracked file', 'docs/added.md', false],
  ['a conflicting commit', 'docs/lesson.md', true],
])('changes nothing if the release would overwrite %s outside exercises/', (_, path, isCommitted) => {
  const { learner } = setUp();
  learner[isCommitted ? 'commit' : 'write']({ ...solutions, [path]: 'mine\n' });
  const before = learner.snapshot();
  expect(learner.update()).toEqual({ status: 2, output: expect.stringContaining(`changed:\n  ${path}\n`) });
  expect(learner.snapshot()).toEqual(before);
  learner.expectFiles({ ...solutions, [path]: 'mine\n' });
});

it.each([
  ['git remote set-url origin ../unreachable', "couldn't be downloaded"],
  ['git branch --unset-upstream', '--set-upstream-to'],
  ['git switch --detach', 'git switch main'],
])('changes nothing and says what to do after %s', (line, advice) => {
  const { learner } = setUp();
  learner.write(solutions);
  learner.shell(line);
  const before = learner.snapshot();
  expect(learner.update()).toEqual({ status: 2, output: expect.stringContaining(advice) });
  expect(learner.snapshot()).toEqual(before);
});

it('explains what to do with a copy that is not a Git clone', () => {
  const { learner } = setUp();
  learner.write({ '.git/HEAD': null });
  expect(learner.update()).toEqual({ status: 2, output: expect.stringContaining('as an archive') });
});

it('prints commands that recover the solutions after git pull --autostash left conflict markers', () => {
  const { learner } = setUp();
  const path = 'exercises/raft/solved.ts';
  learner.write(solutions);
  learner.git('pull', '--ff-only', '--autostash');
  expect(learner.read(path)).toContain('<<<<<<<');
  const { status, output } = learner.update();
  expect(status).toBe(2);
  for (const line of output.match(/^ {2}git .*/gm)!) expect(learner.shell(line)).toMatchObject({ status: 0 });
  expect(learner.read(path)).toBe(solutions[path]);
  expect(learner.update()).toMatchObject({ status: 0 });
});

it('finishes an update that was interrupted before the branch moved', () => {
  const { learner } = setUp();
  learner.write({ ...solutions, '.git/refs/heads/main.lock': '' });
  expect(learner.update()).toMatchObject({ status: 2 });
  learner.write({ '.git/refs/heads/main.lock': null });
  expect(learner.update()).toMatchObject({ status: 0 });
  learner.expectFiles({ ...newRelease, ...solutions });
});

it('finishes an update that was interrupted while it checked out files', () => {
  const { learner } = setUp({
    before: { 'docs/old/index.md': 'moved\n' },
    after: { 'docs/old/index.md': null, 'docs/new/index.md': 'moved\n' },
  });
  learner.write({
    ...solutions,
    'docs/lesson.md': 'new lesson\n',
    'docs/added.md': 'added\n',
    'docs/old/index.md': null,
  });
  expect(learner.update()).toMatchObject({ status: 0 });
  learner.expectFiles({ ...newRelease, ...solutions, 'docs/new/index.md': 'moved\n' });
  expect(learner.git('status', '--porcelain', 'docs')).toBe('');
});

it('replaces a stub that an editor only reformatted, but keeps one with a new comment', () => {
  const { learner } = setUp();
  const commented = { 'exercises/raft/solved.ts': `${stub('Old task')}// my idea\n` };
  learner.write({
    ...commented,
    'exercises/raft/untouched.ts': `\uFEFF${stub('Old task').replaceAll('  ', '\t').trimEnd()}`,
    'exercises/hunts/untouched.scenario': hunt('Old task').replaceAll('\n', ' \n\n'),
  });
  expect(learner.update()).toMatchObject({ status: 0 });
  learner.expectFiles({ ...newRelease, ...commented });
});

const newDependency = {
  'package.json': manifest({ ...command, dependencies: { library: 'file:library' } }),
  'package-lock.json': '{ "lockfileVersion": 3 }\n',
  'library/package.json': '{ "name": "library", "version": "1.0.0" }\n',
};

it.each(['write', 'commit'] as const)(
  'installs new dependencies, although npm rewrote the lockfile (%s)',
  (save) => {
    const { learner } = setUp({ after: newDependency });
    learner[save]({ ...solutions, 'package-lock.json': '{ "rewritten": true }\n' });
    expect(learner.update()).toMatchObject({ status: 0 });
    expect(learner.read('node_modules/library/package.json')).toBe(newDependency['library/package.json']);
    learner.expectFiles(solutions);
  },
);

it('says that only npm install is left to do if it fails', () => {
  const { learner } = setUp({ after: { 'package.json': manifest({ scripts: { preinstall: 'exit 1' } }) } });
  expect(learner.update()).toEqual({ status: 2, output: expect.stringContaining('run npm install again') });
  learner.expectFiles(newRelease);
});

it('repeats an npm install that did not finish, and only once', () => {
  const { learner } = setUp({
    after: { 'package.json': manifest({ scripts: { preinstall: 'node online.js' } }) },
  });
  expect(learner.update()).toMatchObject({ status: 2 });
  learner.write({ 'online.js': '' });
  expect(learner.update()).toEqual({ status: 0, output: expect.stringContaining('Running npm install') });
  expect(learner.update()).toEqual({ status: 0, output: 'The course is up to date.\n' });
});

it("updates a release without the command by following the README's instructions", () => {
  const { learner } = setUp({
    before: { 'package.json': manifest({}), 'scripts/update.js': null },
    after: { 'package.json': manifest(command), 'scripts/update.js': script },
  });
  learner.write(solutions);
  const [, lines] = /```sh\n(git fetch\n[^`]+)```/.exec(readFileSync(`${repoRoot}/README.md`, 'utf8'))!;
  for (const line of lines!.trim().split('\n')) expect(learner.shell(line)).toMatchObject({ status: 0 });
  learner.expectFiles({ ...newRelease, ...solutions });
  expect(learner.shell('npm run update').output).toContain('The course is up to date.');
  // Windows PowerShell replaces other characters in a pipe.
  expect(script).toMatch(/^[\n -~]*$/);
});
