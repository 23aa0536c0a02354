import { describe, expect, it } from 'vitest';
import { readCommand } from '../../systems/raft/index.ts';
import { parseLabCommand } from './parse-command.ts';

const known = { nodes: ['n1', 'n2', 'n3'], readCommand };

describe('a command that is executed immediately', () => {
  it('is parsed like a line of a scenario', () => {
    expect(parseLabCommand(' cut n1 <-> n2 ', known)).toEqual({
      kind: 'cut',
      from: 'n1',
      to: 'n2',
      directions: 'both',
    });
    expect(parseLabCommand('client c1 sends set x 5 to n2', known)).toMatchObject({
      kind: 'request',
      to: 'n2',
    });
  });

  it.each([
    ['', 'Enter a command, for example: crash n1, or: client c1 sends set x 1 to n1'],
    ['# nothing', 'Enter a command, for example: crash n1, or: client c1 sends set x 1 to n1'],
    [
      'at 20ms crash n1',
      'A command that you enter here runs immediately. Omit the time, for example: crash n1',
    ],
    ['seed 4', '“seed 4” only works in a full scenario. Add it in the Script tab, and rerun the scenario.'],
    ['crahs n1', '“crahs” is not a command. Write: crash n1'],
    ['crash n9', 'There is no node n9.'],
    ['client c1 sends drop x to n1', 'Write: set x 1'],
  ])('explains what is wrong with “%s”', (line, message) => {
    expect(() => parseLabCommand(line, known)).toThrow(message);
  });
});
