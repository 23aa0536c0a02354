/** `npm run check`: runs everything that a change must pass. Failures are printed last, each with its fix. */
import { spawn } from 'node:child_process';
import { rmSync } from 'node:fs';
import { repoRoot, vitestRoot } from '../src/lib/node/repo-root.ts';
import { printLine } from '../src/lib/node/terminal.ts';
import { parseOptions } from './command-line.ts';
import '#settings';

const flags = parseOptions({
  usage: [['npm run check', 'checks format, lint, imports and types, and runs the tests']],
  options: {
    fresh: { type: 'boolean', about: 'ignores cached results' },
    'skip-unit-tests': { type: 'boolean', about: 'leaves out the tests that npm test runs on a fresh clone' },
  },
});

/** A failure and how to fix it, or undefined if the check passed. */
type CheckFailure = string | undefined;

const cacheFolder = '.lockstep/check';
const fresh = flags.fresh || 'LOCKSTEP_FRESH' in process.env;
if (fresh) {
  rmSync(`${repoRoot}/${cacheFolder}`, { recursive: true, force: true });
  process.env['LOCKSTEP_FRESH'] = '1';
}

/** Runs one check at a time. The course tests run concurrently, so together they use two cores. */
async function runStaticChecks(): Promise<CheckFailure[]> {
  return [
    await tool('Format', ['--import', 'tsx', 'scripts/maintain.ts', 'format', '--check'], 'npm run format'),
    await tool(
      'Lint',
      ['--import', 'tsx', 'scripts/maintain.ts', 'lint'],
      'npm run lint -- --fix and fix the rest by hand.',
    ),
    await tool(
      'Imports',
      [
        'node_modules/dependency-cruiser/bin/dependency-cruise.mjs',
        ...['src', 'scripts'],
        ...['--output-type', 'err-long'],
        ...['--cache', `${cacheFolder}/imports`, '--cache-strategy', 'content'],
      ],
      'npx depcruise src scripts after each fix.',
    ),
    // TypeScript 7 is ten times as fast as the one that the page uses, which is still written in JavaScript.
    await tool(
      'Types',
      ['node_modules/typescript-7/bin/tsc', '-p', '.'],
      'npm run typecheck after each fix.',
    ),
  ];
}

async function runTests(): Promise<CheckFailure> {
  const projects = flags['skip-unit-tests'] ? ['--project', 'course'] : [];
  const { code } = await run(
    [
      `${vitestRoot}/node_modules/vitest/vitest.mjs`,
      'run',
      '--config',
      'vitest.course.config.ts',
      ...projects,
    ],
    'inherit',
  );
  return code === 0
    ? undefined
    : 'Some of the course’s tests failed. See the details above. To run one file: npm run test:unit -- test/course/exercises';
}

async function tool(name: string, args: readonly string[], fix: string): Promise<CheckFailure> {
  const { code, output } = await run(args, 'pipe');
  printLine(`${name}: ${code === 0 ? 'passed' : 'failed, details at the end'}`);
  return code === 0 ? undefined : `${output.trim()}\n${name}: run ${fix}`;
}

/** Runs Node with these arguments, in the repository's root. */
function run(args: readonly string[], stdio: 'inherit' | 'pipe') {
  const child = spawn(process.execPath, args, {
    cwd: vitestRoot,
    stdio,
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream?.on('data', (text) => (output += text));
  return new Promise<{ readonly code: number; readonly output: string }>((resolve) =>
    child.on('close', (code) => resolve({ code: code ?? 1, output })),
  );
}

const failures = (await Promise.all([runStaticChecks(), runTests()]))
  .flat()
  .filter((each) => each !== undefined);
printLine(failures.length === 0 ? '\nEverything passed.' : `\n${failures.join('\n\n')}`);
process.exit(failures.length === 0 ? 0 : 1);
