/** `npm start` with a stand-in for the build. test/e2e/start.spec.ts serves a real one. */
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { dirname } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { copyCourse, freePort, script, type CourseCopy } from '../course-copy.ts';

/** Builds one page from static/version.txt. While the file `hold` exists, it stops halfway. */
const standIn = `
import fs from 'node:fs';
if (process.argv[1].endsWith('docusaurus.mjs')) {
  const [site, version] = [process.argv.at(-1), fs.readFileSync('static/version.txt', 'utf8')];
  fs.mkdirSync(site, { recursive: true });
  fs.writeFileSync(site + '/index.html', '<title>' + version + '</title>');
  fs.writeFileSync(site + '/sw.js', 'the real worker');
  fs.writeFileSync('building-' + process.pid, '');
  while (fs.existsSync('hold')) await new Promise((resolve) => setTimeout(resolve, 20));
  if (version === 'broken') fs.writeSync(2, 'Broken link in lesson 1\\n');
  // Like Docusaurus after SIGINT, this exits with 0 without the message.
  else if (version !== 'interrupted') fs.writeSync(1, '[SUCCESS] Generated static files\\n');
  process.exit(version === 'broken' ? 1 : 0);
}`;

let course: CourseCopy;
const pathOf = (path: string) => `${course.root}/${path}`;
function write(path: string, text = ''): void {
  mkdirSync(dirname(pathOf(path)), { recursive: true });
  writeFileSync(pathOf(path), text);
}
const setVersion = (version: string) => write('static/version.txt', version);
const buildsStarted = () => readdirSync(course.root).filter((name) => name.startsWith('building-'));
const waitForBuilds = (count: number) =>
  vi.waitUntil(() => buildsStarted().length === count, { timeout: 600_000 });

beforeAll(async () => {
  course = await copyCourse();
  write('stand-in.mjs', standIn);
});
afterAll(() => course.remove());
beforeEach(() => {
  for (const path of ['.lockstep/start', 'hold', ...buildsStarted()])
    rmSync(pathOf(path), { recursive: true, force: true });
  setVersion('first');
});

function run(args: readonly string[], env: NodeJS.ProcessEnv = {}) {
  const command = course.run(script('start', '--no-open', ...args), {
    NODE_OPTIONS: `--import=${pathToFileURL(pathOf('stand-in.mjs'))}`,
    LOCKSTEP_BASE_URL: '/',
    ...env,
  });
  onTestFinished(async () => void (await command.stop()));
  return command;
}

async function start() {
  const port = await freePort();
  const command = run(['--port', `${port}`]);
  const get = (path = '') => fetch(`http://127.0.0.1:${port}/${path}`);
  return {
    ...command,
    get,
    async version() {
      await command.printed('npm run dev');
      return /<title>(.*)</.exec(await (await get()).text())?.[1];
    },
  };
}

/** Starts the course, reads its page, and stops it. */
async function visit() {
  const server = await start();
  return { version: await server.version(), output: (await server.stop()).output };
}

it('builds only when the course has changed, and deletes the old build', async () => {
  expect((await visit()).output).toMatch(
    /only when the course changes.*http:\/\/localhost:\d+\/ .*npm run dev/,
  );

  write('exercises/state-machines/bank-account.ts', 'garbage');
  for (const path of ['docs/.DS_Store', 'docs/index.mdx~', 'src/labs/node_modules/a.js']) write(path);
  write('docs/04-aeron-cluster/07-your-first-java-service/_project/target/A.class');
  utimesSync(pathOf('static/version.txt'), 1, 1);
  expect((await visit()).output).not.toContain('Building');

  setVersion('second');
  expect((await visit()).version).toBe('second');
  expect(buildsStarted()).toHaveLength(2);
  expect(readdirSync(pathOf('.lockstep/start')).filter((name) => !name.includes('.'))).toHaveLength(1);
});

it('tells an early browser to wait, and serves pages with the token and without a service worker', async () => {
  write('hold');
  const server = await start();
  await server.printed('Step ');
  const early = await server.get('progress/');
  const [, token] = /(<meta name="lockstep-disk".*?>).*Building the course/s.exec(await early.text())!;
  expect(early.status).toBe(503);
  rmSync(pathOf('hold'));
  await server.version();
  const page = await server.get();
  expect(await page.text()).toContain(token);
  expect(page.headers.get('cross-origin-resource-policy')).toBe('same-origin');
  expect(await (await server.get('sw.js')).text()).toContain('unregister');
});

it('says which folder to make writable', async () => {
  // Permissions don't stop root, but a file in the folder's place does.
  rmSync(pathOf('.lockstep'), { recursive: true, force: true });
  write('.lockstep');
  onTestFinished(() => rmSync(pathOf('.lockstep')));
  expect(await (await start()).finished).toEqual({
    code: 2,
    output: expect.stringMatching(/^Make .*\.lockstep a writable folder, and run npm start again\. $/),
  });
});

it('asks for a restart if its build is deleted', async () => {
  const server = await start();
  await server.version();
  rmSync(pathOf('.lockstep'), { recursive: true });
  for (const path of ['', 'progress/'])
    expect(await (await server.get(path)).text()).toContain('Restart npm start');
});

describe('an incomplete build', () => {
  it('isn’t served after npm start was killed', async () => {
    write('hold');
    const server = await start();
    await waitForBuilds(1);
    await server.stop('SIGKILL');
    rmSync(pathOf('hold'));
    expect((await visit()).output).toContain('Building');
    expect(readdirSync(pathOf('.lockstep/start')).filter((name) => name.startsWith('draft'))).toEqual([]);
  });

  it.each(['interrupted', 'broken'])('ends npm start if there is no other: %s', async (version) => {
    setVersion(version);
    expect(await (await start()).finished).toEqual({ code: 2, output: expect.stringContaining('failed') });
  });

  it('shows its error, and leaves the last good build in its place until it’s corrected', async () => {
    await visit();
    setVersion('broken');
    for (let again = 0; again < 2; again++)
      expect(await visit()).toEqual({
        version: 'first',
        output: expect.stringMatching(/Broken link in lesson 1.*as it was last built/),
      });
    setVersion('corrected');
    expect((await visit()).version).toBe('corrected');
  });
});

it('builds again after an edit during the build, even if that’s undone', async () => {
  write('hold');
  const server = await start();
  await waitForBuilds(1);
  setVersion('second');
  rmSync(pathOf('hold'));
  await server.version();
  setVersion('first');
  expect((await visit()).output).toContain('Building');
});

it('keeps the builds of several starts apart', async () => {
  write('hold');
  const servers = [await start(), await start()];
  await waitForBuilds(2);
  rmSync(pathOf('hold'));
  for (const server of servers) expect(await server.version()).toBe('first');
  setVersion('second');
  expect((await visit()).version).toBe('second');
  for (const server of servers) expect(await server.version()).toBe('first');
});

it.for(['127.0.0.1', '::1'])(
  'reports a port that’s in use on %s, before it builds',
  async (host, { skip }) => {
    const port = await freePort();
    const other = createServer((socket) => socket.destroy()).listen(port, host);
    onTestFinished(() => void other.close());
    await once(other, 'listening').catch(() => skip('This machine has no such address.'));
    expect(await run(['--port', `${port}`]).finished).toEqual({
      code: 2,
      output: `Port ${port} is in use. Choose another: npm start -- --port 3001 `,
    });
  },
);

it.each([
  ['--port abc', 'from 1 to 65535, not “abc”'],
  ['-p 99999', 'from 1 to 65535'],
  ['--port', '--port needs a value'],
  ['4123', 'npm start -- --port 3001'],
  ['--host 0.0.0.0', 'The options are: --port, --no-open'],
  ['', 'The environment variable PORT'],
])('rejects a bad argument: %s', async (args, message) => {
  const { finished } = run(args.split(' ').filter(Boolean), { PORT: 'http' });
  expect(await finished).toEqual({ code: 2, output: expect.stringContaining(message) });
  expect(existsSync(pathOf('.lockstep/start')) && readdirSync(pathOf('.lockstep/start')).length).toBeFalsy();
});
