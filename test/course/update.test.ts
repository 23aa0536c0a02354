// @module-tag sampled
import { execFileSync, spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it, onTestFinished } from 'vitest';
import packageJson from '../../package.json' with { type: 'json' };
import { exerciseFilePaths, readStub } from '../../src/catalogue/catalogue.ts';
import { generateScenarioStub, generateStub } from '../../src/grading/verdict/generate-stub.ts';
import { learnerSolutionPath } from '../../src/grading/verdict/solution-paths.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { ownExercises } from './house-style.ts';
import { canCreateLinks } from '../machine-probes.ts';

/** Path → content, or null to delete the file. */
type Files = Readonly<Record<string, string | null>>;

const script = readFileSync(`${repoRoot}/scripts/update.js`, 'utf8');
const importLine = "import { unfinished } from '#course/unfinished';\n";
const reference = (task: string) =>
  `/** ${task} */\n` +
  ['a', 'b']
    .map(
      (name) =>
        `\nexport function ${name}() {\n  // BEGIN SOLUTION: ${name}\n  return 0;\n  // END SOLUTION\n}\n`,
    )
    .join('');
const stub = (task: string) => generateStub(reference(task));
const huntReference = (task: string) =>
  `# ${task}\nsystem hunt-crane\n\n# BEGIN SOLUTION: write the faults\nat 2ms crash n2\n# END SOLUTION\n\nuntil 1s\n`;
const hunt = (task: string) => generateScenarioStub(huntReference(task));
const exercise = (id: string, task: string | null): Files => {
  const [extension, generate, solve] = id.startsWith('hunts/')
    ? (['scenario', hunt, huntReference] as const)
    : (['ts', stub, reference] as const);
  return {
    [`exercises/${id}.${extension}`]: task && generate(task),
    [`test/exercises/${id}/solution.${extension}`]: task && solve(task),
  };
};
const exercises = (task: string): Files =>
  Object.assign(
    {},
    ...['raft/solved', 'raft/half-solved', 'raft/untouched', 'hunts/solved', 'hunts/untouched'].map((id) =>
      exercise(id, task),
    ),
  );
const manifest = (more: object) =>
  JSON.stringify({ name: 'course', version: '1.0.0', type: 'module', ...more });
const command = { scripts: { update: packageJson.scripts.update } };

const oldRelease: Files = {
  ...exercises('Old task'),
  '.gitattributes': readFileSync(`${repoRoot}/.gitattributes`, 'utf8'),
  '.gitignore': 'node_modules/\n*.saved-*.txt\n',
  'package.json': manifest(command),
  'package-lock.json': '{}\n',
  'scripts/update.js': script,
  ...exercise('raft/removed', 'A task that a release drops. '.repeat(20)),
  'docs/lesson.md': 'old lesson\n',
  'docs/unchanged.md': 'unchanged\n',
};
const newRelease: Files = {
  ...exercises('New task'),
  ...exercise('raft/removed', null),
  ...exercise('raft/added', 'Added'),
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

const upToDate = {
  status: 0,
  output: expect.stringMatching(
    /^The course is up to date with origin\/main .*\nVersion: 1\.0\.0\.\n.*git remote add upstream.*\n$/,
  ),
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
      cwd,
      git,
      write,
      read,
      shell,
      update: (remote = '') => shell(`${packageJson.scripts.update} ${remote}`),
      backups: () =>
        git('ls-files', '--others', '--ignored', '--exclude-standard', 'exercises')
          .split('\n')
          .filter(Boolean)
          .map(read),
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
  const learner = repository(join(home, 'learner'));
  const clone = (from: string, name: string, ...options: string[]) => {
    course.git('clone', ...options, join(home, from), join(home, name));
    return repository(join(home, name));
  };
  /** Makes the learner's origin a fork of the first release. */
  const fork = (courseRemote?: string) => {
    learner.git('remote', 'set-url', 'origin', clone('learner', 'fork', '--bare').cwd);
    if (courseRemote) learner.git('remote', 'add', courseRemote, course.cwd);
  };
  return { course, learner, clone, fork };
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
    expect(learner.backups()).toEqual([]);
    expect(learner.update()).toEqual(upToDate);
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
  },
);

it('keeps an edited file whose exercise was removed, and a file whose name a new exercise takes', () => {
  const { learner } = setUp();
  const mine = { 'exercises/raft/removed.ts': 'mine\n', 'exercises/raft/added.ts': 'also mine\n' };
  learner.write(mine);
  expect(learner.update()).toEqual({
    status: 0,
    output: expect.stringMatching(/were removed.*\n {2}exercises\/raft\/removed.ts\n/),
  });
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
  ['git remote remove origin', 'git remote add upstream'],
  ['git config --file .git/index.lock a.b c', 'index.lock'],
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

it('keeps the commits of a detached HEAD, if the learner follows its advice', () => {
  const { learner } = setUp();
  learner.git('switch', '--detach');
  learner.commit(solutions);
  const { status, output } = learner.update();
  expect(status).toBe(2);
  expect(learner.shell(/git switch .*/.exec(output)![0])).toMatchObject({ status: 0 });
  expect(learner.update()).toMatchObject({ status: 0 });
  learner.expectFiles({ ...newRelease, ...solutions });
});

it.runIf(canCreateLinks()).each(['exercises', 'exercises/raft', 'exercises/raft/untouched.ts', 'docs'])(
  'changes nothing if %s is a symbolic link',
  (path) => {
    const { learner } = setUp();
    learner.write(solutions);
    renameSync(join(learner.cwd, path), join(learner.cwd, '../elsewhere'));
    symlinkSync(join(learner.cwd, '../elsewhere'), join(learner.cwd, path));
    const before = learner.snapshot();
    expect(learner.update()).toEqual({ status: 2, output: expect.stringContaining(`changed:\n  ${path}\n`) });
    expect(learner.snapshot()).toEqual(before);
    learner.expectFiles({ ...oldRelease, ...solutions });
  },
);

describe('telling stubs from solutions', () => {
  const path = 'exercises/raft/solved.ts';

  // A learner's copy of the script has to recognize these, or it makes a needless backup of each.
  it('recognizes the stubs of this course', () => {
    const filesOf = (id: string, root: string) => {
      const { solution, about, mistakes } = exerciseFilePaths(id, root);
      return [
        [`exercises/${learnerSolutionPath(id)}`, readStub(id, root)] as const,
        ...[solution, about, mistakes]
          .filter(existsSync)
          .map((file) => [file.slice(root.length + 1), readFileSync(file, 'utf8')] as const),
      ];
    };
    const files = [
      ...ownExercises.flatMap((id) => filesOf(id, repoRoot)),
      ...filesOf('fixture/ship', `${repoRoot}/test/course/fixture`),
    ];
    const after = Object.fromEntries(files.map(([name]) => [name, null]));
    const { learner } = setUp({ before: Object.fromEntries(files), after });
    expect(learner.update()).toMatchObject({ status: 0 });
    learner.expectFiles(after);
    expect(learner.backups()).toEqual([]);
  });

  it('keeps a solution that the course once committed by mistake', () => {
    const { course, learner } = setUp({ after: { [path]: solutions[path] } });
    course.commit({ [path]: stub('New task') });
    learner.write(solutions);
    expect(learner.update()).toMatchObject({ status: 0 });
    learner.expectFiles({ ...newRelease, ...solutions });
  });

  it.each([solutions[path], halfSolved])('backs up a solution that came with the clone (%#)', (text) => {
    const { learner } = setUp({ before: { [path]: text } });
    expect(learner.update()).toEqual({ status: 0, output: expect.stringContaining(`${path} is saved as`) });
    learner.expectFiles(newRelease);
    expect(learner.backups()).toEqual([text]);
  });

  it('backs up a stub whose only edit is a space in a string', () => {
    const task = "Return 'not leader'";
    const { learner } = setUp({ before: exercise('raft/solved', task) });
    const mine = stub(task).replace('not leader', 'notleader');
    learner.write({ [path]: mine });
    expect(learner.update()).toEqual({ status: 0, output: expect.stringContaining(`${path} is saved as`) });
    expect(learner.backups()).toEqual([mine]);
  });

  const original = `${stub('Old task')}type Role = 'leader' | 'follower';\ntype Both = A & (B | C);\nconst f = (x) => g({ a: 1, 'b-c': "it's" });\n`;
  const formatted = `\uFEFF${stub('Old task').replaceAll("'", '"').replaceAll(';', '').replaceAll('  ', '\t')}type Role =
  | "leader"
  | "follower"
type Both = A & (
  | B
  | C
)
const f = x =>
  g({
    "a": 1,
    "b-c": 'it\\'s',
  })`;

  it.each(['write', 'commit'] as const)('replaces a reformatted stub (%s)', (save) => {
    const { learner } = setUp({ before: { [path]: original } });
    learner[save]({
      [path]: formatted,
      'exercises/hunts/untouched.scenario': hunt('Old task').replaceAll('\n', ' \n\n'),
    });
    expect(learner.update()).toMatchObject({ status: 0 });
    learner.expectFiles(newRelease);
    expect(learner.git('status', '--porcelain')).toBe('');
    expect(learner.backups()).toEqual([formatted]);
  });

  it.each(['// my idea', 'f(1)'])('keeps a reformatted stub with the new line %s', (line) => {
    const { learner } = setUp({ before: { [path]: original } });
    const mine = { [path]: `${formatted}\n${line}\n` };
    learner.write(mine);
    expect(learner.update()).toMatchObject({ status: 0 });
    learner.expectFiles({ ...newRelease, ...mine });
  });
});

it.each(['write', 'commit'] as const)(
  'keeps the solution to a renamed exercise, and lists the new file (%s)',
  (save) => {
    const task = 'A long task. '.repeat(50);
    const after = { ...exercise('old/moved', null), ...exercise('new/moved', task) };
    const { learner } = setUp({ before: exercise('old/moved', task), after });
    const mine = { 'exercises/old/moved.ts': `${stub(task)}// mine\n` };
    learner[save](mine);
    expect(learner.update()).toEqual({
      status: 0,
      output: expect.stringMatching(
        /renamed.*\n {2}exercises\/old\/moved.ts\n[^]*are new:\n {2}exercises\/new\/moved.ts/,
      ),
    });
    learner.expectFiles({ ...after, ...mine });
  },
);

it('prints the old and the new version', () => {
  const { learner } = setUp({ after: { 'package.json': manifest({ ...command, version: '1.1.0' }) } });
  expect(learner.update().output).toContain('Old version: 1.0.0. New version: 1.1.0.');
  expect(learner.update().output).toContain('\nVersion: 1.1.0.');
});

it('updates the course’s own files in exercises/, and doesn’t call them exercises', () => {
  const files = { 'exercises/README.md': 'readme\n', 'exercises/tsconfig.json': '{}\n' };
  const { learner } = setUp({ after: files });
  learner.write({ 'exercises/raft/removed.ts': 'mine\n' });
  const { status, output } = learner.update();
  expect(status, output).toBe(0);
  expect(output).toContain('are new:');
  expect(output).not.toMatch(/README|tsconfig/);
  learner.expectFiles(files);
});

describe('in a fork', () => {
  const path = 'exercises/raft/solved.ts';

  it.each(['upstream', 'any-name'])('updates from the remote %s, and names it', (remote) => {
    const { learner, fork } = setUp();
    fork(remote);
    learner.commit(solutions);
    learner.git('push');
    for (const words of ['is now up to date', 'is up to date'])
      expect(learner.update()).toEqual({
        status: 0,
        output: expect.stringContaining(`${words} with ${remote}/main`),
      });
    learner.expectFiles({ ...newRelease, ...solutions });
  });

  it('says how to add the course if the fork is the only remote', () => {
    const { learner, fork } = setUp();
    fork();
    expect(learner.update()).toEqual(upToDate);
  });

  it('asks if it can’t tell which remote is the course, and remembers the answer', () => {
    const { course, learner, fork } = setUp();
    fork('any-name');
    expect(learner.update()).toEqual({
      status: 2,
      output: expect.stringContaining('npm run update -- any-name'),
    });
    learner.expectFiles(oldRelease);
    expect(learner.update('any-name')).toMatchObject({ status: 0 });
    course.commit(exercises('Newest task'));
    expect(learner.update()).toMatchObject({ status: 0 });
    learner.expectFiles(exercises('Newest task'));
  });

  it('merges neither a colleague’s solutions nor their code', () => {
    const { learner, clone } = setUp();
    const colleague = clone('course', 'colleague');
    learner.git('remote', 'add', 'bob', colleague.cwd);
    colleague.commit(solutions);
    expect(learner.update()).toMatchObject({ status: 0 });
    colleague.commit({ 'docs/lesson.md': 'Bob’s lesson\n' });
    expect(learner.update()).toEqual({
      status: 2,
      output: expect.stringContaining('npm run update -- origin'),
    });
    expect(learner.update('origin')).toMatchObject({ status: 0 });
    learner.expectFiles(newRelease);
  });

  const settings = { 'docs/course.json': '{ "title": "Acme Academy" }\n' };
  const correction = { 'docs/unchanged.md': 'corrected\n' };

  /** The learner's origin is a fork with these changes, and upstream has a newer release. */
  function forkWith(changes: Files) {
    const { course, learner, clone, fork } = setUp();
    fork('upstream');
    const owner = clone('fork', 'owner');
    owner.commit(changes);
    owner.git('push');
    return { course, learner, owner, clone };
  }

  it.each([
    ['settings', settings],
    ['page', { 'docs/raft/ours.md': 'ours\n' }],
    ['exercise', exercise('team/own', 'Our task')],
  ])('gets a release only once a company with its own %s has merged it', (_, changes) => {
    const { course, learner, owner } = forkWith(changes);
    learner.commit(solutions);
    expect(learner.update()).toEqual({ status: 0, output: expect.not.stringContaining('personal fork') });
    learner.expectFiles({ ...oldRelease, ...changes, ...solutions });
    owner.git('pull', '--no-rebase', '--no-edit', course.cwd, 'main');
    owner.git('push');
    learner.git('remote', 'set-url', 'upstream', '../unreachable');
    expect(learner.update()).toMatchObject({ status: 0 });
    learner.expectFiles({ ...newRelease, ...changes, ...solutions });
  });

  it('follows the company from a personal fork of its course', () => {
    const { owner, clone } = forkWith(settings);
    clone('fork', 'personal', '--bare');
    const learner = clone('personal', 'laptop');
    learner.git('remote', 'add', 'upstream', owner.cwd);
    owner.commit(correction);
    expect(learner.update()).toMatchObject({ status: 0 });
    learner.expectFiles(correction);
  });

  it.each<Files>([{ 'notes.md': 'mine\n' }, { ...solutions, ...correction }])(
    'follows the original from a personal fork (%#)',
    (changes) => {
      const { learner } = forkWith(changes);
      expect(learner.update()).toMatchObject({ status: 0 });
      learner.expectFiles({ ...newRelease, ...changes });
    },
  );

  it.each<Files>([correction, { ...solutions, ...settings }])(
    'asks if the fork could be either (%#)',
    (changes) => {
      const { learner } = forkWith(changes);
      expect(learner.update()).toEqual({
        status: 2,
        output: expect.stringContaining('npm run update -- origin'),
      });
      learner.expectFiles(oldRelease);
    },
  );

  it('merges both a team’s changes and the course’s if the learner chooses the original', () => {
    const { learner, clone, fork } = setUp();
    fork('upstream');
    const [lead, additions] = [
      clone('fork', 'lead'),
      { ...exercise('team/own', 'Our task'), 'docs/unchanged.md': 'ours\n' },
    ];
    lead.commit(additions);
    lead.git('push');
    learner.write(solutions);
    expect(learner.update('upstream')).toMatchObject({ status: 0 });
    learner.expectFiles({ ...newRelease, ...additions, ...solutions });
  });

  function twoMachines(courseRemote?: string) {
    const { course, learner: laptop, clone, fork } = setUp();
    fork(courseRemote);
    laptop.commit({ [path]: halfSolved });
    laptop.git('push');
    const desktop = clone('fork', 'desktop');
    desktop.commit({ [path]: solutions[path], 'notes.md': 'Done.\n' });
    return { course, laptop, desktop };
  }

  it.each(['write', 'commit'] as const)('stops if two machines changed a solution (%s)', (save) => {
    const { laptop, desktop } = twoMachines('upstream');
    desktop.git('push');
    laptop[save]({ [path]: `${halfSolved}// a note\n` });
    const before = laptop.snapshot();
    expect(laptop.update()).toEqual({ status: 2, output: expect.stringContaining(`changed:\n  ${path}\n`) });
    expect(laptop.snapshot()).toEqual(before);
  });

  it.each(['laptop', 'desktop'] as const)(
    'stops although the %s committed its solution with a test',
    (name) => {
      const machines = twoMachines('upstream');
      const { laptop, desktop } = machines;
      laptop.commit({ [path]: `${halfSolved}// a note\n` });
      machines[name].write({ 'test/mine.test.ts': 'my test\n' });
      machines[name].git('add', '--all');
      machines[name].git('commit', '--amend', '--no-edit');
      desktop.git('push');
      expect(laptop.update()).toEqual({
        status: 2,
        output: expect.stringContaining(`changed:\n  ${path}\n`),
      });
    },
  );

  it.each(['squashed', 'amended'])('stops if the other machine %s its solution into a release', (how) => {
    const { course, laptop, desktop } = twoMachines('upstream');
    desktop.git('remote', 'add', 'upstream', course.cwd);
    desktop.update();
    const other = 'exercises/raft/untouched.ts';
    desktop.write({ [other]: 'from the desktop\n' });
    if (how === 'squashed') desktop.git('reset', '--soft', 'origin/main');
    desktop.git('commit', '--all', '--message', 'Solve', ...(how === 'amended' ? ['--amend'] : []));
    desktop.git('push');
    laptop.write({ [other]: 'from the laptop\n', 'exercises/raft/half-solved.ts': halfSolved });
    expect(laptop.update()).toEqual({
      status: 2,
      output: expect.stringContaining(`changed:\n  ${other}\n\n`),
    });
  });

  it('says how to keep both machines’ notes', () => {
    const { laptop, desktop } = twoMachines('upstream');
    desktop.git('push');
    laptop.commit({ 'notes.md': 'Started.\n' });
    expect(laptop.update()).toEqual({ status: 2, output: expect.stringContaining('git merge origin/main') });
  });

  it('takes a newer solution from another machine, and backs up the older one', () => {
    const { laptop, desktop } = twoMachines();
    desktop.git('push');
    expect(laptop.update()).toMatchObject({ status: 0 });
    laptop.expectFiles({ [path]: solutions[path] });
    expect(laptop.backups()).toEqual([halfSolved]);
  });

  it('combines two machines that have each merged the release', () => {
    const { course, laptop, desktop } = twoMachines('upstream');
    desktop.git('remote', 'add', 'upstream', course.cwd);
    const other = { 'exercises/raft/half-solved.ts': halfSolved };
    desktop.commit(other);
    for (const machine of [laptop, desktop]) expect(machine.update()).toMatchObject({ status: 0 });
    desktop.git('push');
    expect(laptop.update()).toMatchObject({ status: 0 });
    laptop.expectFiles({ ...newRelease, ...other, [path]: solutions[path] });
  });
});

describe('after an interruption', () => {
  const moved = (folder: string, text: string | null) => ({ [`docs/${folder}/index.md`]: text });
  const after = { ...moved('old', null), ...moved('new', 'moved\n') };

  /** Kills the update at its nth write, halfway through if that's a copy. @returns whether it got that far */
  function killAt(learner: ReturnType<typeof setUp>['learner'], nth: number): boolean {
    learner.write({
      '../kill.cjs': `const fs = require('fs');
        let count = 0;
        for (const name of ['copyFileSync', 'renameSync', 'rmSync']) {
          const original = fs[name];
          fs[name] = (...args) => {
            if (++count < ${nth}) return original(...args);
            if (name === 'copyFileSync') fs.writeFileSync(args[1], fs.readFileSync(args[0]).subarray(0, 3));
            process.kill(process.pid, 'SIGKILL');
          };
        }
        require('module').syncBuiltinESMExports();`,
    });
    return learner.shell('node --require ../kill.cjs scripts/update.js').status !== 0;
  }

  // An odd step reaches both copies and renames, which alternate.
  it.each([1, 4, 7, 10, 13])('finishes if killed at every 15th write from number %i', (first) => {
    const { learner } = setUp({ before: moved('old', 'moved\n'), after });
    learner.commit(solutions);
    const start = learner.git('rev-parse', 'HEAD');
    let nth = first;
    for (; killAt(learner, nth); nth += 15) {
      expect(learner.update()).toMatchObject({ status: 0 });
      learner.expectFiles({ ...newRelease, ...after, ...solutions });
      expect(learner.git('status', '--porcelain')).toBe('');
      learner.git('reset', '--hard', start);
    }
    expect(nth).toBeGreaterThan(20);
  });

  it.each(['write', 'commit'] as const)(
    'finishes despite Git’s locks, a newer release and the learner’s new work (%s)',
    (save) => {
      const { course, learner } = setUp({ before: moved('old', 'moved\n'), after });
      for (let nth = 1; learner.read('docs/lesson.md') === 'old lesson\n'; nth++) killAt(learner, nth);
      learner.expectFiles({ ...moved('old', null), ...moved('new', null) });
      learner.write(solutions);
      if (save === 'commit') learner.git('commit', '--all', '--message', 'Solve');
      learner.write({ '.git/index.lock': '', '.git/refs/heads/main.lock': '' });
      const newest = { 'docs/lesson.md': 'newest lesson\n' };
      course.commit(newest);
      expect(learner.update()).toMatchObject({ status: 0 });
      learner.expectFiles({ ...newRelease, ...after, ...newest, ...solutions });
      expect(learner.git('status', '--porcelain', 'docs')).toBe('');
    },
  );

  it('doesn’t overwrite a lesson that the learner has edited since', () => {
    const { learner } = setUp();
    for (let nth = 1; learner.read('docs/lesson.md') === 'old lesson\n'; nth++) killAt(learner, nth);
    learner.write({ 'docs/lesson.md': 'new' });
    expect(learner.update()).toEqual({
      status: 2,
      output: expect.stringContaining('changed:\n  docs/lesson.md\n'),
    });
    learner.git('restore', '--staged', '--worktree', 'docs/lesson.md');
    expect(learner.update()).toMatchObject({ status: 0 });
    learner.expectFiles(newRelease);
  });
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
  expect(learner.update()).toEqual(upToDate);
});
