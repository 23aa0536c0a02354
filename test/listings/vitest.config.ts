import { defineConfig } from 'vitest/config';
import { SummaryReporter } from '../summary-reporter.ts';

/** `npm run maintain -- listings`. These tests need real engines, so `npm run check` doesn't include them. */
export default defineConfig({
  test: {
    include: ['test/listings/*.test.ts'],
    maxWorkers: 1,
    reporters: ['verbose', new SummaryReporter()],
    // Only a hang should reach these limits.
    testTimeout: 600_000,
    hookTimeout: 600_000,
    expect: { poll: { timeout: 180_000, interval: 20 } },
  },
});
