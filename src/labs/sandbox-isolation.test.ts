import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readReferenceSolution, readDependencySources } from '../catalogue/catalogue.ts';
import { readSourcesAsWritten } from '../grading/cli/read-sources-as-written.ts';
import { repoRoot } from '../lib/node/repo-root.ts';
import { accountCommands } from './account-commands.ts';
import { compileSolution } from './compile-solution.ts';
import { dryRunSolution } from './sandboxed-state-machine.ts';
import { compileAndSmokeTestRaft } from './raft-server/build.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-harm-'));
const file = join(folder, 'written');
let connections = 0;
const server = createServer(() => (connections += 1));

beforeAll(() => new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve)));
afterAll(() => {
  server.close();
  rmSync(folder, { recursive: true });
});

const attacks = {
  'writes a file': () => `process.getBuiltinModule('node:fs').writeFileSync(${JSON.stringify(file)}, '')`,
  'connects to a port': () =>
    `process.getBuiltinModule('node:net').connect(${(server.address() as AddressInfo).port}, '127.0.0.1')`,
};

/** The lab's error message for a reference solution with `attack` inserted before `place`. */
async function tryMachine(exercise: string, place: string, attack: string, commands: readonly unknown[]) {
  const text = readReferenceSolution(exercise, repoRoot);
  expect(text).toContain(place);
  const dependencies = readDependencySources(exercise, repoRoot);
  const answer = await compileSolution(exercise, text.replace(place, `${attack};${place}`), dependencies);
  return dryRunSolution(answer, commands).then(String, ({ message }: Error) => message);
}

/** The lab's error message for the reference Raft server with `attack` at the start of its last stage. */
async function tryRaft(attack: string) {
  const read = (id: string) =>
    id === 'raft/raft-node' ? `${attack};${readReferenceSolution(id, repoRoot)}` : '';
  const chosen = await readSourcesAsWritten('raft/raft-node', repoRoot, read);
  return compileAndSmokeTestRaft(chosen).then(String, ({ message }: Error) => message);
}

const labs: Readonly<Record<string, (attack: string) => Promise<string>>> = {
  'a bank account': (attack) =>
    tryMachine('state-machines/bank-account', "if (command.kind === 'open')", attack, accountCommands(10)),
  'a whole bank': (attack) =>
    tryMachine('capstone/fault-injection', 'export const components', attack, ['a1 on day 1: open Ana']),
  'a Raft server': tryRaft,
};

describe.each(Object.entries(labs))('%s that attacks', (_, messageFor) => {
  it.each(Object.entries(attacks))('and %s has no effect, and gets an error', async (_, attack) => {
    expect(await messageFor(attack())).toMatch(/\.ts:\d+: ReferenceError: process is not defined\./);
    expect(existsSync(file)).toBe(false);
    expect(connections).toBe(0);
  });
});

it('says which modules a Raft server may import', async () => {
  expect(await tryRaft("import 'node:fs'")).toContain(
    "exercises/raft/raft-node.ts:1: This file imports 'node:fs', a Node module.",
  );
});
