import { toProgressFile } from '../../src/features/progress/progress-file.ts';
import { downloadFrom, open, storedText } from './support/actions.ts';
import { expect, test } from './support/fixtures.ts';
import { button } from './support/locators.ts';

// Progress files use a lesson's original slug.
const question = 'state-machines/definite-deterministic-fault-tolerant#every-number';

const upload = (name: string, text: string) => ({
  name,
  mimeType: 'application/json',
  buffer: Buffer.from(text),
});
const fileWith = (answer: string) =>
  JSON.stringify(
    toProgressFile({ exercises: {}, examples: {}, predictions: { [question]: { answer, at: 1 } } }, 1),
  );

test('a team session is planned from files, and its votes aren’t stored as personal answers', async ({
  page,
}) => {
  await open(page, 'team/#hour');
  await page
    .getByLabel('Team files')
    .setInputFiles([
      upload('ana.json', fileWith('Say “Done”, and pay nothing')),
      upload('bob.json', fileWith('Say “No” again')),
      upload('eve.json', '{'),
    ]);
  await expect(page.getByText('eve.json: The file is not valid JSON.')).toBeVisible();
  await expect(page.getByText('2 people: ana, bob.')).toBeVisible();
  await page.getByRole('link', { name: 'Begin', exact: true }).click();

  const prediction = page.getByRole('group', { name: /^Predict: A colleague/ });
  const explanation = page.getByText('The €50 is safe');
  const vote = async (option: string, count: number) => {
    for (let n = 0; n < count; n++)
      await prediction.getByRole('button', { name: `Add a vote for ${option}` }).click();
  };
  await vote('Respond “No” again', 5);
  await vote('Respond “Done” and pay nothing', 3);
  await button(prediction, 'Start the discussion').click();
  // An accidental reload must not lose the first vote.
  await page.reload();
  await button(prediction, 'Vote again').click();
  await vote('Respond “Done” and pay nothing', 7);
  await vote('Respond “No” again', 1);
  await expect(explanation).toBeHidden();
  await button(prediction, 'Show the answer').click();
  const summary = '3 of 8 were correct before the discussion, and 7 after it.';
  await expect(prediction.getByText(summary)).toBeVisible();
  await expect(explanation).toBeVisible();
  await prediction.getByRole('link', { name: 'Back to the team page' }).click();
  await expect(prediction).toHaveCount(0);
  await expect(page.getByText(summary)).toBeVisible();
  await page.goBack();
  await expect(prediction.getByText(summary)).toBeVisible();
  expect(Object.keys(JSON.parse(await storedText(page))).filter((key) => key.includes('prediction'))).toEqual(
    [],
  );
});

test('a learning path opens from a link, and quiz results are exported in the team file', async ({
  page,
}) => {
  await page.goto('team/#path=raft/client-sessions,gone/lesson,events/cqrs');
  await expect(page.locator('#path ol').getByRole('link')).toHaveCount(2);
  await page.goto('review/#ten-questions=before');
  for (let card = 1; card <= 10; card++) {
    await expect(page.getByText(`Card ${card} of 10`)).toBeVisible();
    await page.getByRole('main').getByRole('group').getByRole('button').first().click();
    await page.getByRole('button', { name: card < 10 ? 'Next card' : 'Finish' }).click();
  }
  await page.getByRole('link', { name: 'export a team file' }).click();
  await page.getByRole('button', { name: 'Preview the file' }).click();
  await page.getByLabel('Your name').fill('Ana');
  const preview = page.getByLabel('Contents of the team file');
  await expect
    .poll(async () => (await preview.innerText()).match(/"ten-questions\/before#.*": "(right|wrong)"/g))
    .toHaveLength(10);
  const download = await downloadFrom(page, () =>
    page.getByRole('button', { name: 'Save the file' }).click(),
  );
  expect(download.suggestedFilename()).toMatch(/^lockstep-team-ana-\d{4}-\d\d-\d\d\.json$/);
});
