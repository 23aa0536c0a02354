/** What a CI server learns from a run. */
import { existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { mine } from './cli.ts';
import { templates } from './templates.ts';
import type { Result } from './reports.ts';
import { obstacle } from './testing.ts';

const lines: string[] = [];
beforeEach(() => {
  lines.length = 0;
  for (const name of ['log', 'error'] as const)
    vi.spyOn(console, name).mockImplementation((text) => void lines.push(String(text)));
});
afterEach(() => vi.restoreAllMocks());

/** @param more fields of the description */
async function test(more: string, ...words: string[]) {
  const folder = mkdtempSync(`${tmpdir()}/lockstep-reports-`);
  writeFileSync(`${folder}/wallet.mjs`, templates['wallet/wallet.mjs']!);
  const described = templates['wallet/mine.mjs']!.replace('export default {', `export default { ${more}`);
  writeFileSync(`${folder}/mine.mjs`, described);
  const out = `${folder}/out`;
  const files = ['--junit', `${out}/mine.xml`, '--json', `${out}/mine.json`, '--artifacts', out];
  const wall = obstacle ? ['--unguarded'] : [];
  const code = await mine([`${folder}/mine.mjs`, ...files, ...wall, ...words], {
    command: 'mine',
    extension: 'mjs',
  });
  const json = JSON.parse(readFileSync(`${out}/mine.json`, 'utf8')) as Result & { error: string };
  return { code, out, json, xml: readFileSync(`${out}/mine.xml`, 'utf8') };
}

const onlyHere = it.skipIf(process.platform === 'win32');

onlyHere('fails the test of an experiment that finds a fault, and repeats exactly its place', async () => {
  const { code, xml, json, out } = await test('', '--only', 'restart');
  expect(code).toBe(1);
  expect(xml).toMatch(/tests="1" failures="1" errors="0" skipped="0"/);
  expect(xml).toMatch(/<failure message="Payment \S+ was charged twice\.">/);
  expect(json).toMatchObject({
    ending: 'faulty',
    faults: [{ experiment: 'restart', kind: 'twice', place: 1 }],
  });
  expect(existsSync(`${out}/mine.html`) && existsSync(`${out}/service.log`)).toBe(true);
  expect(lines.join('\n')).toContain('--only restart:1');
  expect((await test('', '--only', 'restart:1')).code).toBe(1);
  expect((await test('', '--only', 'restart:99')).json.error).toContain('has the places 1 to 2 now');
});

onlyHere('goes on after a known fault, and says when it is gone', async () => {
  expect((await test(`known: ['restart twice'],`, '--only', 'restart')).code).toBe(0);
  expect(lines.join('\n')).toContain('but for a known fault: restart twice');
  expect((await test(`known: ['again twice'],`, '--only', 'again')).code).toBe(0);
  expect(lines.join('\n')).toContain('Not found any more: again twice.');
});

onlyHere('also reports a service that cannot be tested', async () => {
  const { code, xml, json } = await test(`port: 'none',`);
  expect(code).toBe(2);
  expect(xml).toContain('<error message="“port” must be a number.');
  expect(json.error).toContain('“port” must be a number.');
});
