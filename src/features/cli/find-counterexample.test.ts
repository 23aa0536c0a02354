import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { exerciseFilePaths, readStub, readReferenceSolution } from '../../catalogue/catalogue.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { findCounterexampleOnDisk } from './find-counterexample.ts';

it('doesn’t blame a solution for a bug in another exercise of its system', async () => {
  const course = mkdtempSync(join(tmpdir(), 'counterexample-'));
  onTestFinished(() => rmSync(course, { recursive: true }));
  const suites = 'test/exercises/total-ordering';
  await cp(join(repoRoot, suites), join(course, suites), { recursive: true });
  const [buffer, sequencer] = ['total-ordering/in-order-delivery', 'total-ordering/sequencer'];
  for (const [exercise, text] of [
    [buffer, 'export class HoldBackBuffer { receive(message: unknown) { return [message]; } }'],
    [sequencer, readReferenceSolution(sequencer, repoRoot)],
  ] as const) {
    const { answer } = exerciseFilePaths(exercise, course);
    mkdirSync(dirname(answer), { recursive: true });
    writeFileSync(answer, text);
  }

  expect(await findCounterexampleOnDisk(buffer, course)).toContain('#simulation=');
  expect(await findCounterexampleOnDisk(sequencer, course)).toBeUndefined();
});

it('runs an import as it’s written, once it’s started', async () => {
  const course = mkdtempSync(join(tmpdir(), 'counterexample-'));
  onTestFinished(() => rmSync(course, { recursive: true }));
  const stage = 'raft/server-elections';
  const imports = ['raft/request-vote', 'raft/run-election'];
  await cp(join(repoRoot, 'test/exercises/raft'), join(course, 'test/exercises/raft'), { recursive: true });
  mkdirSync(join(course, 'exercises/raft'), { recursive: true });
  writeFileSync(exerciseFilePaths(stage, course).answer, readReferenceSolution(stage, repoRoot));
  for (const id of imports) writeFileSync(exerciseFilePaths(id, course).answer, readStub(id, repoRoot));
  expect(await findCounterexampleOnDisk(stage, course)).toBeUndefined();

  writeFileSync(
    exerciseFilePaths(imports[0]!, course).answer,
    readReferenceSolution(imports[0]!, repoRoot).replace('(votedFor === null || votedFor === from)', 'false'),
  );
  expect(await findCounterexampleOnDisk(stage, course)).toBeDefined();
});
