import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { freePort } from '../../course-copy.ts';

/** The subset of Playwright's `Page` that the parity tests use. */
export interface ScriptablePage {
  goto(url: string): Promise<unknown>;
  /** Calls a function in the page. It's serialized, so it can't use variables of the test. */
  evaluate<Argument, Result>(
    callback: (argument: Argument) => Promise<Result> | Result,
    argument: Argument,
  ): Promise<Result>;
  title(): Promise<string>;
  close(): Promise<void>;
}

/**
 * Opens a page in WebKitGTK, which has Safari's JavaScript engine. It uses WebDriver, because Playwright can only
 * control its own build of WebKit. On Debian: `apt-get install webkit2gtk-driver xvfb`.
 *
 * @throws Error if the driver isn't installed
 */
export async function openWebKit(): Promise<ScriptablePage> {
  const home = mkdtempSync(join(tmpdir(), 'lockstep-webkit-'));
  const port = await freePort();
  // The browser needs a display, and its sandbox doesn't work in a container.
  const driver = spawn('xvfb-run', ['--auto-servernum', 'WebKitWebDriver', `--port=${port}`], {
    stdio: 'ignore',
    detached: true,
    env: {
      ...process.env,
      HOME: home,
      XDG_DATA_HOME: home,
      XDG_CACHE_HOME: home,
      LIBGL_ALWAYS_SOFTWARE: '1',
      WEBKIT_DISABLE_DMABUF_RENDERER: '1',
      WEBKIT_DISABLE_SANDBOX_THIS_IS_DANGEROUS: '1',
    },
  });
  const failed = once(driver, 'error').then(([error]) => {
    throw new Error('WebKit didn’t start. On Debian: apt-get install webkit2gtk-driver xvfb', {
      cause: error,
    });
  });
  const send = async (path: string, body?: object, method = body ? 'POST' : 'GET'): Promise<unknown> => {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, { method, body: JSON.stringify(body) });
    const { value } = (await response.json()) as { value: { message: string } };
    if (!response.ok) throw new Error(value.message);
    return value;
  };
  await Promise.race([failed, expect(() => send('/status')).toPass({ timeout: 120_000 })]);
  const options = { binary: findMiniBrowser(), args: ['--automation'] };
  const capabilities = { alwaysMatch: { 'webkitgtk:browserOptions': options } };
  const { sessionId } = (await send('/session', { capabilities })) as { sessionId: string };
  const session = `/session/${sessionId}`;
  await send(`${session}/timeouts`, { script: 600_000 });
  return {
    goto: (url) => send(`${session}/url`, { url }),
    async evaluate<Argument, Result>(
      callback: (argument: Argument) => Promise<Result> | Result,
      argument: Argument,
    ) {
      // WebDriver would turn an undefined property into null, so the result is transferred as JSON.
      const script = `const done = arguments[1];
        Promise.resolve((${String(callback)})(arguments[0])).then(
          (value) => done(JSON.stringify({ value })),
          (error) => done(JSON.stringify({ error: String(error) })),
        );`;
      const json = await send(`${session}/execute/async`, { script, args: [argument] });
      const result = JSON.parse(json as string) as {
        readonly value: Result;
        readonly error?: string;
      };
      if (result.error !== undefined) throw new Error(result.error);
      return result.value;
    },
    title: () => send(`${session}/title`) as Promise<string>,
    async close() {
      await send(session, undefined, 'DELETE');
      process.kill(-driver.pid!);
      rmSync(home, { recursive: true, force: true });
    },
  };
}

function findMiniBrowser(): string {
  for (const folder of readdirSync('/usr/lib').filter((name) => name.endsWith('-linux-gnu')))
    for (const version of readdirSync(`/usr/lib/${folder}`).filter((name) => /^webkit2?gtk-/.test(name)))
      return `/usr/lib/${folder}/${version}/MiniBrowser`;
  throw new Error('There is no MiniBrowser in /usr/lib. On Debian: apt-get install webkit2gtk-driver');
}
