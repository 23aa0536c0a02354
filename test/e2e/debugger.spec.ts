import { setTimeout } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import { readExamples } from '../../src/features/cli/lesson-examples.ts';
import { loadEditor, replaceCode } from './support/actions.ts';
import { expect, test } from './support/fixtures.ts';
import { consoleOutput, liveExample } from './support/locators.ts';
import { lessonPath } from './support/paths.ts';

interface ProtocolEvent {
  readonly method?: string;
  readonly params?: { sessionId?: string; message?: string; targetInfo?: { type: string } };
}

/**
 * Attaches a debugger to every worker that the page starts, like the developer tools. Playwright has no CDP sessions
 * for workers, so messages are tunneled through the page's session and the sandbox frame's.
 *
 * @param onPause the worker resumes when its promise resolves
 */
async function debugWorkers(page: Page, onPause: () => Promise<void>): Promise<void> {
  const session = await page.context().newCDPSession(page);
  const autoAttach = { autoAttach: true, waitForDebuggerOnStart: true, flatten: false };
  let lastId = 0;
  /** @param path the IDs of the nested sessions that lead to the target */
  const send = (path: readonly string[], method: string, params = {}): void => {
    const target = { sessionId: path.at(-1)!, message: JSON.stringify({ id: ++lastId, method, params }) };
    if (path.length > 1) return send(path.slice(0, -1), 'Target.sendMessageToTarget', target);
    // The runner can terminate a worker at any time.
    session.send('Target.sendMessageToTarget', target).catch(() => {});
  };
  const receive = (path: readonly string[], { method, params }: ProtocolEvent): void => {
    if (method === 'Debugger.paused') void onPause().then(() => send(path, 'Debugger.resume'));
    if (!params?.sessionId) return;
    const child = [...path, params.sessionId];
    if (method === 'Target.receivedMessageFromTarget')
      receive(child, JSON.parse(params.message!) as ProtocolEvent);
    if (method !== 'Target.attachedToTarget') return;
    if (params.targetInfo!.type === 'worker') {
      send(child, 'Runtime.enable');
      send(child, 'Debugger.enable');
    } else send(child, 'Target.setAutoAttach', autoAttach);
    send(child, 'Runtime.runIfWaitingForDebugger');
  };
  for (const method of ['Target.attachedToTarget', 'Target.receivedMessageFromTarget'] as const)
    session.on(method as 'Target.attachedToTarget', (params) => receive([], { method, params }));
  await session.send('Target.setAutoAttach', autoAttach);
}

test('a 4 s pause at a debugger statement isn’t reported as an endless loop', async ({ page }) => {
  let pauses = 0;
  await debugWorkers(page, async () => {
    await setTimeout(4_000);
    pauses++;
  });
  const { lesson, title } = readExamples().find(({ task }) => !task)!;
  await page.goto(lessonPath(lesson));
  const example = liveExample(page, title);
  const code = 'for (let i = 0; i < 99; i++) { if (i === 5) { debugger; } }\nconsole.log("resumed", 1);';
  await replaceCode(await loadEditor(example), code);
  await expect(consoleOutput(example)).toContainText('resumed 1');
  await expect(example.getByRole('status')).toContainText('Finished in');
  expect(pauses).toBeGreaterThan(0);
});
