import { existsSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parseScenario, printScenario, runScenario, formatRun } from '../../src/sim/index.ts';
import { loadSystem, readScenarios } from './scenarios.ts';
import { readText } from '../../src/lib/node/read-text.ts';

describe.each(readScenarios())('$path', (file) => {
  it('matches its .out transcript', async () => {
    expect(existsSync(file.transcript), 'Run: npm run maintain -- generate examples').toBe(true);
    const system = await loadSystem(file);
    expect(
      formatRun(runScenario(system, parseScenario(file.text, system))),
      'If you intended this change, run npm run maintain -- generate examples, and read the difference',
    ).toBe(readText(file.transcript));
  });

  it('survives printing and parsing', async () => {
    const scenario = parseScenario(file.text, await loadSystem(file));
    expect(parseScenario(printScenario(scenario))).toEqual(scenario);
  });
});
