import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { describe, expect, it, onTestFinished } from 'vitest';
import { grade } from '../../scripts/grade.ts';
import { exportProgressFromDisk, importProgressToDisk } from '../../src/features/cli/disk-progress.ts';
import { resetExercise } from '../../src/features/cli/reset-exercise.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';

const id = 'fixture/ship';
const code = '// grün\r\n';
const utf16 = {
  'UTF-16LE': Buffer.from(`\uFEFF${code}`, 'utf16le'),
  'UTF-16BE': Buffer.from(`\uFEFF${code}`, 'utf16le').swap16(),
  'UTF-16 without a byte order mark': Buffer.from(code, 'utf16le'),
};
const others = {
  'Latin-1': Buffer.from(code, 'latin1'),
  'UTF-8 with a byte order mark': Buffer.from(`\uFEFF${code}`),
};

function courseWith(solution: Buffer | string, writtenAt = new Date('2020-01-01')): string {
  const root = mkdtempSync(`${tmpdir()}/lockstep-encoding-`);
  onTestFinished(() => rmSync(root, { recursive: true }));
  cpSync(`${repoRoot}/test/course/fixture/test/exercises/${id}`, `${root}/test/exercises/${id}`, {
    recursive: true,
  });
  for (const folder of ['docs', 'exercises/fixture']) mkdirSync(`${root}/${folder}`, { recursive: true });
  writeFileSync(`${root}/exercises/${id}.ts`, solution);
  utimesSync(`${root}/exercises/${id}.ts`, writtenAt, writtenAt);
  return root;
}

it.each(Object.entries(utf16))(
  '%s gets advice from the grader, and is exported as text',
  async (_, bytes) => {
    const root = courseWith(bytes);
    expect((await grade({ exercises: [id] }, root)).scoreboard).toContain('Save it as UTF-8');
    expect(JSON.stringify(exportProgressFromDisk(root))).toContain('"// grün\\n"');
  },
);

describe.each(Object.entries({ ...utf16, ...others }))('%s is backed up byte for byte', (_, bytes) => {
  it('by a reset', () => {
    const root = courseWith(bytes);
    const result = resetExercise(id, root);
    expect(result.kind === 'replaced' && readFileSync(`${root}/${result.backup}`)).toEqual(bytes);
  });

  it('by an import', () => {
    const newer = exportProgressFromDisk(courseWith('// newer\n', new Date('2021-01-01')));
    const { saved } = importProgressToDisk(courseWith(bytes), JSON.stringify(newer));
    expect(saved.map((path) => readFileSync(path))).toEqual([bytes]);
  });
});
