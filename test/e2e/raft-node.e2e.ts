import type { Page } from 'playwright-core';
import { describe, expect, inject, it } from 'vitest';
import { readSolution } from '../../src/grading/cli/catalogue.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import { readMistakes, readVariants } from '../../src/grading/cli/solution-patches.ts';
import { ownBrowser } from './browser.ts';
import { editorOf, openPage, site, type, workbench } from './learner.ts';
import { exercisePath } from './paths.ts';

/** A learner whose whole server is wrong, or uses answers to other exercises. */
const browser = await ownBrowser();

async function check(page: Page, code: string) {
  const region = workbench(page);
  await type(await editorOf(region), code);
  await region.getByRole('button', { name: 'Check' }).click();
  await expect.poll(() => region.getByRole('status').first().innerText()).toMatch(/of \d+ tests pass|Solved/);
  return region;
}

describe('a failed run of a cluster', () => {
  it('links to the picture of the failed step, two clicks away, with the learner’s own server', async () => {
    const page = await openPage(browser, exercisePath('raft/raft-node'));
    const mistake = readMistakes('raft/raft-node', root).find(
      ({ name }) => name === 'commits-older-terms-by-counting',
    )!.text;
    const region = await check(page, mistake);
    const failed = region.getByRole('region', { name: 'Test result' });
    await expect.poll(() => failed.innerText()).toContain('With seed 1:');
    const [, sentence] = /With seed 1: (.+)/.exec(await failed.innerText())!;
    await failed.getByRole('link', { name: 'Open in the cluster lab' }).click();

    await page.waitForURL(`${site}lab/**`);
    const lab = page.getByRole('region', { name: 'Cluster lab' });
    await expect.poll(() => lab.innerText()).toContain(sentence!);
    const [, at] = /is violated at (\d+) ms/.exec(await lab.innerText())!;
    await expect
      .poll(() => lab.getByRole('slider', { name: 'Time' }).getAttribute('aria-valuenow'))
      .toBe(at!);
  });
});

describe('an answer that imports another', () => {
  it('is graded with the learner’s answer there', async () => {
    // On the site without the type checker, a notice about that would replace the explanation.
    const site = inject('typedSite');
    const page = await openPage(browser, '');
    await page.goto(site + exercisePath('raft/pre-vote'), { waitUntil: 'load' });
    const answer = readVariants('raft/pre-vote', root).find(
      ({ name }) => name === 'imports-the-comparison-of-logs',
    )!.text;
    let region = await check(page, answer);
    await expect.poll(() => region.innerText()).toContain('To do: raft/grant-vote: compare the last terms');

    await page.goto(site + exercisePath('raft/grant-vote'), { waitUntil: 'load' });
    await check(page, readSolution('raft/grant-vote', root));
    await page.goto(site + exercisePath('raft/pre-vote'), { waitUntil: 'load' });
    region = workbench(page);
    await editorOf(region);
    await region.getByRole('button', { name: 'Check' }).click();
    await expect.poll(() => region.innerText()).toContain('Solved: all');
  });
});
