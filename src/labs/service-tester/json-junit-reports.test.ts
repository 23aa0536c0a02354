/** Exit codes, and the JSON and JUnit reports. */
import { existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { runServiceTesterCli } from './cli.ts';
import { templates } from './templates.ts';
import type { ServiceTestReport } from './report-schema.ts';
import { isolationUnavailableReason } from './test-helpers.ts';

const lines: string[] = [];
beforeEach(() => {
  lines.length = 0;
  for (const name of ['log', 'error'] as const)
    vi.spyOn(console, name).mockImplementation((text) => void lines.push(String(text)));
});
afterEach(() => vi.restoreAllMocks());

/** @param more extra config options */
async function test(more: string, ...args: string[]) {
  const folder = mkdtempSync(`${tmpdir()}/lockstep-reports-`);
  writeFileSync(`${folder}/wallet.mjs`, templates['wallet/wallet.mjs']!);
  const config = templates['wallet/mine.mjs']!.replace('export default {', `export default { ${more}`);
  writeFileSync(`${folder}/mine.mjs`, config);
  const out = `${folder}/out`;
  const files = ['--junit', `${out}/mine.xml`, '--json', `${out}/mine.json`, '--artifacts', out];
  const isolation = isolationUnavailableReason ? ['--unguarded'] : [];
  const code = await runServiceTesterCli([`${folder}/mine.mjs`, ...files, ...isolation, ...args], {
    command: 'mine',
    extension: 'mjs',
  });
  const json = JSON.parse(readFileSync(`${out}/mine.json`, 'utf8')) as ServiceTestReport & { error: string };
  return { code, out, json, xml: readFileSync(`${out}/mine.xml`, 'utf8') };
}

const itOnUnix = it.skipIf(process.platform === 'win32');

itOnUnix('reports a bug as a failed test case, and can repeat its scenario', async () => {
  const { code, xml, json, out } = await test('', '--only', 'restart');
  expect(code).toBe(1);
  expect(xml).toMatch(/tests="1" failures="1" errors="0" skipped="0"/);
  expect(xml).toMatch(/<failure message="Payment \S+ was charged twice\.">/);
  expect(json).toMatchObject({
    status: 'failed',
    experiments: [{ id: 'restart', status: 'failed' }],
    faults: [
      { experimentId: 'restart', knownName: 'restart twice', kind: 'twice', scenario: 1, reproduced: 3 },
    ],
  });
  // The fields of the first version.
  expect(json).toMatchObject({
    ending: 'faulty',
    experiments: [{ name: 'restart', state: 'tried' }],
    faults: [
      {
        experiment: 'restart',
        name: 'restart',
        place: 1,
        again: 3,
        tries: 3,
        happenings: json.faults[0]!['timeline'],
      },
    ],
  });
  expect(existsSync(`${out}/mine.html`) && existsSync(`${out}/service.log`)).toBe(true);
  expect(lines.join('\n')).toContain('--only restart:1');
  expect((await test('', '--only', 'restart:1')).code).toBe(1);
  expect((await test('', '--only', 'restart:99')).json.error).toContain('has scenarios 1 to 2');
});

itOnUnix('reports a known fault as an expected failure, and says when it’s fixed', async () => {
  const { code, json, xml } = await test(`known: ['restart twice'],`, '--only', 'restart');
  expect(code).toBe(0);
  expect(lines.join('\n')).toContain('no new bugs found, 1 known fault');
  expect(json).toMatchObject({ status: 'passed', faults: [], known: [{ knownName: 'restart twice' }] });
  expect(xml).toContain('failures="0" errors="0" skipped="1"');
  expect(xml).toContain('<skipped message="Known fault “restart twice”');
  // “again” is the former name of “retry”.
  const fixed = await test(`known: ['again twice'],`, '--only', 'again');
  expect(fixed.code).toBe(0);
  expect(fixed.json).toMatchObject({ ending: 'right', experiments: [{ id: 'retry', name: 'again' }] });
  expect(lines.join('\n')).toContain('No longer failing: retry twice.');
});

itOnUnix('writes warnings to both reports', async () => {
  const { code, json, xml } = await test('', '--only', 'reuse');
  expect(code).toBe(0);
  expect(json.warnings.map(({ kind }) => kind)).toEqual(['key-reuse-ignored', 'key-shared-across-customers']);
  expect(xml).toMatch(/<system-out>Warning: .*\nWarning: Idempotency keys are shared across customers/);
});

itOnUnix('also reports a service that cannot be tested', async () => {
  const { code, xml, json } = await test(`port: 'none',`);
  expect(code).toBe(2);
  expect(xml).toContain('<error message="“port” must be a number.');
  expect(json.error).toContain('“port” must be a number.');
});
