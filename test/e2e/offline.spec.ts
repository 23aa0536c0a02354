/** The service worker, and deployments of a new version. Each test serves its own copy of the build. */
import { appendFileSync, cpSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import type { Page } from '@playwright/test';
import { serveFolder, type ServeOptions } from '../../scripts/serve-folder.ts';
import { readReferenceSolution } from '../../src/catalogue/catalogue.ts';
import settings, { readEnabledCatalogue } from '../../src/catalogue/course-settings.ts';
import { isScenarioExercise } from '../../src/grading/verdict/solution-paths.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { writeServiceWorker } from '../../src/plugins/site/offline.ts';
import {
  flushTimers,
  hydrate,
  loadEditor,
  open,
  openExercise,
  replaceCode,
  solve,
} from './support/actions.ts';
import { test as base, expect, smoke } from './support/fixtures.ts';
import { titleOf } from './support/lessons.ts';
import {
  button,
  consoleOutput,
  exerciseCard,
  liveExample,
  searchBox,
  searchResults,
} from './support/locators.ts';
import { basePath, buildFolder, exercisePath, filesIn, lessonPath } from './support/paths.ts';

const exercises = readEnabledCatalogue(repoRoot).flatMap((chapter) => chapter.exercises);
const firstExercise = exercises[0]!;
const lastExercise = exercises.findLast(({ id }) => !isScenarioExercise(id))!;
const lesson = lessonPath(firstExercise.lesson!);

interface Deployment {
  /** The served folder, which is empty at first. */
  readonly folder: string;
  readonly url: string;
  readonly stop: () => void;
  /** Gets each request first. */
  proxy: NonNullable<ServeOptions['first']>;
}

const test = base.extend<{ site: Deployment }>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright requires a destructuring pattern here.
  site: async ({}, use) => {
    const folder = mkdtempSync(`${tmpdir()}/lockstep-site-`);
    const server = await serveFolder(folder, { base: basePath, first: (...args) => site.proxy(...args) });
    const site: Deployment = {
      folder,
      url: server.origin + basePath,
      stop: () => server.close(),
      proxy: (_request, _response, next) => next(),
    };
    await use(site);
    server.close();
    rmSync(folder, { recursive: true });
  },
  baseURL: ({ site }, use) => use(site.url),
});

/**
 * Deploys only the files that the first lesson needs, because the worker takes ten seconds to cache the whole site.
 * They're recorded by visiting the lesson on the shared server.
 */
async function deployLesson({ folder }: Deployment, visitor: Page) {
  const origin = process.env['LOCKSTEP_SITE']!;
  const needed = new Set(['404.html', 'index.html', 'manifest.webmanifest', `${lesson}index.html`]);
  visitor.on('request', (request) => needed.add(request.url().slice(origin.length)));
  await visitor.goto(origin + lesson);
  // An edit loads more scripts, the last of which try to start the type checker.
  await replaceCode(await loadEditor(liveExample(visitor)), 'console.log("edited", 1);');
  await expect(consoleOutput(liveExample(visitor))).toContainText('edited 1');
  await expect(liveExample(visitor)).toContainText('The types were not checked.');
  await visitor.close();
  for (const file of filesIn(buildFolder))
    if (needed.has(file) || /^img\/|lockstep-offline/.test(file))
      cpSync(`${buildFolder}/${file}`, `${folder}/${file}`);
  await writeServiceWorker(folder);
}

/** Caching the whole site is slow on a busy machine, so only the test's timeout limits this. */
const waitUntilCached = (page: Page) =>
  page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated', undefined, {
    timeout: 0,
  });
const updateNotice = (page: Page) => page.getByRole('complementary', { name: 'A new version of the course' });
/** The page's HTML as the worker or the server sends it. */
const servedHtml = (page: Page) =>
  page.evaluate(() => fetch(location.href).then((response) => response.text()));
const newVersion = '<!-- new version -->';
const editLesson = ({ folder }: Deployment) => appendFileSync(`${folder}/${lesson}index.html`, newVersion);
const workersAndCaches = (page: Page) =>
  page.evaluate(async () => [
    ...(await navigator.serviceWorker.getRegistrations()).map(({ scope }) => scope),
    ...(await caches.keys()),
  ]);

async function reload(page: Page) {
  await page.reload();
  await hydrate(page);
}

async function acceptUpdate(page: Page) {
  await Promise.all([page.waitForEvent('load'), button(updateNotice(page), 'Reload').click()]);
}

const signInNotice = (page: Page) => page.getByRole('complementary', { name: 'Sign in again' });

/**
 * Puts the site behind a login. Its callback is the home page with a query, which the worker has in its cache.
 *
 * @param status 302 redirects to the login page on `host`. Any other status comes with that page.
 */
function requireLogin(site: Deployment, status = 302, host = 'localhost') {
  site.proxy = (request, response, next) => {
    const { pathname, searchParams } = new URL(request.url!, site.url);
    const to = searchParams.get('to') ?? request.url!;
    const query = new URLSearchParams({ to });
    if (request.headers.cookie === 'session=new') return next();
    if (searchParams.has('code'))
      return response.writeHead(302, { 'set-cookie': 'session=new; Path=/', location: to }).end();
    response
      .writeHead(pathname === '/login' ? 200 : status, {
        'content-type': 'text/html',
        location: `http://${host}:${request.socket.localPort}/login?${query}`,
      })
      .end(`<a href="${site.url}?code=1&${query}">Log in</a>`);
  };
}

test(
  'after one visit, the site can be installed and the whole course works offline',
  smoke,
  async ({ page, context, site }) => {
    cpSync(buildFolder, site.folder, { recursive: true, dereference: true });
    await openExercise(page, firstExercise.id);
    await waitUntilCached(page);

    const session = await context.newCDPSession(page);
    expect(await session.send('Page.getAppManifest')).toMatchObject({
      errors: [],
      manifest: { name: settings.title, startUrl: site.url, scope: site.url },
    });
    const { installabilityErrors } = await session.send('Page.getInstallabilityErrors');
    // Every Playwright context is an incognito window.
    expect(installabilityErrors.filter(({ errorId }) => errorId !== 'in-incognito')).toEqual([]);

    site.stop();
    await solve(page, readReferenceSolution(firstExercise.id, repoRoot));
    await page.goto(lessonPath(lastExercise.lesson!));
    // In `.ci/adapted`, this lesson has diagrams that the browser renders.
    await expect(page.locator('[data-mermaid]:not(:has(svg))')).toHaveCount(0);
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(titleOf(lastExercise.lesson!));
    await searchBox(page).fill(firstExercise.title);
    await expect(searchResults(page).first()).toBeVisible();
    await page.goto(exercisePath(lastExercise.id));
    await solve(page, readReferenceSolution(lastExercise.id, repoRoot));
    await page.goto(lesson.replace(/\/$/, ''));
    await expect(exerciseCard(page, firstExercise.title)).toBeVisible();
    await page.goto('never-written/');
    await expect(page.getByRole('main')).toContainText('Page not found');
  },
);

test.describe('with a cached lesson', () => {
  test.beforeEach(async ({ page, site, newSession }) => {
    await deployLesson(site, await newSession());
    await open(page, lesson);
    await waitUntilCached(page);
    await expect(updateNotice(page)).toHaveCount(0);
    editLesson(site);
  });

  test('a new version is announced on each visit, and loads on request without losing edits', async ({
    page,
    site,
  }) => {
    await writeServiceWorker(site.folder);
    await reload(page);
    await button(updateNotice(page), 'Later').click();
    await expect(updateNotice(page)).toHaveCount(0);
    await page.clock.install();
    await reload(page);
    await expect(updateNotice(page).getByRole('status')).toHaveText(
      'A new version of the course is available.',
    );
    await page.evaluate('window.isSameVisit = true');
    await replaceCode(await loadEditor(liveExample(page)), '// mine\n');
    await flushTimers(page);
    expect(await page.evaluate('window.isSameVisit'), 'the page must not reload by itself').toBe(true);
    expect(await servedHtml(page)).not.toContain(newVersion);

    await acceptUpdate(page);
    expect(await servedHtml(page)).toContain(newVersion);
    await expect(await loadEditor(liveExample(page))).toHaveText('// mine');
    await expect(updateNotice(page)).toHaveCount(0);
  });

  for (const [status, host] of [[302, 'localhost'], [302, '127.0.0.1'], [401], [403]] as const)
    test(`an expired login (${status}${host ? ` to ${host}` : ''}) leads to the login and the new version, without losing edits`, async ({
      page,
      site,
    }) => {
      await writeServiceWorker(site.folder);
      requireLogin(site, status, host);
      await reload(page);
      await replaceCode(await loadEditor(liveExample(page)), '// mine\n');
      await button(signInNotice(page), 'Sign in').click();
      await page.getByRole('link', { name: 'Log in' }).click();
      await page.waitForURL(site.url + lesson);
      await acceptUpdate(page);
      expect(await servedHtml(page)).toContain(newVersion);
      await expect(await loadEditor(liveExample(page))).toHaveText('// mine');
    });

  test('an abandoned login leaves the course usable offline, where it doesn’t ask to sign in', async ({
    page,
    site,
  }) => {
    requireLogin(site);
    // The type checker fails to load, which reveals the expired login without a reload.
    await replaceCode(await loadEditor(liveExample(page)), '// mine\n');
    await button(signInNotice(page), 'Sign in').click();
    await expect(page.getByRole('link', { name: 'Log in' })).toBeVisible();
    site.stop();
    await Promise.all([
      page.waitForEvent('requestfailed', (request) => request.url().endsWith('/sw.js')),
      open(page, `${lesson}?from=mail`),
    ]);
    await expect(await loadEditor(liveExample(page))).toHaveText('// mine');
    await expect(signInNotice(page)).toHaveCount(0);
  });

  test('a login that expires during an update isn’t cached as a lesson', async ({ page, site }) => {
    requireLogin(site, 302, '127.0.0.1');
    const login = site.proxy;
    site.proxy = (request, response, next) =>
      request.url!.endsWith('/sw.js') ? next() : login(request, response, next);
    await writeServiceWorker(site.folder);
    const state = await page.evaluate(async () => {
      const registration = await navigator.serviceWorker.ready;
      await registration.update();
      const worker = registration.installing!;
      return new Promise((resolve) => worker.addEventListener('statechange', () => resolve(worker.state)));
    });
    expect(state).toBe('redundant');
  });

  test('a 403 for only the service worker counts as its removal, not as an expired login', async ({
    page,
    site,
  }) => {
    site.proxy = (request, response, next) =>
      request.url!.endsWith('/sw.js') ? response.writeHead(403).end() : next();
    await reload(page);
    await expect.poll(() => workersAndCaches(page)).toEqual([]);
  });

  test('the caches are deleted if the host no longer has a service worker', async ({ page, site }) => {
    rmSync(`${site.folder}/sw.js`);
    await reload(page);
    await expect.poll(() => workersAndCaches(page)).toEqual([]);
    await page.reload();
    expect(await servedHtml(page)).toContain(newVersion);
  });

  test('the worker removes itself if npm start runs at the same address', async ({ page, site }) => {
    cpSync(`${repoRoot}/static/sw.js`, `${site.folder}/sw.js`);
    await reload(page);
    await acceptUpdate(page);
    await expect.poll(() => workersAndCaches(page)).toEqual([]);
    await page.reload();
    expect(await servedHtml(page)).toContain(newVersion);
  });
});

test(
  'without a service worker, a deployment reloads an untouched lesson, and asks after an edit',
  smoke,
  async ({ site, newSession }) => {
    /** Gives all scripts new URLs, and removes the old ones. */
    const redeploy = (from: string, to: string) => {
      renameSync(`${site.folder}/assets/${from}`, `${site.folder}/assets/${to}`);
      for (const file of filesIn(site.folder).filter((file) => /\.(html|js)$/.test(file))) {
        const path = `${site.folder}/${file}`;
        writeFileSync(path, readText(path).replaceAll(`assets/${from}/`, `assets/${to}/`));
      }
    };
    await deployLesson(site, await newSession());
    const page = await newSession({ serviceWorkers: 'block' });
    // Like a browser with an empty cache: routing disables the HTTP cache, so prefetched scripts aren't reused.
    await page.route('**/assets/**', (route) => route.continue());
    await page.goto(lesson);
    redeploy('js', 'second');
    await Promise.all([page.waitForEvent('load'), page.keyboard.press('Shift')]);
    const example = liveExample(page);
    await replaceCode(await loadEditor(example), '// mine\n');
    await expect(page.locator('script[src*="/assets/second/"]').first()).toBeAttached();

    redeploy('second', 'third');
    await button(example, 'History').click();
    await expect(updateNotice(page)).toBeVisible();
    await expect(await loadEditor(example)).toHaveText('// mine');
    await acceptUpdate(page);
    await expect(page.locator('script[src*="/assets/third/"]').first()).toBeAttached();
    await expect(await loadEditor(example)).toHaveText('// mine');
  },
);
