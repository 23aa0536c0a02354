import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { cruise, type ICruiseResult } from 'dependency-cruiser';
import extractDepcruiseOptions from 'dependency-cruiser/config-utl/extract-depcruise-options';
import { beforeAll, describe, expect, it } from 'vitest';
import { repoRoot } from '../../src/lib/node/repo-root.ts';

/**
 * Writes files to a temporary folder and returns its path. These tests check that the lint rules for
 * determinism and the dependency rules for layers really reject violations.
 */
function writeTempProject(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-planted-'));
  for (const [path, code] of Object.entries(files)) {
    mkdirSync(dirname(`${folder}/${path}`), { recursive: true });
    writeFileSync(`${folder}/${path}`, `${code}\n`);
  }
  return folder;
}

function filesViolating(rule: string, files: Readonly<Record<string, string>>): string[] {
  const folder = writeTempProject(files);
  copyFileSync(`${repoRoot}/.oxlintrc.json`, `${folder}/.oxlintrc.json`);
  const lint = [`${repoRoot}/node_modules/oxlint/bin/oxlint`, '--format', 'json'];
  const { stdout } = spawnSync(process.execPath, lint, { cwd: folder, encoding: 'utf8' });
  rmSync(folder, { recursive: true });
  const { diagnostics } = JSON.parse(stdout) as { diagnostics: { code: string; filename: string }[] };
  return diagnostics.filter(({ code }) => code === `eslint(${rule})`).map(({ filename }) => filename);
}

describe('in the deterministic folders, the linter rejects', () => {
  it.each([
    ['the clock', 'export const now = () => Date.now();', 'no-restricted-globals'],
    ['a timer', 'setTimeout(() => {}, 1);', 'no-restricted-globals'],
    ['random numbers', 'export const dice = () => Math.random();', 'no-restricted-properties'],
    ['the DOM', "document.title = 'x';", 'no-restricted-globals'],
    ['the locale', 'export const text = (1).toLocaleString();', 'no-restricted-properties'],
    ['functions that engines round differently', 'export const x = Math.exp(2);', 'no-restricted-properties'],
  ])('%s', (_name, code, rule) => {
    const pure = ['src/figures/planted.ts', 'src/sim/planted.ts', 'src/systems/raft/planted.ts'];
    const files = Object.fromEntries([...pure, 'src/grading/planted.ts'].map((path) => [path, code]));
    expect(filesViolating(rule, files).sort()).toEqual(pure);
  });
});

describe('an import', () => {
  const planted = {
    'src/sim/upwards.ts': ["import type { Files } from '../grading/sandbox/runner-types.ts';", 'upwards'],
    'src/features/upwards.ts': ["import { Exercise } from '../components/exercise/Exercise.tsx';", 'upwards'],
    'src/components/ui/upwards.ts': ["import { Exercise } from '../exercise/Exercise.tsx';", 'upwards'],
    'src/grading/model.ts': ["import { raftServer } from '../systems/raft/index.ts';", 'model-in-grader'],
    'src/grading/verdict/react.ts': ["import { useState } from 'react';", 'react-below'],
    'src/systems/raft/react.ts': ["import { useState } from 'react';", 'impure'],
    'src/systems/voting/node.ts': ["import { readFileSync } from 'node:fs';", 'impure'],
    'src/attic/old.ts': ["import { seededRandom } from '../sim/index.ts';", 'no-layer'],
    'src/systems/events/one.ts': ["import { two } from './two.ts';", 'circle'],
    'src/systems/events/two.ts': ["import { one } from './one.ts';", 'circle'],
    'src/systems/aeron/of-types.ts': ["import type { late } from './late.ts';", 'circle'],
    'src/systems/aeron/late.ts': ["import { types } from './of-types.ts';", 'circle'],
    'src/systems/raft/of-types.ts': ["import type { context } from './step-context.ts';", undefined],
    'src/systems/raft/step-context.ts': ["import { types } from './of-types.ts';", undefined],
    'src/systems/aeron/below.ts': ["import { seededRandom } from '../../sim/index.ts';", undefined],
    'src/features/tests.ts': ["import '../../test/course/helper.ts';", 'course-tests'],
    'scripts/example.ts': ["await import('./cards.ts');", 'course-tests'],
    'scripts/maintain.ts': ["import './cards.ts';", undefined],
    'scripts/cards.ts': ["import '../test/course/helper.ts';", undefined],
    'test/course/helper.ts': ['', undefined],
    'src/sim/index.ts': ['', undefined],
    'src/systems/raft/index.ts': ['', undefined],
    'src/grading/sandbox/runner-types.ts': ['', undefined],
    'src/components/exercise/Exercise.tsx': ['', undefined],
  } as const;
  let violatedRules: ReadonlyMap<string, string>;

  beforeAll(async () => {
    const folder = writeTempProject(
      Object.fromEntries(Object.entries(planted).map(([path, [code]]) => [path, code])),
    );
    const options = await extractDepcruiseOptions(`${repoRoot}/.dependency-cruiser.js`);
    const { output } = await cruise(['src', 'scripts'], { ...options, baseDir: folder });
    rmSync(folder, { recursive: true });
    const { violations } = (output as ICruiseResult).summary;
    violatedRules = new Map(
      violations.flatMap(({ rule, from, cycle = [] }) =>
        [from, ...cycle.map(({ name }) => name)].map((path) => [path, rule.name] as const),
      ),
    );
  });

  it.each(Object.entries(planted))('in %s', (path, [, rule]) => {
    expect(violatedRules.get(path)).toBe(rule);
  });
});
