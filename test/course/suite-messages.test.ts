import { expect, it } from 'vitest';
import { readReferenceSolution } from '../../src/catalogue/catalogue.ts';
import { formatTestFailure } from '../../src/grading/cli/format-failure.ts';
import { gradeSubmissions } from '../../src/grading/cli/grade.ts';
import { readBuggySolutions, readVariants } from '../../src/catalogue/solution-patches.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';

const wallet = 'events/wallet-service';

const patched = (exercise: string, name: string) =>
  [...readBuggySolutions(exercise, repoRoot), ...readVariants(exercise, repoRoot)].find(
    (each) => each.name === name,
  )!.text;

async function grade(exercise: string, text: string) {
  const [graded] = await gradeSubmissions([{ exercise, text, checkTypes: false }], repoRoot, { reuse: true });
  const { outcome, tests } = graded!.verdict;
  const { name = '', failure } = tests.find((test) => test.failure) ?? {};
  const report = (isFull = false) =>
    formatTestFailure(name, failure!, { path: 'solution.ts', columns: 200, isFull }).join('\n');
  return { outcome, failure, report };
}

it.each([
  ['state-machines/majority-vote', 'names-the-place-in-the-list', 'there’s no replica 2'],
  ['state-machines/deduplicate-payments', 'shares-the-table-between-banks', 'share a `static` field'],
])('%s leads to the bug in %s', async (exercise, name, words) => {
  expect((await grade(exercise, patched(exercise, name))).report()).toContain(words);
});

it.each([
  ['events/event-sourced-order', "case 'OrderShipped':"],
  [wallet, 'async updateReadModel(): Promise<void> {'],
  ['aeron-cluster/first-service', 'onRoleChange(_newRole: Role): void {'],
  ['aeron-cluster/service-snapshot', /  onTakeSnapshot\(.*\{/],
  ['operations/version-gate', /  apply\(.*\{/],
])('%s shows the line of an exception that its suite catches', async (exercise, place) => {
  const text = readReferenceSolution(exercise, repoRoot).replace(place, "$& throw new Error('Oops');");
  const line = text.split('\n').findIndex((each) => each.includes('Oops')) + 1;
  expect((await grade(exercise, text)).failure).toMatchObject({
    kind: 'threw',
    message: 'Oops',
    line,
  });
});

it('doesn’t blame shared state for an exception in a second instance', async () => {
  const exercise = 'state-machines/deduplicate-payments';
  const text = `let count = 0;\n${readReferenceSolution(exercise, repoRoot)}`.replace(
    /export class .*\{/,
    "$& id = ++count > 1 && (() => { throw new Error('Oops'); })();",
  );
  expect((await grade(exercise, text)).failure).toMatchObject({ kind: 'threw', message: 'Oops' });
});

it('accepts a top-level `await` in a solution that its suite reloads', async () => {
  const exercise = 'events/charge-once';
  const text = `await Promise.resolve();\n${readReferenceSolution(exercise, repoRoot)}`;
  expect((await grade(exercise, text)).outcome).toBe('solved');
});

it('explains the likeliest wrong wallet in a short history that ends with the log’s order', async () => {
  const { failure } = await grade(wallet, patched(wallet, 'executes-only-its-own-command-in-the-store'));
  expect(failure!.steps!.length).toBeLessThanOrEqual(25);
  expect(failure!.steps!.at(-1)).toMatch(/#2 from A, .* €80; #3 from B, .* €70/);
});

it.each([
  ['events/event-sourced-order', 'new CommandRejected(', 'new Error(', 'throw `new CommandRejected(…)`'],
  ['aeron-cluster/first-service', 'offset + ', '', 'the request starts at `offset`'],
  ['aeron-cluster/first-service', 'offset + PRICE', 'PRICE', 'the request starts at `offset`'],
])('%s leads to the fix if “%s” is replaced', async (exercise, right, wrong, words) => {
  const text = readReferenceSolution(exercise, repoRoot).replaceAll(right, wrong);
  expect((await grade(exercise, text)).report()).toContain(words);
});

it('says to remove an `await` from a synchronous method', async () => {
  const exercise = 'total-ordering/idempotent-consumer';
  const text = readReferenceSolution(exercise, repoRoot).replace('this.db.transaction', 'await $&');
  const [graded] = await gradeSubmissions([{ exercise, text, checkTypes: false }], repoRoot, { reuse: true });
  expect(graded!.verdict.failure!.message).toContain('remove `await`');
});

it('folds a long history, except with --full', async () => {
  const exercise = 'events/retry-with-backoff';
  const { failure, report } = await grade(exercise, patched(exercise, 'gives-up'));
  const countSteps = (text: string) => text.match(/^ +\d+\. /gm)!.length;
  expect(countSteps(report())).toBeLessThanOrEqual(25);
  expect(countSteps(report(true))).toBe(failure!.steps!.length);
  expect(report(true)).not.toContain('left out');
});

it('names the wallet’s limit on background work', async () => {
  const text = patched(wallet, 'saves-one-row-after-every-command').replace(
    'await this.updateReadModel()',
    'void this.updateReadModel()',
  );
  expect((await grade(wallet, text)).report()).toContain('no work in the background');
});

it('names the wallet’s limit on `#private` members in the store', async () => {
  const text = patched(wallet, 'stores-instances-of-a-class')
    .replace('constructor(private euros: number) {}', '#euros; constructor(euros) { this.#euros = euros; }')
    .replace('this.euros', 'this.#euros');
  expect((await grade(wallet, text)).report()).toContain('copied without those members');
});

it.each([
  [["elect('n3', 'n2')", "elect('n1', 'n2')", "book('Ana')", "replicateTo('n2')", "elect('n3', 'n2')"]],
  [["elect('n1', 'n2')", "replicateTo('n1')"]],
  [["elect('n1', 'n2')", 'replicateTo(2)']],
  [["elect('n1', 'n1')"]],
  [["book('Ana')"]],
])('lost-booking lists the rejected call last in %j', async (calls) => {
  const exercise = 'raft/lost-booking';
  const text = readReferenceSolution(exercise, repoRoot).replace(
    /function loseBooking.*/,
    `$& ${calls.map((call) => `cluster.${call};`).join(' ')}`,
  );
  const report = (await grade(exercise, text)).report().replaceAll('`', '');
  expect(report).toContain(`${calls.length}. ${calls.at(-1)} is REJECTED`);
});
