/**
 * `npm run maintain -- e2e`: tests the built site in real Chromium, in two lanes side by side (test/e2e/vitest.config.ts).
 * `npm run maintain -- e2e --every-commit` runs only a few, which `.ci/run` does.
 * `npm run maintain -- e2e map` runs the files whose name contains “map”, one after the other.
 */
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { root } from '../src/lib/node/repo-root.ts';

const lanes = ['acting', 'reading'];
const words = process.argv.slice(2);
const few = words[0] === '--every-commit' ? ['--tags-filter', 'every-commit'] : [];
if (words.length > 0 && few.length === 0) process.exit((await run(words)).code);

const ends = await Promise.all(lanes.map((lane) => run(['--project', lane, ...few], lane)));
// Print the lane that failed last: people read a log from its end.
ends.sort((a, b) => a.code - b.code);
for (const { said } of ends) console.log(said.join('\n'));
process.exit(ends.at(-1)!.code);

/**
 * Prefixes each line of a lane with its name. Lines from the summary on are kept in `said`. @returns the exit code
 */
async function run(
  options: readonly string[],
  lane?: string,
): Promise<{ readonly code: number; readonly said: readonly string[] }> {
  const vitest = spawn(
    process.execPath,
    [`${root}/node_modules/vitest/vitest.mjs`, 'run', '--config', 'test/e2e/vitest.config.ts', ...options],
    lane === undefined
      ? { cwd: root, stdio: 'inherit' }
      : { cwd: root, stdio: 'pipe', env: { ...process.env, NO_COLOR: '1', FORCE_COLOR: '0' } },
  );
  const said: string[] = [];
  const hear = (text: string) => {
    const line = `${lane!.padEnd(7)} │ ${text}`;
    if (said.length > 0 || /⎯ (Failed|Unhandled)| Test Files /.test(text)) said.push(line);
    else console.log(line);
  };
  for (const output of [vitest.stdout, vitest.stderr]) if (output) createInterface(output).on('line', hear);
  return new Promise((resolve) => vitest.on('close', (code) => resolve({ code: code ?? 1, said })));
}
