import { defineConfig } from '@playwright/test';
import { findChromium, findHeadlessShell, launchOptions } from './test/e2e/support/chromium.ts';

/** These tests use touch input, storage settings or app installation, which differ in the headless shell. */
const needFullBrowser = /(content-security-policy|offline|persistence|phone|type-checking)\.spec\.ts$/;

/**
 * Tests the build that `npm start` serves, in the system's Chromium. It's built first if the course has changed.
 *
 * - `npm run test:e2e` runs all tests.
 * - `npm run test:e2e -- --grep @smoke` runs the tests that `.ci/run` runs.
 * - `npm run test:e2e -- search --trace on` runs one file and records DOM snapshots.
 */
export default defineConfig({
  testDir: 'test/e2e',
  outputDir: '.lockstep/e2e',
  fullyParallel: true,
  workers: 2,
  retries: 0,
  forbidOnly: Boolean(process.env['CI']),
  // Only a hang reaches these timeouts, even on a busy machine.
  timeout: 900_000,
  expect: { timeout: 120_000, toPass: { timeout: 120_000 } },
  reporter: [['list'], ['./test/e2e/support/tally-reporter.ts']],
  webServer: {
    command: 'node --import tsx test/e2e/support/server.ts',
    // Playwright stores each named group in an environment variable.
    wait: {
      stdout:
        /Built (?<lockstep_build>.+)\nServing (?<lockstep_site>\S+) and (?<lockstep_site_with_types>\S+)\s/,
    },
    timeout: 900_000,
  },
  use: {
    baseURL: process.env['LOCKSTEP_SITE'],
    viewport: { width: 1440, height: 1000 },
    contextOptions: { reducedMotion: 'reduce' },
    actionTimeout: 120_000,
    navigationTimeout: 120_000,
    screenshot: 'only-on-failure',
    // Every test is recorded in case it fails, so the expensive parts of a trace are off.
    trace: { mode: 'retain-on-failure', snapshots: false, screenshots: false },
  },
  projects: [
    { name: 'chromium', testMatch: needFullBrowser, use: { launchOptions: launchOptions() } },
    {
      name: 'headless-shell',
      testIgnore: needFullBrowser,
      use: { launchOptions: launchOptions(findHeadlessShell() ?? findChromium()) },
    },
  ],
});
