import type { Locator, Page } from '@playwright/test';
import { encodeLabHash, readLabHash } from '../../src/features/cluster-lab/lab-hash-codec.ts';
import { readReferenceSolution, readStub } from '../../src/catalogue/catalogue.ts';
import { readBuggySolutions } from '../../src/catalogue/solution-patches.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { hunts } from '../../src/systems/raft/hunts/index.ts';
import { expectAccessibleLayout, horizontalOverflow, widths } from './support/accessibility.ts';
import { loadEditor, open, openExercise, pressKeys, storeBeforeLoad, submit } from './support/actions.ts';
import { performSolution, seek, serverButton } from './support/lab-controls.ts';
import { expect, phone, rendered, smoke, test } from './support/fixtures.ts';
import {
  button,
  checkButton,
  clusterDiagram,
  clusterHistory,
  clusterLab,
  invariant,
  playButton,
  results,
  testResult,
  testResultHeading,
  sequenceDiagram,
  timeSlider,
  verdict,
  workspace,
} from './support/locators.ts';
import { basePath, exercisePath } from './support/paths.ts';
import { savedCode } from './support/saved-work.ts';

test.use({ viewport: { width: 1440, height: 900 } });

async function openLab(page: Page, url = 'lab/'): Promise<Locator> {
  await page.goto(url);
  await timeSlider(clusterLab(page)).waitFor();
  return clusterLab(page);
}

const choosePreset = (page: Page, title: string) =>
  page.getByRole('navigation', { name: 'Scenarios' }).getByRole('button', { name: title }).click();

/** The slider's text has the current time and describes the latest step. */
const expectStep = (lab: Locator, text: RegExp | string) =>
  expect(timeSlider(lab)).toHaveAttribute('aria-valuetext', text);
const expectTime = (lab: Locator, time: number) => expect(timeSlider(lab)).toHaveValue(String(time));
const comparedRuns = (lab: Locator) => lab.getByRole('group', { name: 'Compared runs' });
const lastAction = (lab: Locator) => lab.getByText(/^Last action:/);
const selectedRun = (lab: Locator) => comparedRuns(lab).getByRole('button', { pressed: true });

test('a preset opens its own run at its opening time, and the seed can be retyped', async ({ page }) => {
  const lab = await openLab(page);
  await expectTime(lab, 565);
  await expectStep(lab, /n1, the leader, crashes/);
  await choosePreset(page, 'A split vote');
  await expectTime(lab, 105);
  await expectStep(lab, /n3 votes for n1/);

  await button(lab, 'More').click();
  const seed = lab.getByRole('spinbutton', { name: 'Seed' });
  await seed.fill('');
  await expect(lab.getByRole('alert')).toHaveText(/^The seed must be a whole number, 0 or more/);
  await seed.pressSequentially('12');
  await expect(seed).toHaveValue('12');
  await expect(lab.getByRole('alert')).toHaveCount(0);
});

test('the logs are aligned by index, and follow the playhead', async ({ page }) => {
  const lab = await openLab(page);
  await choosePreset(page, 'Logs that have diverged');
  await expectTime(lab, 700);
  await lab.getByRole('tab', { name: 'Logs' }).click();
  const entries = lab.getByRole('row', { name: /^n1/ }).getByRole('cell');
  await expect(entries.nth(1)).toContainText('x=1, known to be committed');
  await expect(entries.nth(2)).toContainText('y=2, differs from n4');
  await expectAccessibleLayout(page, 'main', 'the logs');
  await seek(lab, 1000);
  await expect(entries.nth(2)).toContainText('no-op, known to be committed');
});

test('the cluster, its controls and the current step fit a laptop’s screen', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const lab = await openLab(page);
  for (const preset of await page.getByRole('navigation', { name: 'Scenarios' }).getByRole('button').all()) {
    await preset.click();
    const actions = lab.getByRole('group', { name: 'Actions for the selection' });
    for (const part of [playButton(lab), actions, clusterHistory(lab).locator('[aria-current="step"]')])
      await expect(part).toBeInViewport({ ratio: 0.99 });
  }
  const before = await lab.locator('[data-play]').boundingBox();
  await playButton(lab).click();
  expect(await lab.locator('[data-play]', { hasText: 'Pause' }).boundingBox()).toEqual(before);
});

test('Figure 8 violates Leader Completeness only without the commit rule', smoke, async ({ page }) => {
  const lab = await openLab(page);
  await choosePreset(page, 'Figure 8');
  const completeness = invariant(lab, 'Leader Completeness');
  const goToViolation = lab.getByRole('button', { name: 'Go to the violation' });
  await expect(completeness).toContainText('holds');
  await button(lab, 'More').click();
  const rule = lab.getByRole('switch', { name: /^Commit rule/ });
  await rule.uncheck();
  await expect(completeness).toContainText('violated');
  await goToViolation.first().click();
  await expectStep(lab, /256 ms.*n5 .*leader of term 4/);
  await rule.check();
  await expect(completeness).toContainText('holds');
  await expect(goToViolation).toHaveCount(0);
});

for (const width of widths)
  test(`the cluster diagram follows the playhead and injects faults at ${width} px`, async ({ page }) => {
    await page.setViewportSize({ width, height: 900 });
    const lab = await openLab(page);
    const drawing = clusterDiagram(lab).locator('[data-layout]:visible');
    const server = (name: string) => drawing.locator('[data-kind="service"]', { hasText: name });
    await expect(server('n1')).toContainText('Crashed');
    await seek(lab, 555);
    await expect(server('n1')).toContainText('Leader, term 1');
    await seek(lab, 187);
    await expect(server('n1')).toContainText('Candidate, term 1');
    await expect(drawing.locator('[data-moving] [data-traffic="requests"]')).toHaveAttribute('d', /M/);

    const partitions = drawing.locator('[data-cuts]');
    await expect(partitions).toHaveAttribute('d', '');
    await serverButton(lab, 'n2').click();
    await button(lab, 'Isolate').click();
    await expect(partitions).toHaveAttribute('d', /M/);
    await expect(clusterDiagram(lab)).toContainText('Cut links: n2 ↔ n1, n3, n4, n5.');
    await serverButton(lab, 'n3').click();
    await button(lab, 'Crash').click();
    await expect(server('n3')).toContainText('Crashed');
  });

test('a message that is selected in the diagram can be delayed by any time', async ({ page }) => {
  const lab = await openLab(page);
  await clusterDiagram(lab).locator('[data-selectable]', { hasText: 'heartbeat' }).locator('text').click();
  await lab.getByRole('spinbutton', { name: 'Delay in milliseconds' }).fill('25');
  await button(lab, 'Delay').click();
  await button(lab, 'More').click();
  await lab.getByRole('tab', { name: 'Script' }).click();
  await expect(lab.getByRole('tabpanel').getByRole('textbox')).toHaveValue(
    /delay message \d+ from n1 to n4 by 25ms/,
  );
});

test('Reset clears the error of an invalid script', async ({ page }) => {
  const lab = await openLab(page);
  await button(lab, 'More').click();
  await lab.getByRole('tab', { name: 'Script' }).click();
  const panel = lab.getByRole('tabpanel', { name: 'Script' });
  const script = panel.getByRole('textbox');
  const valid = await script.inputValue();
  await script.fill('explode n1');
  await button(panel, 'Run').click();
  await expect(panel).toContainText('Line 1:');
  await button(panel, 'Reset').click();
  await expect(script).toHaveValue(valid);
  await expect(script).toHaveAttribute('aria-invalid', 'false');
  await expect(panel).not.toContainText('Line 1:');
});

test('selecting a row of the history seeks, and a selected message can be dropped', async ({ page }) => {
  const lab = await openLab(page);
  const history = clusterHistory(lab);
  await expectTime(lab, 565);
  await expect(history.getByRole('listitem')).toHaveCount(12);
  await history.getByRole('button', { name: /store “x\+4”/ }).click();
  await expectTime(lab, 469);
  await button(history, 'n1 to n3').press('Enter');
  await expectTime(lab, 459);
  await expect(button(history, 'n1 to n3')).toBeFocused();
  await button(lab, 'Drop').click();
  await expect(selectedRun(lab)).toHaveText('Changed run');
  await seek(lab, 480);
  await expect(history).toContainText(/to n3 is lost in the network/);
});

test('the run plays smoothly, and pauses when the reader steps', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  const lab = await openLab(page);
  await expectTime(lab, 565);
  await button(lab, 'Play').click();
  await expect(serverButton(lab, 'n5')).toHaveAccessibleName('n5 leader');
  await button(lab, 'Back').click();
  await expect(playButton(lab)).toHaveText('Play');
});

test('a fault at an earlier time forks the run, and every panel is accessible', async ({ page }) => {
  const lab = await openLab(page);
  await seek(lab, 900);
  await seek(lab, 700);
  await expect(lab.getByText('Acting at this earlier time starts a second run')).toBeVisible();
  await page.keyboard.press('5');
  await button(lab, 'Crash').click();
  await expect(selectedRun(lab)).toHaveText('Changed run');
  await expectStep(lab, /n5.* crashes/);
  await expect(lab.getByText(/^Original run, \d+ ms: .+ Changed run, 700 ms: n5 crashes\./)).toBeVisible();
  await button(lab, 'Original run').click();
  await expect(serverButton(lab, 'n5')).not.toHaveAccessibleName('n5 down');

  await button(lab, 'More').click();
  const tabs = ['Events', 'Latest event', 'Selection', 'Script', 'My server', 'Shortcuts'];
  for (const name of tabs) {
    await lab.getByRole('tab', { name, exact: true }).click();
    await expectAccessibleLayout(page, name === tabs[0] ? 'main' : 'main [role="tabpanel"]', name);
  }
  await page.setViewportSize(phone.viewport);
  for (const name of tabs) {
    await lab.getByRole('tab', { name, exact: true }).click();
    expect(await horizontalOverflow(page), `overflow of ${name}`).toBe(0);
  }
  await expectAccessibleLayout(page, 'main', 'the lab');

  await lab.getByRole('button', { name: 'Keep only this run' }).click();
  await expect(comparedRuns(lab)).toHaveCount(0);
});

test('the last action is reported once, and only for the run that has it', async ({ page }) => {
  const lab = await openLab(page);
  await serverButton(lab, 'n2').click();
  await button(lab, 'Crash').click();
  await expect(lastAction(lab)).toContainText('n2 crashes. It loses its memory');
  await button(lab, 'Restart').click();
  await button(lab, 'Undo').click();
  await expect(lastAction(lab)).toContainText('n2 crashes.');
  await button(lab, 'Undo').click();
  await expect(lastAction(lab)).toHaveCount(0);

  await button(lab, 'Time out').click();
  await expect(lastAction(lab)).toHaveText('Last action: n2’s election timer fires.');
  await button(lab, 'More').click();
  await lab.getByRole('spinbutton', { name: 'Seed' }).fill('2');
  await expect(lastAction(lab)).toHaveCount(0);
});

test('a fork says how many lines of the script it leaves out', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const lab = await openLab(page);
  await seek(lab, 460);
  await pressKeys(page, 'm', 'l');
  await expect(lastAction(lab)).toContainText('is lost. This run leaves out 4 later script lines.');
  await expect(lastAction(lab)).toBeInViewport({ ratio: 1 });
  await button(lab, 'Original run').click();
  await expect(lastAction(lab)).toHaveCount(0);
});

test('a violation is explained beside the player', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const lab = await openLab(page);
  await choosePreset(page, 'An isolated leader');
  const violation = lab.getByText('is violated at 716 ms');
  await expect(violation).toBeInViewport({ ratio: 1 });
  await button(lab, 'Go to the violation').click();
  await expectTime(lab, 716);
  for (const part of [violation, playButton(lab), clusterHistory(lab).locator('[aria-current="step"]')])
    await expect(part).toBeInViewport({ ratio: 0.99 });
});

for (const url of ['lab/', 'raft/a-complete-raft-server/#cluster-lab-leader-crash'])
  test(`a new script or setting shows the player, and marks the description, in ${url}`, async ({ page }) => {
    await page.setViewportSize({ width: 1280, height: 720 });
    await open(page, url);
    const lab = clusterLab(page);
    const mark = page.getByText('Before your changes:');
    await button(lab, 'More').click();
    await lab.getByRole('tab', { name: 'Script' }).click();
    const script = lab.getByRole('tabpanel').getByRole('textbox');
    await script.fill((await script.inputValue()).replace('560ms crash n1 before send', '576ms crash n1'));
    await button(lab, 'Run').click();
    await expect(serverButton(lab, 'n1')).toHaveAccessibleName('n1 leader');
    for (const part of [playButton(lab), clusterDiagram(lab)])
      await expect(part).toBeInViewport({ ratio: 0.99 });
    await expect(mark).toBeVisible();
    await button(lab, 'Undo').click();
    await expect(mark).toBeHidden();

    await lab.getByRole('switch', { name: /^Pre-vote/ }).click();
    await expect(mark).toBeVisible();
    await expect(playButton(lab)).toBeInViewport({ ratio: 0.99 });
  });

test('the URL restores a forked run at the same moment', async ({ page, newSession }) => {
  const lab = await openLab(page);
  await seek(lab, 500);
  await seek(lab, 300);
  await pressKeys(page, '2', 'z');
  await expect(selectedRun(lab)).toHaveText('Changed run');
  await seek(lab, 420);
  const step = (await timeSlider(lab).getAttribute('aria-valuetext'))!;
  // The URL is updated after a delay.
  await expect(async () => {
    expect(await readLabHash(new URL(page.url()).hash)).toMatchObject({ time: 420 });
  }).toPass();

  const restored = await openLab(await newSession(), page.url());
  await expectStep(restored, step);
  await expect(selectedRun(restored)).toHaveText('Changed run');
  await seek(restored, 310);
  await expect(button(restored, /^n2 .*paused/)).toHaveCount(1);
});

test('a damaged link shows an error and the default run', async ({ page }) => {
  const lab = await openLab(page, 'lab/#lab=0.%7B%22scenario%22:%22explode%22%7D');
  await expect(page.getByText(/^The run in this link was not opened: /)).toBeVisible();
  await expectTime(lab, 565);
});

test('the lab works by keyboard', async ({ page }) => {
  const lab = await openLab(page);
  // The side panels load after the diagram.
  await expect(lab.getByLabel('Run a scenario command')).toBeVisible();
  await pressKeys(page, 'End', 'Home');
  await expectStep(lab, /Nothing has happened yet\./);
  await page.keyboard.press('ArrowRight');
  await expectStep(lab, /n\d/);
  // End goes only as far as the simulation has run.
  await expect(async () => {
    await page.keyboard.press('End');
    expect(await timeSlider(lab).getAttribute('aria-valuetext')).toMatch(/^\d{4} ms/);
  }).toPass();
  await page.keyboard.press(':');
  await page.keyboard.type('crahs n3\n');
  await expect(lab.getByText('“crahs” is not a command.')).toBeVisible();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.type('crash n3\n');
  await expect(button(lab, /^n3 down/)).toHaveCount(1);
  await pressKeys(page, 'Shift+Tab', '3', 'r');
  await expect(button(lab, /^n3 follower/)).toHaveCount(1);
  await page.keyboard.press('ControlOrMeta+z');
  await expect(button(lab, /^n3 down/)).toHaveCount(1);
  await page.keyboard.press('w');
  await page.keyboard.type('get x\n');
  await expect(clusterDiagram(lab)).toContainText(/Waiting for a response: c\d \(get x\)/);
});

test.describe('on a phone', () => {
  test.use(phone);

  test('the diagram and its controls are on screen together', async ({ page }) => {
    const lab = await openLab(page);
    await expectTime(lab, 565);
    await lab.evaluate((element) => element.scrollIntoView());
    await serverButton(lab, 'n3').tap();
    await button(lab, 'Crash').tap();
    await expectStep(lab, /n3 crashes/);
    const parts = [
      playButton(lab),
      timeSlider(lab),
      serverButton(lab, 'n1'),
      serverButton(lab, 'n5'),
      button(lab, 'Restart'),
    ];
    for (const part of parts) await expect(part).toBeInViewport({ ratio: 1 });
  });

  test('a bug hunt’s run opens over its task', async ({ page }) => {
    await open(page, exercisePath('hunts/ferry'));
    await button(page, 'Show the run').tap();
    for (const part of [playButton(page), clusterDiagram(page).locator('[data-layout]')])
      await expect(part).toBeInViewport({ ratio: 1 });
    await button(page, 'Code').tap();
    await expect(clusterDiagram(page)).toBeHidden();
  });
});

test.describe('the learner’s own server', () => {
  async function switchCode(lab: Locator, label: string) {
    await button(lab, 'More').click();
    await lab.getByRole('tab', { name: 'My server' }).click();
    await button(lab, label).click();
    await expect(playButton(lab)).toBeInViewport();
  }

  test('violates Election Safety if it grants every vote', async ({ page }) => {
    const code = `import { isRead, keyValueStore, raftServer } from '#course/raft';
export const raftNode = raftServer(keyValueStore, { isRead, preVote: false, rules: { grantVote: () => true } });
`;
    await storeBeforeLoad(page, savedCode('raft/raft-node', code));
    const lab = await openLab(page);
    await choosePreset(page, 'A split vote');
    await switchCode(lab, 'Run with my code');
    await expect(lab.getByText(/voted twice in term 1/)).toBeVisible();
    await expect(invariant(lab, 'Election Safety')).toContainText('violated');
    await lab.getByRole('button', { name: 'Go to the violation' }).first().click();
    await expectStep(lab, /votes for n[12]/);
  });

  test('runs a started stage as it’s written, and says whose code runs', async ({ page }) => {
    const stage = 'raft/server-commit';
    const code = readStub(stage, repoRoot).replace(/unfinished\(.*/, "throw new Error('my rule ran');");
    await storeBeforeLoad(page, savedCode(stage, code));
    const lab = await openLab(page);
    await switchCode(lab, 'Run with my code');
    await expect(lab).toContainText(/my rule ran \(server-commit\.ts, line \d+\)/, rendered);
    await expect(lab).toContainText(`your code for ${stage}, and the reference solutions for raft/raft-node`);
    await expect(lab).not.toContainText(/All invariants hold|Pre-vote|ReadIndex/);
    await choosePreset(page, 'A split vote');
    await expect(lab).toContainText('The servers run the course’s code, not yours.');
  });

  test('repeats the failure of the test that linked to it', async ({ page }) => {
    await storeBeforeLoad(
      page,
      savedCode('raft/raft-node', readReferenceSolution('raft/raft-node', repoRoot)),
    );
    const testFailure = 'After 2000 ms request 6 from c1 has no response, even after retries.';
    const hash = await encodeLabHash({ scenario: 'system raft\nuntil 1s', usesSolution: true, testFailure });
    const lab = await openLab(page, `lab/${hash}`);
    await expect(lab).toContainText(testFailure);
    await expect(lab).not.toContainText('All invariants hold');
  });

  test('doesn’t start from a link after an unfinished run, and reports a load error', async ({ page }) => {
    await storeBeforeLoad(page, {
      ...savedCode('raft/raft-node', 'export const raftNode = 7;'),
      [`lockstep-running:${basePath}lab/`]: '',
    });
    const hash = await encodeLabHash({ scenario: 'system raft\nuntil 1s', usesSolution: true });
    const lab = await openLab(page, `lab/${hash}`);
    const runAnyway = page.getByRole('button', { name: 'Run my server anyway' });
    const loadError = page.getByRole('alert').getByText(/^Your server: .*doesn’t export a raftNode/);
    await expect(runAnyway).toBeVisible();
    await expect(loadError).toHaveCount(0);
    await runAnyway.click();
    await expect(loadError).toBeVisible();
    await expect(lab).not.toContainText('All invariants hold');
    await switchCode(lab, 'Run with the course’s code');
    await expect(page.getByText(/doesn’t export a raftNode/)).toHaveCount(0);
  });

  test('opens from a failed test, at the violation', async ({ page }) => {
    await openExercise(page, 'raft/raft-node');
    await submit(
      page,
      readBuggySolutions('raft/raft-node', repoRoot).find(
        ({ name }) => name === 'replaces-uncommitted-entries',
      )!.text,
    );
    await expect(verdict(page)).toHaveText(/of \d+ tests pass/);
    await expect(testResult(page)).toContainText('With seed 1:', rendered);
    const [, failure] = /With seed 1: (.+)/.exec(await testResult(page).innerText())!;
    await expect(sequenceDiagram(testResult(page))).toBeHidden();
    await button(testResult(page), 'Show this test’s run').click();
    await expect(sequenceDiagram(testResult(page))).toBeInViewport();
    await testResult(page).getByRole('link', { name: 'Open in the cluster lab' }).click();

    await expect(page).toHaveURL(/\/lab\//);
    const lab = clusterLab(page);
    await expect(lab).toContainText(failure!, rendered);
    await expectTime(lab, Number(/is violated at (\d+) ms/.exec(await lab.innerText())![1]));
  });
});

test('a hunt’s syntax error is its headline', async ({ page }) => {
  await openExercise(page, 'hunts/warehouse');
  await submit(page, 'seed 1\nat 300ms isolate n1\nuntil 1s');
  await expect(testResult(page).getByRole('heading')).toHaveText(/^Line 2: “isolate n1” is not a command/);
  await expect(testResult(page).getByRole('region', { name: /^Run:/ })).toHaveCount(0);
});

for (const hunt of hunts)
  test(`the bug hunt ${hunt.name} can be solved with the lab’s controls`, async ({ page }) => {
    const id = `hunts/${hunt.name}` as const;
    await openExercise(page, id);
    await page.getByRole('button', { name: 'Run it in the lab' }).click();
    const lab = clusterLab(page);
    await performSolution(lab, hunt, readReferenceSolution(id, repoRoot));
    await expect(button(lab, 'Go to the violation').first()).toBeVisible();
    await button(lab, 'Use as my solution').click();
    await expect(page.getByText('The scenario from the lab is now your solution.')).toBeVisible();
    await checkButton(page).click();
    await expect(
      results(page)
        .getByRole('status')
        .filter({ hasText: /^Solved/ }),
    ).toBeVisible();
  });

test('a bug hunt is solved in the lab, and the run becomes the solution', smoke, async ({ page }) => {
  await openExercise(page, 'hunts/ticket-office');
  await page.getByRole('button', { name: 'Run it in the lab' }).click();
  const lab = clusterLab(page);
  const send = async (command: string) => {
    await lab.getByLabel(/^Send a command as client c\d$/).fill(command);
    await button(lab, /^Send to /).click();
  };
  const hunt = lab.getByRole('group', { name: 'Bug hunt' });
  await expect(hunt.getByText('Bug hunt: The ticket office')).toBeVisible();
  await expect(lab.getByRole('switch'), 'rule switches would reveal the bug').toHaveCount(0);
  await lab.press('1');
  await button(lab, 'Isolate').click();
  await send('set x 1');
  await seek(lab, 350);
  await lab.press('2');
  await button(lab, 'Time out').click();
  await seek(lab, 400);
  await send('get x');
  const linearizability = invariant(lab, 'Linearizability');
  await expect(linearizability).toContainText('violated');
  await button(hunt, 'Without the bug').click();
  await expect(linearizability).toContainText('holds');
  await hunt.getByRole('button', { name: 'With the bug' }).click();
  await expect(linearizability).toContainText('violated');
  await button(lab.getByRole('status').filter({ hasText: 'is violated at' }), 'Use as my solution').click();

  await expect(page.getByText('The scenario from the lab is now your solution.')).toBeVisible();
  await expect(await loadEditor(workspace(page))).toContainText('client c1 sends set x 1 to n1');
  await checkButton(page).click();
  await expect(
    results(page)
      .getByRole('status')
      .filter({ hasText: /^Solved/ }),
  ).toBeVisible();
  await expect(testResultHeading(page)).toContainText('set x 1');
  await expect(results(page).getByText(/^Your scenario has \d actions/)).toBeVisible();
  await results(page)
    .getByRole('group', { name: 'Which line contains the bug?' })
    .getByRole('radio')
    .first()
    .check();
  await results(page).getByRole('button', { name: 'Submit' }).click();
  await expect(results(page).getByText(/^(Correct\.$|That line isn’t the bug\.)/)).toBeVisible();
  await results(page).getByRole('button', { name: 'See the bug' }).click();
  await expect(page.getByRole('region', { name: 'Solution' })).toContainText(
    'Each of these servers acknowledges a write before it’s committed',
  );
  for (const width of widths) {
    await page.setViewportSize({ width, height: 900 });
    await expectAccessibleLayout(page, 'main', 'the solution');
  }
});
