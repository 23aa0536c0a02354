import { expect, it } from 'vitest';
import { progressFile } from '../../src/features/progress/progress-file.ts';
import { ownBrowser } from './browser.ts';
import { openPage } from './learner.ts';

const browser = await ownBrowser();

// Progress files keep a lesson's first name.
const question = 'state-machines/definite-deterministic-fault-tolerant#every-number';

it('plans an hour from files, lets a team vote inside the lesson, and stores nothing of it as the answer of one person', async () => {
  const page = await openPage(browser, 'team/#hour');
  const fileOf = (answer: string) => ({
    mimeType: 'application/json',
    buffer: Buffer.from(
      JSON.stringify(
        progressFile({ exercises: {}, examples: {}, predictions: { [question]: { answer, at: 1 } } }, 1),
      ),
    ),
  });
  await page.getByLabel('Team files').setInputFiles([
    { name: 'ana.json', ...fileOf('Say “Done”, and pay nothing') },
    { name: 'bob.json', ...fileOf('Say “No” again') },
    { name: 'eve.json', mimeType: 'application/json', buffer: Buffer.from('{') },
  ]);
  await page.getByText('eve.json: The file is not valid JSON.').waitFor();
  await page.getByText('2 people: ana, bob.').waitFor();
  await page.getByRole('link', { name: 'Begin', exact: true }).click();

  const box = page.getByRole('group', { name: /^Predict: A colleague/ });
  const answer = page.getByText('The €50 is safe');
  const raise = async (name: string, hands: number) => {
    for (let hand = 0; hand < hands; hand++)
      await box.getByRole('button', { name: `Add a vote for ${name}` }).click();
  };
  await raise('Respond “No” again', 5);
  await raise('Respond “Done” and pay nothing', 3);
  await box.getByRole('button', { name: 'Start the discussion' }).click();
  // Whoever reloads by accident does not make the team vote again.
  await page.reload();
  await box.getByRole('button', { name: 'Vote again' }).click();
  await raise('Respond “Done” and pay nothing', 7);
  await raise('Respond “No” again', 1);
  expect(await answer.isVisible()).toBe(false);
  await box.getByRole('button', { name: 'Show the answer' }).click();
  await box.getByText('3 of 8 were correct before the discussion, and 7 after it.').waitFor();
  await answer.waitFor();
  await box.getByRole('link', { name: 'Back to the team page' }).click();
  await page.getByText('3 of 8 were correct before the discussion, and 7 after it.').waitFor();
  await page.goBack();
  await box.getByText('3 of 8 were correct before the discussion').waitFor();
  expect(
    await page.evaluate(() => Object.keys(localStorage).filter((key) => key.includes('prediction'))),
  ).toEqual([]);
});

it('opens a path, and ten questions whose results are in the file for the team', async () => {
  const page = await openPage(browser, 'team/#path=raft/client-sessions,gone/lesson,events/cqrs');
  await expect.poll(() => page.locator('#path ol').getByRole('link').count()).toBe(2);
  await page.goto(new URL('../review/#ten-questions=before', page.url()).href);
  for (let nth = 1; nth <= 10; nth++) {
    await page.getByText(`Card ${nth} of 10`).waitFor();
    await page.getByRole('main').getByRole('group').getByRole('button').first().click();
    await page.getByRole('button', { name: nth < 10 ? 'Next card' : 'Finish' }).click();
  }
  await page.getByRole('link', { name: 'export a team file' }).click();
  await page.getByRole('button', { name: 'Preview the file' }).click();
  await page.getByLabel('Your name').fill('Ana');
  const text = await page.getByLabel('Contents of the team file').innerText();
  expect(text.match(/"ten-questions\/before#.*": "(right|wrong)"/g)).toHaveLength(10);
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Save the file' }).click(),
  ]);
  expect(download.suggestedFilename()).toMatch(/^lockstep-team-ana-\d{4}-\d\d-\d\d\.json$/);
});
