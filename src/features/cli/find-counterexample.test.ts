import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { exerciseFilePaths, readReferenceSolution } from '../../grading/cli/catalogue.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { findCounterexampleOnDisk } from './find-counterexample.ts';

it('doesn’t blame a solution for a bug in another exercise of its system', async () => {
  const course = mkdtempSync(join(tmpdir(), 'counterexample-'));
  onTestFinished(() => rmSync(course, { recursive: true }));
  const [buffer, sequencer] = ['total-ordering/in-order-delivery', 'total-ordering/sequencer'];
  for (const [exercise, text] of [
    [buffer, 'export class HoldBackBuffer { receive(message: unknown) { return [message]; } }'],
    [sequencer, readReferenceSolution(sequencer, repoRoot)],
  ] as const) {
    const { answer } = exerciseFilePaths(exercise, course);
    mkdirSync(dirname(answer), { recursive: true });
    writeFileSync(answer, text);
  }

  expect(await findCounterexampleOnDisk(buffer, course)).toContain('What this breaks');
  expect(await findCounterexampleOnDisk(sequencer, course)).toBeUndefined();
});
