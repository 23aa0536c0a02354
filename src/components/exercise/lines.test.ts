import { describe, expect, it } from 'vitest';
import { readCommand } from '../../systems/raft/key-value.ts';
import { parseScenario } from '../../sim/index.ts';
import { scenarioLines } from './lines.ts';

const nodes = ['n1', 'n2', 'n3', 'n4'];
const isRead = (line: string) => parseScenario(line, { nodes, readCommand });

describe('the lines that a scenario may have', () => {
  it.each(scenarioLines)('%s', (line, meaning) => {
    expect(() => isRead(line)).not.toThrow();
    for (const [, code] of meaning.matchAll(/`([^`]+)`/g)) {
      // A whole line, the end of this one, or a client's command.
      const lines = [
        code!,
        line.replace(/ after \w+$/, ` ${code}`),
        line.replace('->', code!),
        line.replace(/sends .* to n1/, `sends ${code} to n1`),
      ];
      expect(
        lines.some((each) => each !== line && !throws(() => isRead(each))),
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
