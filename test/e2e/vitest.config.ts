import { existsSync } from 'node:fs';
import { defineConfig } from 'vitest/config';
import { LastLines } from '../summary-reporter.ts';

/** Files that mostly read a page, compute in it, or press its buttons. */
const reading = ['determinism', 'lab', 'labels', 'map', 'pages', 'parity', 'runs', 'shop'].map(
  (name) => `${name}.e2e.ts`,
);
for (const file of reading)
  if (!existsSync(`${import.meta.dirname}/${file}`))
    throw new Error(`There is no test/e2e/${file}: take it off the list in test/e2e/vitest.config.ts.`);

/** Chromium without windows needs a fifth less time. It differs from the whole one in touch and storage. */
const shell = '/usr/bin/chromium-headless-shell';

/**
 * Tests the built site in real Chromium: run `npm run build` first, with the same LOCKSTEP_BASE_URL. scripts/e2e.ts
 * runs the two lanes side by side; each has one browser at a time. Two files that type at the same time would delay
 * each other's keystrokes on two cores.
 */
export default defineConfig({
  test: {
    root: import.meta.dirname,
    globalSetup: './serve.ts',
    // On a busy machine, a browser is sometimes late, or stops painting (visit.ts). last-lines.ts reports each retry.
    retry: 3,
    // Limits that only a hang reaches.
    testTimeout: 600_000,
    hookTimeout: 600_000,
    expect: { poll: { timeout: 60_000 } },
    fileParallelism: false,
    reporters: ['verbose', new LastLines()],
    tags: [
      {
        name: 'every-commit',
        description: 'What most readers do, and the same results in Chromium as in Node.',
      },
    ],
    projects: [
      { extends: true, test: { name: 'acting', include: ['*.e2e.ts'], exclude: reading } },
      {
        extends: true,
        test: { name: 'reading', include: reading, env: existsSync(shell) ? { CHROMIUM: shell } : {} },
      },
    ],
  },
});
