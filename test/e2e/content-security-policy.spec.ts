/** The site on a host that sends a Content Security Policy: the one in the guide, and stricter ones. */
import type { Page } from '@playwright/test';
import { serveFolder, type StaticServer } from '../../scripts/serve-folder.ts';
import { importDiagrams } from '../course/figure-definitions.ts';
import { raftNodeExerciseId } from '../../src/grading/verdict/sources-as-written.ts';
import { readCatalogue, readReferenceSolution } from '../../src/catalogue/catalogue.ts';
import { runnerProblems } from '../../src/grading/verdict/runner-problems.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { hashOfText } from '../../src/features/progress/stored-verdict.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { axeViolations, horizontalOverflow } from './support/accessibility.ts';
import {
  holdRequests,
  loadEditor,
  open,
  openExercise,
  replaceCode,
  solve,
  storeBeforeLoad,
  storedText,
  submit,
} from './support/actions.ts';
import { test as base, expect, phone, rendered, smoke } from './support/fixtures.ts';
import { lessonWithDiagram, titleOf } from './support/lessons.ts';
import {
  button,
  checkButton,
  clusterLab,
  consoleOutput,
  liveExample,
  searchBox,
  searchResults,
  testResult,
  testResultHeading,
  timeSlider,
  typeErrors,
  workspace,
} from './support/locators.ts';
import { basePath, buildFolder, exercisePath, lessonPath } from './support/paths.ts';
import { savedCode } from './support/saved-work.ts';

const diagrams = await importDiagrams();

const exercise = readCatalogue(repoRoot)[0]!.exercises[0]!;
const solution = readReferenceSolution(exercise.id, repoRoot);
const lesson = lessonPath(exercise.lesson!);
const diagramExercise = diagrams['sequencer']!.solution!.exercise;

const guidePolicy = /### Content Security Policy\n.*?```text\n(.*?)\n```/s
  .exec(readText(`${repoRoot}/docs/adapting/index.mdx`))![1]!
  .replaceAll('\n', ' ');

type Headers = Readonly<Record<string, string | readonly string[]>>;

/** The guide's policy and a second one. A browser enforces both. */
const stricter = (policy: string): Headers => ({ 'content-security-policy': [guidePolicy, policy] });

interface Host {
  headers: Headers;
  /** Files that the host doesn't have. The service worker would download the whole course. */
  readonly missing: string[];
  stop(): void;
}

const test = base.extend<{ host: Host & Pick<StaticServer, 'origin'> }>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright requires a destructuring pattern here.
  host: async ({}, use) => {
    const missing = ['sw.js'];
    const server = await serveFolder(buildFolder, {
      base: basePath,
      excludedFiles: missing,
      first(_request, response, next) {
        for (const [name, value] of Object.entries(host.headers)) response.setHeader(name, value);
        next();
      },
    });
    const headers: Headers = { 'content-security-policy': guidePolicy };
    const host = { headers, missing, origin: server.origin, stop: server.close };
    await use(host);
    server.close();
  },
  baseURL: ({ host }, use) => use(host.origin + basePath),
});

const blockedNotice = (page: Page) => page.getByText('This site’s host blocks part of this page');

async function runInDiagram(page: Page) {
  await open(page, lessonWithDiagram('sequencer'));
  const figure = page.locator('[data-live-diagram="sequencer"]');
  await figure.scrollIntoViewIfNeeded();
  await button(figure.filter({ hasNot: page.locator('[data-still]') }), 'Run with my solution').click();
  return figure;
}

async function runExample(page: Page) {
  await open(page, lesson);
  await replaceCode(await loadEditor(liveExample(page)), 'const n: string = 6 * 7; console.log("ran", n);');
  return liveExample(page);
}

async function expectNoAttempt(page: Page, problem: string) {
  await expect(testResultHeading(page)).toHaveText('The code runner couldn’t start.');
  await expect(testResult(page)).toContainText(problem, rendered);
  await expectNoVerdict(page);
}

/** The empty file that precedes the solution gets a verdict, because compiling it needs no runner. */
async function expectNoVerdict(page: Page) {
  const stored = await storedText(page);
  expect(stored).not.toContain(hashOfText(solution));
  expect(stored).not.toMatch(/part:|\\"checked\\"/);
}

test('everything works under the guide’s policy, without a violation', async ({ page, context, host }) => {
  host.missing.length = 0;
  const violations: string[] = [];
  context.on('console', (message) => {
    if (/Content.Security.Policy/i.test(message.text())) violations.push(message.text());
  });
  await storeBeforeLoad(page, savedCode(diagramExercise, readReferenceSolution(diagramExercise, repoRoot)));

  const example = await runExample(page);
  await expect(consoleOutput(example)).toContainText('ran 42');
  await expect(typeErrors(example)).toHaveCount(1);
  await expect(blockedNotice(page)).toHaveCount(0);
  await expect(await runInDiagram(page)).toContainText('This run uses your solution.', rendered);
  await open(page, 'lab/');
  await expect(timeSlider(page).first()).toBeVisible();
  await open(page, '');
  await searchBox(page).fill(titleOf(exercise.lesson!));
  await expect(searchResults(page).first()).toContainText(titleOf(exercise.lesson!));

  await page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated', undefined, {
    timeout: 0,
  });
  host.stop();
  await page.goto(`${exercisePath(exercise.id)}index.html`);
  await solve(page, solution);
  await button(page, 'Lesson').click();
  const pane = page.frameLocator('iframe[title="Lesson"]');
  await expect(pane.getByRole('heading', { level: 1 })).toBeVisible();
  await expect(pane.locator('[data-blocked]')).toBeHidden();
  expect(violations).toEqual([]);
});

for (const [blocked, policy] of Object.entries({
  workers: "worker-src 'self'",
  eval: "script-src 'self' 'unsafe-inline' blob:",
}))
  test(
    `if the host blocks ${blocked}, a check says so and isn’t an attempt`,
    blocked === 'workers' ? smoke : {},
    async ({ page, host }) => {
      host.headers = stricter(policy);
      await openExercise(page, exercise.id);
      await submit(page, solution);
      await expectNoAttempt(page, runnerProblems.blocked);
    },
  );

test('a frame whose script is blocked is reported, and the next check tries again', async ({ page }) => {
  // A policy that lists the hashes of the page's own scripts has this effect.
  await page.addInitScript(() => {
    const { set } = Object.getOwnPropertyDescriptor(HTMLIFrameElement.prototype, 'srcdoc')!;
    Object.defineProperty(HTMLIFrameElement.prototype, 'srcdoc', {
      set(html: string) {
        set!.call(this, location.hash === '#allowed' ? html : html.replace("'unsafe-inline'", ''));
      },
    });
  });
  await openExercise(page, exercise.id);
  await submit(page, solution);
  await expectNoAttempt(page, runnerProblems.blocked);
  await page.evaluate(() => history.replaceState(null, '', '#allowed'));
  await expect(async () => {
    await checkButton(page).click();
    await expect(testResultHeading(page)).toHaveText(/^Solved/, { timeout: 30_000 });
  }).toPass();
});

for (const [fault, response, problem] of [
  ['is missing', { status: 404 }, runnerProblems.notLoaded],
  [
    'is replaced by a proxy’s page',
    { contentType: 'text/javascript', body: '/* Denied */' },
    runnerProblems.notLoaded,
  ],
] as const)
  test(`a check isn’t an attempt if the runner’s file ${fault}`, async ({ page }) => {
    await page.route(/lockstep-full\./, (route) => route.fulfill(response));
    const editor = await openExercise(page, exercise.id);
    await replaceCode(editor, solution);
    if ('status' in response) await expect(page.getByText('Part of this page failed to load')).toBeVisible();
    await checkButton(page).click();
    await expectNoAttempt(page, problem);
  });

test('a check that is stopped while the runner loads isn’t an attempt', async ({ page }) => {
  await holdRequests(page, /lockstep-full\./);
  await page.goto(exercisePath(exercise.id), { waitUntil: 'domcontentloaded' });
  await submit(page, solution);
  const stop = button(page, 'Stop');
  await expect(stop).toBeVisible();
  await expect(async () => {
    // On a busy machine, the previous click may have taken effect only now.
    if (await stop.isVisible()) await stop.click({ timeout: 1_000 });
    await expect(stop).toBeHidden({ timeout: 1_000 });
  }).toPass();
  await expectNoVerdict(page);
});

test('every other place that runs code says that the runner is blocked', async ({ page, host }) => {
  host.headers = stricter("worker-src 'none'");
  await storeBeforeLoad(page, {
    ...savedCode(diagramExercise, readReferenceSolution(diagramExercise, repoRoot)),
    ...savedCode('raft/request-vote', readReferenceSolution('raft/request-vote', repoRoot)),
    ...savedCode(raftNodeExerciseId, readReferenceSolution(raftNodeExerciseId, repoRoot)),
  });

  const example = await runExample(page);
  await expect(consoleOutput(example)).toContainText(runnerProblems.blocked);
  await expect(example).toContainText(/The types were not checked\..*If the host blocks it/, rendered);

  const figure = await runInDiagram(page);
  await expect(figure).toContainText(runnerProblems.blocked, rendered);
  await expect(figure).not.toContainText(/Your solution (failed|timed out|couldn’t)/);

  await open(page, 'lab/');
  await button(clusterLab(page), 'More').click();
  await clusterLab(page).getByRole('tab', { name: 'My server' }).click();
  await button(clusterLab(page), 'Run with my code').click();
  await expect(page.getByRole('alert').filter({ hasText: 'code runner' })).toHaveText(runnerProblems.blocked);

  // This exercise first grades the solutions that it imports.
  await openExercise(page, raftNodeExerciseId);
  await checkButton(page).click();
  await expectNoAttempt(page, runnerProblems.blocked);
});

for (const policy of [
  "script-src 'self'",
  "default-src 'self'",
  "script-src 'self' 'unsafe-inline' 'nonce-abc'",
  "script-src 'unsafe-inline' 'unsafe-eval' blob:",
  "require-trusted-types-for 'script'",
  "style-src 'self'",
])
  test(`the page says that it’s blocked under ${policy}`, async ({ page, host }) => {
    host.headers = stricter(policy);
    await page.setViewportSize(phone.viewport);
    await page.goto(exercisePath(exercise.id));
    await expect(blockedNotice(page)).toBeInViewport();
    await expect(blockedNotice(page)).toBeVisible();
    await page.getByRole('link', { name: 'Content Security Policy' }).click();
    await expect(page.locator('#content-security-policy')).toBeInViewport();
  });

test('a search that can’t fetch its index says that the host blocks it', async ({ page, host }) => {
  host.headers = stricter("connect-src 'none'");
  await open(page, 'progress/');
  await searchBox(page).fill('raft');
  await expect(blockedNotice(page)).toBeVisible();
  expect(await horizontalOverflow(page)).toBe(0);
  expect(await axeViolations(page, '[data-blocked]')).toEqual([]);
});

test('a policy that only reports changes nothing', async ({ page, host }) => {
  host.headers = {
    'content-security-policy-report-only': "default-src 'none'; require-trusted-types-for 'script'",
  };
  await openExercise(page, exercise.id);
  await solve(page, solution);
  await expect(blockedNotice(page)).toHaveCount(0);
});

for (const headers of [
  stricter("frame-ancestors 'none'"),
  stricter("frame-src 'none'"),
  { 'x-frame-options': 'DENY' },
])
  test(`exercises work, and the lesson pane has a link, under ${Object.values(headers).flat().at(-1)}`, async ({
    page,
    host,
  }) => {
    host.headers = headers;
    await openExercise(page, exercise.id);
    await solve(page, solution);
    await button(page, 'Lesson').click();
    await expect(workspace(page).getByRole('link', { name: 'Open the lesson in a new tab' })).toHaveAttribute(
      'href',
      new RegExp(`${lesson}#`),
    );
  });
