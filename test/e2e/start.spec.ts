/** A learner's sittings under `npm start`, and an author's under `npm run dev`. */
import { appendFileSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { serveFolder } from '../../scripts/serve-folder.ts';
import { readReferenceSolution, readStub } from '../../src/catalogue/catalogue.ts';
import { coreExercises } from '../../src/features/course/core-module.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { script } from '../course-copy.ts';
import {
  flushTimers,
  hydrate,
  loadEditor,
  open,
  recordConsoleErrors,
  replaceCode,
  solve,
} from './support/actions.ts';
import { expect, rendered, smoke } from './support/fixtures.ts';
import { test, type LocalCourse } from './support/local-course.ts';
import {
  checkButton,
  consoleOutput,
  continueReading,
  liveExample,
  testResult,
  testResultHeading,
  workspace,
} from './support/locators.ts';
import { basePath, buildFolder, exercisePath } from './support/paths.ts';

const id = coreExercises[0]!;
const solution = readReferenceSolution(id, repoRoot);
const fileIn = ({ root }: LocalCourse) => readText(`${root}/exercises/${id}.ts`);

test('the first lesson and exercise work, and a tab outlives the server', smoke, async ({ page, course }) => {
  await course.start();
  await page.clock.install();
  const errors = recordConsoleErrors(page);
  await open(page, `${course.url}core-module/`);
  await page
    .getByRole('link', { name: /^Begin/ })
    .first()
    .click();
  const example = liveExample(page);
  await expect(page).not.toHaveURL(/core-module/);
  const lesson = page.url();
  await replaceCode(await loadEditor(example), "console.log('Edited:', 6 * 7);");
  await expect(consoleOutput(example)).toContainText('Edited: 42');

  await page.goto('about:blank');
  await open(page, `${lesson}#recap`);
  await expect(page.locator('#recap')).toBeInViewport();
  await page.getByRole('link', { name: 'Start the exercise' }).first().click();
  await page.getByRole('button', { name: 'Lesson', exact: true }).click();
  await expect(
    page.frameLocator('[title="Lesson"]').getByRole('region', { name: /^Exercise: / }),
  ).toBeInViewport();
  await flushTimers(page);
  expect(await page.evaluate(() => navigator.serviceWorker.getRegistrations())).toEqual([]);
  expect(errors.filter((error) => !error.includes('Blocked script execution'))).toEqual([]);

  await course.stop();
  await course.start();
  await solve(page, solution);
  await expect.poll(() => fileIn(course)).toBe(solution);
  await continueReading(page).click();
  await expect(page.getByRole('region', { name: /^Exercise: / })).toContainText(/solved/i, rendered);
  await expect(page.getByRole('link', { name: 'Open the exercise' })).toBeVisible();
});

test('while the server is stopped, a check says why it can’t run, and nothing covers the file’s status', async ({
  page,
  course,
}) => {
  // It has no playground, so its tests load only when they first run.
  const exercise = 'total-ordering/idempotent-consumer';
  const code = readReferenceSolution(exercise, repoRoot);
  await course.start();
  await open(page, course.url + exercisePath(exercise));
  const editor = await loadEditor(workspace(page));
  await expect(workspace(page)).toContainText('Saved to', rendered);
  await course.stop();

  await replaceCode(editor, code);
  await checkButton(page).click();
  await expect(testResultHeading(page)).toHaveText('The tests didn’t load.');
  await expect(testResult(page)).toContainText('Check that npm start is running', rendered);
  const status = page.getByText('Is npm start still running?');
  await expect(status).toBeVisible();
  await expect(page.getByText('Part of this page failed to load')).toBeVisible();
  const notice = (await page.locator('[data-reload]').boundingBox())!;
  expect(notice.y + notice.height).toBeLessThan((await status.boundingBox())!.y);

  await course.start();
  await expect(page.locator('[data-reload]')).toBeHidden();
  await checkButton(page).click();
  await expect(testResultHeading(page)).toHaveText(/^Solved/);
  await expect(testResult(page)).not.toContainText('didn’t load', rendered);
  await expect.poll(() => readText(`${course.root}/exercises/${exercise}.ts`)).toBe(code);
});

test('a visible progress page follows the terminal again after a restart', async ({ page, course }) => {
  await course.start();
  const isSync = (request: { url(): string }) => request.url().includes('__lockstep/progress');
  await Promise.all([page.waitForResponse(isSync), open(page, `${course.url}progress/`)]);
  await Promise.all([page.waitForEvent('requestfailed', isSync), course.stop()]);
  await course.start();
  writeFileSync(`${course.root}/exercises/${id}.ts`, solution);
  await course.run(script('grade', id)).finished;
  const row = page.locator('main li', { has: page.locator(`a[href$="${exercisePath(id)}"]`) }).last();
  await expect(row).toContainText('solved');
});

for (const hasChanged of [false, true])
  test(`after a restart, ${hasChanged ? 'a new build is offered' : 'the parts that were missing load'}`, async ({
    page,
    course,
  }) => {
    await course.start();
    // These parts load in the background, so they could arrive before the server stops.
    let release = () => {};
    const stopped = new Promise<void>((resolve) => (release = resolve));
    await page.route(/lockstep-(editor|diagram|demo)/, (route) => stopped.then(() => route.continue()));
    await page.goto(`${course.url}state-machines/replicas-and-voting/`, { waitUntil: 'domcontentloaded' });
    await hydrate(page);
    await course.stop();
    release();
    const example = liveExample(page);
    await example.locator('code[contenteditable]').click();
    const notice = page.locator('[data-reload]');
    await expect(notice).toContainText('Check that npm start is running');

    if (hasChanged) {
      await page.route(page.url(), (route) => route.fulfill({ body: 'A page with other bundles.' }));
      return expect(notice).toContainText('A new version');
    }
    await course.start();
    await expect(notice).toBeHidden();
    await replaceCode(await loadEditor(example), "console.log('Edited:', 6 * 7);");
    await expect(consoleOutput(example)).toContainText('Edited: 42');
  });

test('a runner that doesn’t load names npm start, and not the connection', async ({ page, course }) => {
  await course.start();
  await page.route(/lockstep-(core|full)\./, (route) => route.abort());
  await open(page, course.url + exercisePath(id));
  await checkButton(page).click();
  await expect(testResult(page)).toContainText('no code can run. Check that npm start is running');
});

test('code from npm run serve is written to an untouched stub, but not after a reset', async ({
  page,
  course,
}) => {
  const exercise = course.url + exercisePath(id);
  const served = await serveFolder(buildFolder, {
    base: basePath,
    port: course.port,
    excludedFiles: ['sw.js'],
  });
  await page.goto(exercise);
  await solve(page, solution);
  await page.goto('about:blank');
  served.close();

  await course.start();
  await open(page, exercise);
  await expect.poll(() => fileIn(course)).toBe(solution);
  await expect(workspace(page)).toContainText('Saved to', rendered);

  await page.goto('about:blank');
  await course.run(script('reset', id)).finished;
  await open(page, exercise);
  await expect(workspace(page)).toContainText('had different code', rendered);
  expect(fileIn(course)).toBe(readStub(id, repoRoot));
});

test('a browser that arrives during a build continues by itself, whatever is in exercises/', async ({
  page,
  course,
}) => {
  appendFileSync(`${course.root}/docs/guide/index.mdx`, '\nThis sentence is new.\n');
  rmSync(`${course.root}/exercises/${id}.ts`);
  mkdirSync(`${course.root}/exercises/${id}.ts`);
  const server = course.run(script('start', '--no-open', '--port', `${course.port}`));
  await server.printed('Building');
  await page.goto(`${course.url}guide/#updating-the-course`);
  await expect(page.getByRole('status')).toContainText('will continue by itself');
  await server.printed('Ctrl+C');
  await expect(page.getByText('This sentence is new.')).toBeAttached();
  await hydrate(page);
  await expect(page.locator('#updating-the-course')).toBeInViewport();
});

test('npm run dev shows a saved lesson, syncs files, and asks for a restart after new settings', async ({
  page,
  course,
}) => {
  const docusaurus = 'node_modules/@docusaurus/core/bin/docusaurus.mjs';
  const server = course.run([docusaurus, 'start', '--no-open', '--port', `${course.port}`]);
  await server.printed('compiled');
  // A removed chunk gives the open page two copies of a React context, which crashes it only with unlucky timing.
  const removedChunksByUpdate: string[][] = [];
  await page.route('**/*.hot-update.json', async (route) => {
    const response = await route.fetch();
    if (response.ok()) removedChunksByUpdate.push(((await response.json()) as { r: string[] }).r);
    await route.fulfill({ response });
  });
  await page.goto(`${course.url}core-module/`);
  await expect(page.getByRole('link', { name: /^Begin/ })).toBeVisible();
  await page.unrouteAll({ behavior: 'ignoreErrors' });
  expect(removedChunksByUpdate).not.toHaveLength(0);
  expect(removedChunksByUpdate.flat()).toEqual([]);

  // Unlike the lesson below, this page imports a theme component, which puts it on an import cycle with the routes.
  appendFileSync(`${course.root}/docs/core-module/index.mdx`, '\nThis sentence is new.\n');
  await expect(page.getByText('This sentence is new.')).toBeAttached();

  await page.goto(`${course.url}state-machines/what-is-a-state-machine/`);
  await expect(page.locator('#recap')).toBeAttached();
  const lesson = 'docs/01-state-machines/01-what-is-a-state-machine/index.mdx';
  appendFileSync(`${course.root}/${lesson}`, '\nThis sentence is new.\n');
  await expect(page.getByText('This sentence is new.')).toBeAttached();

  await page.goto(course.url + exercisePath(id));
  await replaceCode(await loadEditor(workspace(page)), '// typed\n');
  await expect.poll(() => fileIn(course)).toBe('// typed\n');

  const settings = `${course.root}/docs/course.json`;
  writeFileSync(settings, JSON.stringify({ ...JSON.parse(readText(settings)), title: 'Another title' }));
  await page.goto('about:blank');
  await server.printed('stop npm run dev and start it again');
});
