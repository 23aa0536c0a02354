import type { Locator, Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { readStub } from '../../src/grading/cli/catalogue.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import { createVersionedStore } from '../../src/features/progress/versioned-store.ts';
import { createProgress } from '../../src/features/progress/progress.ts';
import { memoryStorage } from '../../src/features/progress/storage.ts';
import { packLink } from '../../src/features/cluster-lab/link.ts';
import { expectTidyTabs } from './axe.ts';
import { newReader, often, ownBrowser } from './browser.ts';
import { site, stopTime } from './learner.ts';

/** The cluster lab, used with a pointer, a keyboard, a phone and a link. */
const address = `${site}lab/`;

const browser = await ownBrowser();

interface Visit {
  readonly url?: string;
  readonly width?: number;
  /** What the browser has stored before. */
  readonly stored?: Readonly<Record<string, string>>;
}

async function visit({ url = address, width = 1440, stored = {} }: Visit = {}) {
  const context = await newReader(browser, {
    viewport: { width, height: 900 },
    reducedMotion: 'reduce',
  });
  const page = await context.newPage();
  await page.addInitScript((items) => {
    for (const [key, text] of Object.entries(items)) localStorage.setItem(key, text);
  }, stored);
  const problems: string[] = [];
  page.on('pageerror', ({ message }) => /sandboxed and lacks/.test(message) || problems.push(message));
  await page.goto(url, { waitUntil: 'load' });
  const lab = page.getByRole('region', { name: 'Cluster lab' });
  await lab.waitFor();
  return { page, lab, problems };
}

const preset = (page: Page, title: string) =>
  page.getByRole('navigation', { name: 'Scenarios' }).getByRole('button', { name: title }).click();
const timeOf = (lab: Locator) => lab.getByRole('slider', { name: 'Time' });
/** Leaves the field again, so that the keys of the lab work. */
async function seek(lab: Locator, time: number) {
  await lab.getByRole('spinbutton', { name: 'Time in milliseconds' }).fill(String(time));
  await lab.focus();
}
/** The time, and the sentence about the latest step. */
const said = async (lab: Locator) => (await timeOf(lab).getAttribute('aria-valuetext')) ?? '';
const promise = (lab: Locator, name: string) =>
  lab.getByRole('list', { name: 'Invariants' }).getByText(name).innerText();
const more = (lab: Locator) => lab.getByRole('button', { name: 'More', exact: true }).click();
const future = (lab: Locator) =>
  lab.getByRole('group', { name: 'Compared runs' }).locator('[aria-pressed="true"]');

describe('the seed', () => {
  it('can be cleared and typed again; until it is valid, the run keeps the last one', async () => {
    const { lab, problems } = await visit();
    await more(lab);
    const seed = lab.getByRole('spinbutton', { name: 'Seed' });
    await seed.fill('');
    await expect
      .poll(() => lab.getByRole('alert').innerText())
      .toMatch(/^The seed must be a whole number, 0 or more/);
    await seed.pressSequentially('12');
    expect(await seed.inputValue()).toBe('12');
    expect(await lab.getByRole('alert').count()).toBe(0);
    expect(problems).toEqual([]);
  });
});

describe('the presets', () => {
  it('say what to watch, and open at the right moment, each with its own run', async () => {
    const { page, lab, problems } = await visit();
    await expect.poll(() => timeOf(lab).getAttribute('aria-valuenow')).toBe('555');
    await seek(lab, 565);
    await expect.poll(() => said(lab)).toContain('n1 crashes');
    for (const [title, opening, time, sentence] of [
      ['A split vote', '105', 105, 'votes for n2'],
      ['An isolated leader serves a stale read', '643', 735, 'c1'],
      ['A follower that needs a snapshot', '800', 833, 'snapshot'],
      ['Adding a server and removing the leader', '600', 422, 'n4'],
    ] as const) {
      await preset(page, title);
      await expect.poll(() => timeOf(lab).getAttribute('aria-valuenow')).toBe(opening);
      await seek(lab, time);
      await expect.poll(() => said(lab), { message: title }).toContain(sentence);
    }
    expect(problems).toEqual([]);
  });

  it(
    'let a reader break Figure 8 by hand, go to the moment when it broke, and repair it',
    often,
    async () => {
      const { page, lab } = await visit();
      await preset(page, 'Figure 8');
      await expect.poll(() => promise(lab, 'Leader Completeness')).toContain('holds');
      await more(lab);
      const rule = lab.getByRole('switch', { name: /^Commit rule/ });
      await rule.uncheck();
      await expect.poll(() => promise(lab, 'Leader Completeness')).toContain('violated');
      await lab.getByRole('button', { name: 'Go to the violation' }).first().click();
      await expect.poll(() => said(lab)).toMatch(/256 ms.*n5 .*leader of term 4/);
      await rule.check();
      await expect.poll(() => promise(lab, 'Leader Completeness')).toContain('holds');
      expect(await lab.getByRole('button', { name: 'Go to the violation' }).count()).toBe(0);
    },
  );
});

describe('the cluster diagram', () => {
  it.each([1440, 390])(
    'follows the playhead and offers faults from the start, at %s pixels',
    async (width) => {
      const { lab, problems } = await visit({ width });
      const diagram = lab.getByRole('region', { name: 'Cluster diagram' });
      const picture = diagram.locator('[data-layout]:visible');
      const statusOf = (node: string) =>
        picture.locator('[data-kind="service"]', { hasText: node }).textContent();
      await expect.poll(() => statusOf('n1')).toContain('Leader, term 1');
      await seek(lab, 565);
      await expect.poll(() => statusOf('n1')).toContain('Crashed');
      await seek(lab, 187);
      await expect.poll(() => statusOf('n1')).toContain('Candidate, term 1');
      await expect.poll(() => picture.locator('[data-kind="vote"]').getAttribute('d')).toContain('M');

      const faults = diagram.getByRole('group', { name: 'Faults' });
      const cuts = picture.locator('[data-cuts]');
      expect(await cuts.getAttribute('d')).toBe('');
      await faults.getByRole('combobox').selectOption('n2');
      await faults.getByRole('button', { name: 'Isolate n2' }).click();
      await expect.poll(() => cuts.getAttribute('d')).toContain('M');
      await picture.getByRole('button', { name: 'Crash n3' }).click();
      await expect.poll(() => statusOf('n3')).toContain('Crashed');
      expect(problems).toEqual([]);
    },
  );
});

describe('an action of the reader', () => {
  it('in the past starts a second future, beside the first', async () => {
    const { page, lab, problems } = await visit();
    await seek(lab, 900);
    await seek(lab, 700);
    await lab.getByText('Acting at this earlier time starts a second run.').waitFor();
    await page.keyboard.press('5');
    await lab.getByRole('button', { name: 'Crash', exact: true }).click();
    await expect.poll(() => future(lab).innerText()).toBe('Changed run');
    await expect.poll(() => said(lab)).toContain('n5 crashes');
    await lab.getByText(/^Original run, \d+ ms: .+ Changed run, 700 ms: n5 crashes\./).waitFor();
    await seek(lab, 900);
    // The other future stands behind this one.
    await expect.poll(() => timeOf(lab).locator('svg').textContent()).toContain('Original run: ');
    await lab.getByRole('button', { name: 'Keep only this run' }).click();
    expect(await lab.getByRole('group', { name: 'Compared runs' }).count()).toBe(0);
    expect(problems).toEqual([]);
  });

  it('is stored in the address, which opens the same moment', async () => {
    const first = await visit();
    await seek(first.lab, 500);
    await seek(first.lab, 300);
    await first.page.keyboard.press('2');
    await first.page.keyboard.press('z');
    await expect.poll(() => future(first.lab).innerText()).toBe('Changed run');
    await first.page.waitForURL(/#lab=1\./);
    await stopTime(first.page);
    await seek(first.lab, 420);
    const [there, before] = [await said(first.lab), first.page.url()];
    await first.page.clock.runFor(1_000);
    await expect.poll(() => first.page.url()).not.toBe(before);
    const url = first.page.url();

    const second = await visit({ url });
    await expect.poll(() => said(second.lab)).toBe(there);
    expect(await future(second.lab).innerText()).toBe('Changed run');
    await seek(second.lab, 310);
    await expect.poll(() => second.lab.getByRole('button', { name: /^n2 paused/ }).count()).toBe(1);
  });

  it('is refused with a sentence if the link is damaged', async () => {
    const { page, lab, problems } = await visit({
      url: `${address}#lab=0.%7B%22scenario%22:%22explode%22%7D`,
    });
    await page.getByText(/^The run in this link was not opened: /).waitFor();
    await expect.poll(() => timeOf(lab).getAttribute('aria-valuenow')).toBe('555');
    expect(problems).toEqual([]);
  });

  it('can be done by keyboard', async () => {
    const { page, lab } = await visit();
    for (const key of ['End', 'Home']) await page.keyboard.press(key);
    await expect.poll(() => said(lab)).toContain('Nothing has happened yet.');
    await page.keyboard.press('ArrowRight');
    await expect.poll(() => said(lab)).toMatch(/n\d/);
    await page.keyboard.press('End');
    await expect.poll(() => said(lab)).toMatch(/^\d{4} ms/);
    // The panels beside the stage appear a moment after it.
    await lab.getByLabel('Run a scenario command').waitFor();
    await page.keyboard.press(':');
    await page.keyboard.type('crahs n3\n');
    await lab
      .getByText('“crahs” is not a command. Write: crash n3')
      .or(lab.getByText('“crahs” is not a command.'))
      .waitFor();
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.type('crash n3\n');
    await expect.poll(() => lab.getByRole('button', { name: /^n3 down/ }).count()).toBe(1);
    await page.keyboard.press('Shift+Tab');
    await page.keyboard.press('3');
    await page.keyboard.press('r');
    await expect.poll(() => lab.getByRole('button', { name: /^n3 follower/ }).count()).toBe(1);
    await page.keyboard.press('ControlOrMeta+z');
    await expect.poll(() => lab.getByRole('button', { name: /^n3 down/ }).count()).toBe(1);
    await page.keyboard.press('w');
    await page.keyboard.type('get x\n');
    await expect.poll(() => said(lab)).toContain('requests “x?”');
  });
});

describe('the learner’s own node', () => {
  /** It votes for every candidate, however often. */
  const generous = `import { isRead, keyValues, raftServer } from '#course/raft';
export const raftNode = raftServer(keyValues, { isRead, preVote: false, rules: { grantVote: () => true } });
`;
  const storedWith = (answer: string) => {
    const storage = memoryStorage();
    createProgress(createVersionedStore(storage)).save(
      'exercise:raft/raft-node',
      { '/raft-node.ts': '' },
      { '/raft-node.ts': answer },
      { what: 'edited' },
    );
    return Object.fromEntries(storage.keys().map((key) => [key, storage.getItem(key)!]));
  };

  it('runs in place of the course’s, and its mistake is found', async () => {
    const { page, lab } = await visit({ stored: storedWith(generous) });
    await preset(page, 'A split vote');
    await more(lab);
    await lab.getByRole('tab', { name: 'My server' }).click();
    await lab.getByRole('button', { name: 'Run with my code' }).click();
    await lab.getByText(/voted twice in term 1/).waitFor();
    await expect.poll(() => promise(lab, 'Election Safety')).toContain('violated');
    await lab.getByRole('button', { name: 'Go to the violation' }).first().click();
    await expect.poll(() => said(lab)).toMatch(/votes for n1|votes for n2/);
  });

  it('gets the course’s answers where earlier ones are missing, and says what to write next', async () => {
    const { lab } = await visit({ stored: storedWith(readStub('raft/raft-node', root)) });
    await more(lab);
    await lab.getByRole('tab', { name: 'My server' }).click();
    await lab.getByRole('button', { name: 'Run with my code' }).click();
    await lab
      .getByText(/To do: step 1, restore the persistent state/)
      .first()
      .waitFor();
  });

  it('doesn’t start from a link if its last run never finished', async () => {
    const { page, lab } = await visit({
      url: address + (await packLink({ scenario: 'system raft\nuntil 1s', own: true })),
      stored: {
        ...storedWith('export const raftNode = 7;'),
        [`lockstep-running:${new URL(address).pathname}`]: '',
      },
    });
    await timeOf(lab).waitFor();
    const failure = page.getByText(/doesn’t export a raftNode/);
    expect(await failure.count()).toBe(0);
    await page.getByRole('button', { name: 'Run my server anyway' }).click();
    await failure.waitFor();
  });

  it('that cannot run says why, and the page still works', async () => {
    const { lab } = await visit({ stored: storedWith('export const raftNode = 7;') });
    await more(lab);
    await lab.getByRole('tab', { name: 'My server' }).click();
    await lab.getByRole('button', { name: 'Run with my code' }).click();
    await lab
      .page()
      .getByRole('alert')
      .getByText(/^Your server: .*doesn’t export a raftNode/)
      .waitFor();
    await lab.getByRole('button', { name: 'Run with the course’s code' }).click();
    await expect
      .poll(() =>
        lab
          .page()
          .getByText(/doesn’t export a raftNode/)
          .count(),
      )
      .toBe(0);
  });
});

describe('the lab', () => {
  it('shows the actions for a server at the lower edge of a phone, until their place is in view', async () => {
    const { page, lab } = await visit({ width: 390 });
    await lab.getByRole('button', { name: /^n3 / }).first().press('Enter');
    const sheet = page.getByRole('complementary', { name: 'Actions for the selection' });
    await sheet.getByRole('button', { name: 'Crash', exact: true }).click();
    await expect.poll(() => said(lab)).toContain('n3 crashes');
    await lab.getByText('Run a scenario command').scrollIntoViewIfNeeded();
    await expect.poll(() => sheet.count()).toBe(0);
    expect(await lab.getByRole('button', { name: 'Restart', exact: true }).count()).toBe(1);
  });

  it('has nothing wider than the page, and nothing serious for axe, wide and narrow', async () => {
    const { page, lab } = await visit();
    await seek(lab, 900);
    await seek(lab, 570);
    await lab.getByRole('button', { name: /^n2 / }).first().press('Enter');
    await page.getByRole('button', { name: 'Pause', exact: true }).click();
    await future(lab).waitFor();
    await more(lab);
    await expectTidyTabs(page, 'main', ['Events', 'Selection', 'State', 'Script', 'My server', 'Shortcuts']);
  });
});
