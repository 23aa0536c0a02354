import { spawn, type ChildProcess } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import type { BrowserContext, Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { traceOf } from '../../src/labs/to-trace.ts';
import type { LabReport } from '../../src/labs/report.ts';
import { filesUnder, readCatalogue } from '../../src/grading/cli/catalogue.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import { overflow, seriousViolations } from './axe.ts';
import { often, ownBrowser } from './browser.ts';
import { editorOf, phone, site, type, workbench } from './learner.ts';
import { exercisePath } from './paths.ts';
import { readText } from '../../src/lib/node/read-text.ts';

const { id } = readCatalogue(root).flatMap((chapter) => chapter.exercises)[0]!;
const stub = readText(`${root}/exercises/${id}.ts`);

const browser = await ownBrowser();

/** The page's requests for the files on disk. */
function askedOf(page: Page): string[] {
  const asked: string[] = [];
  page.on('request', (request) => {
    if (request.url().includes('__lockstep'))
      asked.push(`${request.method()} ${new URL(request.url()).pathname}`);
  });
  return asked;
}

/** Long enough for the dev server to compile the whole course on a machine that runs other tests, too. */
const patience = 300_000;

describe('under npm start, the editor of an exercise is the file', () => {
  let folder: string;
  let labs: string;
  let file: string;
  let server: ChildProcess;
  let origin: string;
  let context: BrowserContext;
  let page: Page;
  let region: Locator;

  beforeAll(async () => {
    folder = `${mkdtempSync(`${tmpdir()}/lockstep-`)}/exercises`;
    labs = `${folder}/../labs`;
    cpSync(`${root}/exercises`, folder, { recursive: true });
    file = `${folder}/${id}.ts`;
    const port = await freePort();
    origin = `http://localhost:${port}/lockstep/`;
    server = spawn(
      process.execPath,
      [`${root}/node_modules/@docusaurus/core/bin/docusaurus.mjs`, 'start', '--no-open', '--port', `${port}`],
      {
        cwd: root,
        env: {
          ...process.env,
          LOCKSTEP_EXERCISES: folder,
          LOCKSTEP_LABS: labs,
          LOCKSTEP_BASE_URL: '/lockstep/',
          NODE_ENV: 'development',
        },
        stdio: ['ignore', 'inherit', 'inherit'],
      },
    );
    await vi.waitFor(async () => expect((await fetch(origin)).status).toBe(200), {
      timeout: patience,
      interval: 250,
    });
  }, patience);

  afterAll(() => {
    server?.kill();
    rmSync(`${folder}/..`, { recursive: true, force: true });
  });

  beforeEach(async () => {
    rmSync(`${folder}/..`, { recursive: true });
    cpSync(`${root}/exercises`, folder, { recursive: true });
    writeFileSync(file, stub);
    context = await browser.newContext({ viewport: { width: 1440, height: 1000 }, reducedMotion: 'reduce' });
    page = await open(context);
    region = workbench(page);
    await expect.poll(said).toContain(`exercises/${id}.ts`);
  });

  async function open(context: BrowserContext): Promise<Page> {
    const page = await context.newPage();
    await page.goto(origin + exercisePath(id));
    await editorOf(workbench(page));
    return page;
  }

  const said = () => region.innerText();
  const onDisk = () => readText(file);
  const inPage = (of: Page = page) => workbench(of).locator('.cm-content').innerText();
  const history = () =>
    page.evaluate(() =>
      Object.keys(localStorage)
        .filter((key) => key.includes('exercise:'))
        .map((key) => localStorage.getItem(key))
        .join(),
    );

  /** As if the reader had gone to another tab, or come back. */
  const turn = (page: Page, state: DocumentVisibilityState) =>
    page.evaluate((value) => {
      Object.defineProperty(document, 'visibilityState', { value, configurable: true });
      document.dispatchEvent(new Event('visibilitychange'));
    }, state);

  /** Saves as many editors do: a new file replaces the old one. */
  function saveElsewhere(code: string) {
    writeFileSync(`${file}~`, code);
    renameSync(`${file}~`, file);
  }

  it('typing in the page saves to disk', often, async () => {
    await type(await editorOf(region), '// typed in the page\n');
    await expect.poll(onDisk).toBe('// typed in the page\n');
    await expect.poll(said).toContain(`Saved to exercises/${id}.ts`);
  });

  it('saving in another editor updates the page', async () => {
    saveElsewhere('// saved elsewhere\n');
    await expect.poll(inPage).toContain('// saved elsewhere');
    await expect.poll(said).toContain('changed on disk');
    writeFileSync(file, '// and again, in place\n');
    await expect.poll(inPage).toContain('// and again, in place');
  });

  it('if both changed, the file’s text is shown, and undo restores the other', async () => {
    // Another editor saves while the page's text is on its way to the disk.
    let first = true;
    await page.route('**/__lockstep/exercises/**', (route) => {
      if (first && route.request().postData()?.includes('// from the page')) {
        first = false;
        saveElsewhere('// from the editor\n');
      }
      return route.continue();
    });
    await type(await editorOf(region), '// from the page\n');
    await expect.poll(inPage).toContain('// from the editor');
    await expect.poll(said).toContain('changed on disk');
    expect(await seriousViolations(page)).toEqual([]);
    await (await editorOf(region)).press('ControlOrMeta+z');
    await expect.poll(inPage).toContain('// from the page');
    await expect.poll(onDisk).toBe('// from the page\n');
    expect(await history()).toContain('// from the editor');
  });

  it('what is typed while the dev server is down is saved later', async () => {
    const server = '**/__lockstep/exercises/**';
    await page.route(server, (route) => route.abort());
    await type(await editorOf(region), '// typed alone\n');
    await expect.poll(said).toContain('Your code is still saved in this browser');
    // The last request of a page that closes passes Playwright's barrier.
    await page.evaluate(() => (window.fetch = () => Promise.reject(new TypeError('down'))));
    await page.reload();
    await expect.poll(inPage).toContain('// typed alone');
    expect(onDisk()).toBe(stub);
    await page.unroute(server);
    await page.reload();
    await expect.poll(onDisk).toBe('// typed alone\n');

    await page.route(server, (route) => route.abort());
    await type(await editorOf(region), '// typed alone again\n');
    await expect.poll(said).toContain('Your code is still saved in this browser');
    saveElsewhere('// from the editor\n');
    await page.unroute(server);
    await page.reload();
    await expect.poll(inPage).toContain('// from the editor');
    expect(await history()).toContain('// typed alone again');
  });

  it('two windows of a browser show the same text, and when one closes, the other goes on', async () => {
    const second = await open(context);
    await type(await editorOf(region), '// in the first window\n');
    await expect.poll(onDisk).toBe('// in the first window\n');
    await expect.poll(() => inPage(second)).toContain('// in the first window');
    await type(await editorOf(workbench(second)), '// in the second window\n');
    await expect.poll(onDisk).toBe('// in the second window\n');
    await expect.poll(inPage).toContain('// in the second window');
    await page.close();
    saveElsewhere('// after the first window\n');
    await expect.poll(() => inPage(second)).toContain('// after the first window');
    await turn(second, 'hidden');
    await expect.poll(() => second.evaluate(async () => (await navigator.locks.query()).held)).toEqual([]);
    saveElsewhere('// while nobody looked\n');
    await turn(second, 'visible');
    await expect.poll(() => inPage(second)).toContain('// while nobody looked');
  });

  it('the last keys before the page closes are in the file, and so are those before another page', async () => {
    for (const [nth, leave] of [
      () => page.close({ runBeforeUnload: true }),
      () => page.goto(site),
    ].entries()) {
      if (nth > 0) page = await open(context);
      const editor = await editorOf(workbench(page));
      await type(editor, '// first');
      // A request with the first words is on its way.
      await page.waitForRequest((request) => request.method() === 'PUT');
      await page.keyboard.insertText(`, last ${nth}`);
      await leave();
      await expect.poll(onDisk).toBe(`// first, last ${nth}`);
    }
  });

  it('http://127.0.0.1 leads to http://localhost with the hash, and with the work that is stored there', async () => {
    const other = new URL(origin).origin.replace('localhost', '127.0.0.1');
    const files = { [`/${id.split('/')[1]}.ts`]: '// at the number' };
    const stored = { what: 'solved', files, at: 1e12 };
    const items = { [`lockstep:v2:exercise:${id}@${stored.at.toString(36)}-old`]: JSON.stringify(stored) };
    const localStorage = Object.entries(items).map(([name, value]) => ({ name, value }));
    const reader = await browser.newContext({
      storageState: { cookies: [], origins: [{ origin: other, localStorage }] },
    });
    const visit = await reader.newPage();
    await visit.goto(`${other}/lockstep/progress/?x#keep`, { waitUntil: 'commit' });
    await visit.waitForURL(`${origin}progress/?x#keep`);
    expect(await visit.evaluate(() => JSON.stringify({ ...window.localStorage }))).toContain(
      '// at the number',
    );
  });

  it('under another name, the page says that it saves to no file, and what to do', async () => {
    // A proxy tells the server under which name the page was opened.
    const far = await browser.newContext({ extraHTTPHeaders: { 'x-forwarded-host': 'workspace.example' } });
    const page = await open(far);
    const line = () => workbench(page).innerText();
    await expect.poll(line).toContain(`Not saved to exercises/${id}.ts yet.`);
    expect(await line()).toMatch(
      /open http:\/\/localhost:\d+\..*Your code is still saved in this browser\./s,
    );
    expect(await overflow(page)).toBeLessThanOrEqual(0);
  });

  it('the lesson on engines compares the runs of the labs, and a link opens one as a picture', async () => {
    mkdirSync(labs);
    writeFileSync(`${labs}/raft.json`, JSON.stringify(labReport()));
    await page.setViewportSize(phone.viewport);
    await page.goto(`${origin}in-production/which-engine-to-take/#lab-raft`);
    const table = page.getByRole('table', { name: 'Your latest run of the lab on each engine' });
    await expect.poll(() => table.innerText()).toContain('2,345');
    await page
      .getByRole('region', { name: 'Run: The run on Raft' })
      .getByRole('slider', { name: 'Time' })
      .waitFor();
    expect(await overflow(page)).toBeLessThanOrEqual(0);
    expect(await seriousViolations(page, 'main')).toEqual([]);
  });

  it('nobody else has access: neither another site, nor its script in the page of the dev server', async () => {
    const path = `${origin}__lockstep/exercises/${id}`;
    const statusFrom = (page: Page) =>
      page.evaluate(
        (path) =>
          fetch(path, { headers: { 'x-lockstep-token': 'guessed' } }).then(
            ({ status }) => status,
            () => 'not sent',
          ),
        path,
      );
    expect(await statusFrom(page)).toBe(401);
    const other = await context.newPage();
    await other.goto(site);
    expect(await statusFrom(other)).toBe('not sent');
    const html = await other.evaluate(
      (origin) =>
        fetch(origin).then(
          (answer) => answer.text(),
          () => 'unreadable',
        ),
      origin,
    );
    expect(html).toBe('unreadable');
  });
});

describe('the built site', () => {
  it('has no endpoint, no token, and no code that would use them', async () => {
    for (const method of ['GET', 'PUT']) {
      const { status } = await fetch(`${site}__lockstep/exercises/${id}`, { method });
      expect(status).toBe(404);
    }
    const telling = ['.html', '.js'].flatMap((ending) =>
      filesUnder(`${root}/build`, ending).filter(
        (path) =>
          path.includes('lockstep-disk') ||
          /__lockstep\/|x-lockstep-token|meta name="?lockstep-disk/.test(readText(`${root}/build/${path}`)),
      ),
    );
    expect(telling).toEqual([]);
  });

  it('makes no requests for files while the learner writes', async () => {
    const page = await browser.newPage();
    const asked = askedOf(page);
    const problems: string[] = [];
    page.on('console', (message) => {
      // The site under test has no service worker, which the browser reports as an error.
      if (message.type() === 'error' && !message.text().includes('when fetching the script'))
        problems.push(message.text());
    });
    await page.goto(site + exercisePath(id));
    await type(await editorOf(workbench(page)), '// mine\n');
    await expect.poll(() => page.evaluate(() => JSON.stringify({ ...localStorage }))).toContain('// mine');
    await page.waitForTimeout(1_000);
    expect([asked, problems]).toEqual([[], []]);
  });
});

/** A run of the lab with a single command. */
function labReport(): LabReport {
  const step = { id: 0, position: 1, at: 20, outcome: 'done', state: 'open' };
  const histories = [1, 2, 3].map(() => ({ steps: [step], repeated: 0 }));
  return {
    version: 1,
    engine: 'raft',
    date: '2026-12-20T12:00:00.000Z',
    machine: 'own',
    kill: 'leader',
    times: 1,
    commands: 1,
    acknowledged: 1,
    lost: 0,
    doubled: 0,
    repeated: 0,
    equal: true,
    silence: 400,
    perSecond: 2_345,
    trace: traceOf({
      acknowledged: [{ id: 0, command: 'add x 1', sent: 10, at: 30 }],
      serverEvents: [{ kind: 'lead', server: 1, at: 0 }],
      histories,
    }),
  };
}

function freePort(): Promise<number> {
  return new Promise((resolve) => {
    const server = createServer().listen(0, '127.0.0.1', () => {
      const { port } = server.address() as AddressInfo;
      server.close(() => resolve(port));
    });
  });
}
