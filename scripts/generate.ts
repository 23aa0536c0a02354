/**
 * `npm run maintain -- generate` brings every generated file up to date. With a kind, as in `generate examples cqrs`,
 * it runs only that script, with the remaining arguments.
 */
import { spawnSync } from 'node:child_process';
import { printLine } from '../src/lib/node/terminal.ts';
import { exitWithUsageError } from './command-line.ts';

/** In order. Each has its own process, because it can import what an earlier one writes. */
const scripts = {
  stubs: ['scripts/reset.ts', '--all'],
  examples: ['scripts/examples.ts'],
  diagrams: ['scripts/diagrams.ts'],
  cards: ['scripts/cards.ts'],
  icons: ['scripts/icons.ts'],
};

const [only, ...args] = process.argv.slice(2);
const selected = Object.entries(scripts).filter(([kind]) => kind === (only ?? kind));
if (selected.length === 0)
  exitWithUsageError(`Give no arguments, or begin with one of: ${Object.keys(scripts).join(', ')}.`);
for (const [kind, script] of selected) {
  printLine(`Generating ${kind}…`);
  const { status } = spawnSync(process.execPath, ['--import', 'tsx', ...script, ...args], {
    stdio: 'inherit',
  });
  if (status !== 0) process.exit(status ?? 1);
}
