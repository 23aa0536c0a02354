import { describe, expect, it } from 'vitest';
import { readCommand } from '../../systems/raft/key-value.ts';
import { parseScenario } from '../../sim/index.ts';
import { scenarioCommandHelp } from './scenario-command-help.ts';

const nodes = ['n1', 'n2', 'n3', 'n4'];
const parse = (line: string) => parseScenario(line, { nodes, readCommand });

describe('the documented scenario commands parse', () => {
  it.each(scenarioCommandHelp)('%s', (line, meaning) => {
    expect(() => parse(line)).not.toThrow();
    for (const [, code] of meaning.matchAll(/`([^`]+)`/g)) {
      // Inline code is a whole command, the ending of this one, or a client's request.
      const lines = [
        code!,
        line.replace(/ after \w+$/, ` ${code}`),
        line.replace('->', code!),
        line.replace(/sends .* to n1/, `sends ${code} to n1`),
      ];
      expect(
        lines.some((each) => each !== line && !throws(() => parse(each))),
        code,
      ).toBe(true);
    }
  });
});

function throws(act: () => unknown): boolean {
  try {
    act();
    return false;
  } catch {
    return true;
  }
}
