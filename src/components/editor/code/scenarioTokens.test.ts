import { describe, expect, it } from 'vitest';
import { countScenarioCommands, tokenizeScenarioLine } from './scenarioTokens.ts';

const tokensOf = (line: string) =>
  tokenizeScenarioLine(line)
    .map(({ kind, from, to }) => `${kind}:${line.slice(from, to)}`)
    .join(' ');

describe('tokenizeScenarioLine', () => {
  it.each([
    ['# at 20ms crash n1', 'comment:# at 20ms crash n1'],
    ['seed 7', 'keyword:seed number:7'],
    ['scenario A vote at 20ms', 'keyword:scenario number:20ms'],
    ['crash n1 after persist', 'keyword:crash property:n1'],
    ['at 1.5s cut n1 <-> n2', 'keyword:at number:1.5s keyword:cut property:n1 punctuation:<-> property:n2'],
    [
      'at 20ms after event 57 partition n1 | n2',
      'keyword:at number:20ms keyword:after keyword:event number:57 keyword:partition property:n1 punctuation:| property:n2',
    ],
    ['  loss 10%', 'keyword:loss number:10%'],
    ['', ''],
  ])('tokenizes “%s”', (line, words) => {
    expect(tokensOf(line)).toBe(words);
  });
});

const solution = `# A cluster of three.
# Make it break a promise.
#
system hunt-lighthouse
seed 1

# n2 votes twice.
at 20ms crash n2
restart n2
until 1s
`;

it('counts the commands of a scenario', () => {
  expect(countScenarioCommands(solution)).toBe(2);
});
