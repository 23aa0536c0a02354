/**
 * `npm run check`: everything that a change must pass. Failures come last, each with its remedy.
 * `npm run check -- --fresh` also repeats the proofs stored in `.lockstep`.
 */
import { spawn } from 'node:child_process';
import { rmSync } from 'node:fs';
import { root } from '../src/lib/node/repo-root.ts';
import { proveCourse } from './unit-tests.ts';
import { printLine } from '../src/lib/node/terminal.ts';

/** What was found and what to do about it; undefined when all is well. */
type Finding = string | undefined;

const stored = '.lockstep/check';
const fresh = process.argv.includes('--fresh') || 'LOCKSTEP_FRESH' in process.env;
if (fresh) {
  rmSync(`${root}/${stored}`, { recursive: true, force: true });
  process.env['LOCKSTEP_FRESH'] = '1';
}
process.env['LOCKSTEP_AUTHOR'] = '1';

/** Runs the static checks while the other lane runs the tests: together they keep two processors busy. */
async function read(): Promise<Finding[]> {
  return [
    await tool('Format', 'oxfmt/bin/oxfmt', ['--check', '.'], 'npx oxfmt .'),
    await tool('Lint', 'oxlint/bin/oxlint', ['.'], 'npx oxlint --fix . and fix the rest by hand.'),
    await tool(
      'Imports',
      'dependency-cruiser/bin/dependency-cruise.mjs',
      [
        'src',
        ...['--output-type', 'err-long'],
        ...['--cache', `${stored}/imports`, '--cache-strategy', 'content'],
      ],
      'npx depcruise src after each fix.',
    ),
    // TypeScript 7 is ten times as fast as the one that the page uses, which is still written in JavaScript.
    await tool('Types', 'typescript-7/bin/tsc', ['-p', '.'], 'npx tsc -p . after each fix.'),
    await proveCourse({ fresh }).then(({ holds, sentence }) => {
      if (holds) printLine(sentence);
      return holds ? undefined : sentence;
    }),
  ];
}

async function runTests(): Promise<Finding> {
  const { code } = await run('vitest/vitest.mjs', ['run', '--project', 'course'], 'inherit');
  return code === 0
    ? undefined
    : 'Some of the course’s tests failed. See the details above. To run one file: npx vitest run test/course/exercises';
}

async function tool(
  name: string,
  script: string,
  options: readonly string[],
  remedy: string,
): Promise<Finding> {
  const { code, said } = await run(script, options, 'pipe');
  printLine(`${name}: ${code === 0 ? 'passed' : 'failed, details at the end'}`);
  return code === 0 ? undefined : `${said.trim()}\n${name}: run ${remedy}`;
}

function run(script: string, options: readonly string[], stdio: 'inherit' | 'pipe') {
  const child = spawn(process.execPath, [`${root}/node_modules/${script}`, ...options], { cwd: root, stdio });
  let said = '';
  for (const output of [child.stdout, child.stderr]) output?.on('data', (text) => (said += text));
  return new Promise<{ readonly code: number; readonly said: string }>((resolve) =>
    child.on('close', (code) => resolve({ code: code ?? 1, said })),
  );
}

const findings = (await Promise.all([read(), runTests()])).flat().filter((each) => each !== undefined);
printLine(findings.length === 0 ? '\nEverything passed.' : `\n${findings.join('\n\n')}`);
process.exit(findings.length === 0 ? 0 : 1);
