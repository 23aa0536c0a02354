import { existsSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parseScenario, printScenario, runScenario, formatRun } from '../../src/sim/index.ts';
import { loadSystem, readScenario, scenarioPaths } from './scenarios.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { describeContent } from './describe-content.ts';

describeContent(scenarioPaths(), (path) => {
  const file = readScenario(path);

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
