/**
 * The build that `npm start` serves and that the browser tests use. It isn't in `build/`, where `npm run build` would
 * change it under an open page.
 *
 * A complete build is a folder of `.lockstep/start` that's named after its inputs, and never changes. An entry whose
 * name ends in `.<pid>` belongs to that process: it's either a build in progress, or says that a build is in use.
 */
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import {
  accessSync,
  constants,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { settingsFile } from '../src/catalogue/course-settings.ts';
import { renameWithRetries } from '../src/lib/node/busy-file.ts';
import { isProcessRunning } from '../src/lib/node/process-running.ts';
import { repoRoot } from '../src/lib/node/repo-root.ts';
import { printLine, showStatusLine } from '../src/lib/node/terminal.ts';

/** Never a temporary folder, because the build's generated files import packages from `node_modules`. */
const workFolder = `${repoRoot}/.lockstep/start`;

/** The folder whose permissions prevent a build, or the file that is in a folder's place, if there is one. */
export function findUnwritableFolder(): string | undefined {
  try {
    mkdirSync(workFolder, { recursive: true });
    accessSync(workFolder, constants.W_OK);
    return undefined;
  } catch {
    return resolve([workFolder, dirname(workFolder)].find(existsSync) ?? repoRoot);
  }
}

/** Everything that a build depends on. `exercises/` isn't among it. */
const inputs = [
  'blog',
  'docs',
  'i18n',
  'src',
  'static',
  'test/exercises',
  'docusaurus.config.ts',
  'sidebars.ts',
  'tsconfig.json',
  'package.json',
  'package-lock.json',
  // What npm has installed, which differs from the lockfile after a `git pull`.
  'node_modules/.package-lock.json',
  settingsFile,
];

const ignoredInputs = [
  // Left by editors and file managers.
  /\/[.#][^/]*$|~$|\/(Thumbs\.db|desktop\.ini)$/,
  // Written by Maven and by the Java project's members.
  /\/_project\/(?!src(\/|$)|pom\.xml$|README\.md$)/,
  // Installed by `npm run lab`.
  /\/node_modules$/,
  /^src\/.*\.test\.ts$/,
];

const shortHash = (hash: ReturnType<typeof createHash>) => hash.digest('hex').slice(0, 12);

/** Builds for different addresses can't stand in for each other, so each address keeps its own. */
const addressPrefix = `${shortHash(
  createHash('sha256').update(`${process.env['LOCKSTEP_URL']} ${process.env['LOCKSTEP_BASE_URL'] ?? '/'}`),
)}-`;

/**
 * The folder of the build of the course as it is now, which might not exist yet. It hashes contents, because Git and
 * `npm install` rewrite files without changing them.
 */
export function currentBuildFolder(): string {
  const hash = createHash('sha256');
  const add = (path: string): void => {
    const file = resolve(repoRoot, path);
    const stats = statSync(file, { throwIfNoEntry: false });
    if (stats?.isFile()) hash.update(`\0${path}\0`).update(readFileSync(file));
    if (!stats?.isDirectory()) return;
    for (const child of readdirSync(file)
      .map((name) => `${path}/${name}`)
      .sort())
      if (!ignoredInputs.some((pattern) => pattern.test(child))) add(child);
  };
  inputs.forEach(add);
  return `${workFolder}/${addressPrefix}${shortHash(hash)}`;
}

export interface LocalBuild {
  /** After a failure, the last complete build, if there is one. */
  readonly folder: string | undefined;
  /** What Docusaurus printed, if the build failed. */
  readonly error?: string;
}

/** Builds the course unless its build is up to date. No other process deletes the result while this one runs. */
export async function ensureBuild(): Promise<LocalBuild> {
  const current = markAsInUse(currentBuildFolder());
  const result = existsSync(`${current}/index.html`) ? { folder: current } : await buildInto(current);
  try {
    deleteUnusedBuilds();
  } catch {
    // Another start is deleting them too, or a program has a file open. The next start tries again.
  }
  return result;
}

function markAsInUse(folder: string): string {
  mkdirSync(workFolder, { recursive: true });
  writeFileSync(`${folder}.${process.pid}`, '');
  return folder;
}

/** For this address, oldest first. */
const completeBuilds = (): string[] =>
  readdirSync(workFolder)
    .filter((name) => name.startsWith(addressPrefix) && !name.includes('.'))
    .map((name) => `${workFolder}/${name}`)
    .sort((a, b) => statSync(a).mtimeMs - statSync(b).mtimeMs);

async function buildInto(current: string): Promise<LocalBuild> {
  printLine(
    'Building the course. This takes a minute or two, and happens again only when the course changes.',
  );
  const draft = `${workFolder}/draft.${process.pid}`;
  try {
    rmSync(draft, { recursive: true, force: true });
    const output = await runDocusaurus(draft);
    // The exit code can't tell, because it's 0 after SIGINT and SIGTERM too.
    if (!output.includes('Generated static files')) {
      const last = completeBuilds().at(-1);
      return { folder: last && markAsInUse(last), error: output };
    }
    // After an edit during the build, it isn't known which version the build has.
    const folder = currentBuildFolder() === current ? current : markAsInUse(`${current}-${Date.now()}`);
    // Another start may have finished the same build first.
    if (!existsSync(`${folder}/index.html`)) {
      rmSync(folder, { recursive: true, force: true });
      renameWithRetries(`${draft}/site`, folder);
    }
    return { folder };
  } finally {
    showStatusLine('');
  }
}

/** Runs the command of `npm run build`, and shows its progress. @returns its output */
async function runDocusaurus(draft: string): Promise<string> {
  const generated = `${draft}/.docusaurus`;
  const child = spawn(
    process.execPath,
    ['node_modules/@docusaurus/core/bin/docusaurus.mjs', 'build', '--out-dir', `${draft}/site`],
    {
      cwd: repoRoot,
      // With its own generated files, the build can run beside another one, or beside `npm run dev`.
      env: { ...process.env, DOCUSAURUS_GENERATED_FILES_DIR_NAME: generated, NO_UPDATE_NOTIFIER: '1' },
      stdio: ['ignore', 'pipe', 'pipe'],
    },
  );
  process.once('exit', () => child.kill('SIGKILL'));
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => (output += text));

  const steps = [
    { name: 'reading the lessons', firstFile: repoRoot },
    { name: 'compiling', firstFile: `${generated}/routes.js` },
    { name: 'writing the pages', firstFile: `${draft}/site/assets` },
  ];
  let seconds = 0;
  let shown: string | undefined;
  const timer = setInterval(() => {
    const index = steps.findLastIndex(({ firstFile }) => existsSync(firstFile));
    const step = `Step ${index + 1} of ${steps.length}: ${steps[index]!.name}`;
    if (process.stderr.isTTY) showStatusLine(`${step} (${++seconds} s)`);
    else if (step !== shown) printLine(step);
    shown = step;
  }, 1_000);
  const [, signal] = await once(child, 'close').finally(() => clearInterval(timer));
  return signal ? `${output}\nThe build was ended by ${signal}. It needs about 2 GB of memory.` : output;
}

/** Also deletes what failed and interrupted builds have left. */
function deleteUnusedBuilds(): void {
  const trash = `${workFolder}/draft.${process.pid}`;
  const remove = (path: string) => rmSync(path, { recursive: true, force: true });
  for (const name of readdirSync(workFolder)) {
    const [, pid] = name.split('.');
    if (pid && !isProcessRunning(Number(pid))) remove(`${workFolder}/${name}`);
  }
  remove(trash);
  for (const folder of completeBuilds()) {
    if (readdirSync(workFolder).some((name) => name.startsWith(`${basename(folder)}.`))) continue;
    // Renamed first, so that a half-deleted build is never served.
    renameWithRetries(folder, trash);
    remove(trash);
  }
}
