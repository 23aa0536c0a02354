import { describe, expect, it } from 'vitest';
import { parseScenario, type ScenarioContext } from './parse.ts';
import { ScenarioError } from './scenario.ts';

const interventionsOf = (text: string) => parseScenario(text).script.map((line) => line.intervention);
const problems = (text: string, known?: ScenarioContext) => {
  try {
    parseScenario(text, known);
  } catch (error) {
    expect(error).toBeInstanceOf(ScenarioError);
    return (error as ScenarioError).problems.map(({ line, message }) => `${line}: ${message}`);
  }
  return [];
};

describe('parseScenario', () => {
  it('reads the head, the script and the end', () => {
    const text = `
      # Comments stand on lines of their own.
      scenario A write is acknowledged and lost
      system naive-register
      seed 7
      nodes n1 n2, n3

      cut n1 -> n2
      at 120ms crash n1
      restart n1
      after 1.5s stop n2
      at 2s after event 57 pause n3
      until 3s`;
    expect(parseScenario(text)).toEqual({
      title: 'A write is acknowledged and lost',
      system: 'naive-register',
      seed: 7,
      nodes: ['n1', 'n2', 'n3'],
      script: [
        { at: 0, intervention: { kind: 'cut', from: 'n1', to: 'n2', directions: 'one' } },
        { at: 120, intervention: { kind: 'crash', node: 'n1' } },
        { at: 120, intervention: { kind: 'restart', node: 'n1' } },
        { at: 1620, intervention: { kind: 'stop', node: 'n2' } },
        { at: 2000, event: 57, intervention: { kind: 'pause', node: 'n3' } },
      ],
      until: 3000,
    });
  });

  it('accepts an empty scenario', () => {
    expect(parseScenario('')).toEqual({ title: '', system: '', seed: 1, nodes: [], script: [], until: null });
    expect(parseScenario('until nothing happens').until).toBeNull();
  });

  it.each<[string, unknown]>([
    ['cut a<->b', { kind: 'cut', from: 'a', to: 'b', directions: 'both' }],
    ['heal  a  ->  b-2', { kind: 'heal', from: 'a', to: 'b-2', directions: 'one' }],
    ['heal everything', { kind: 'heal-all' }],
    ['partition a b | c | d', { kind: 'partition', groups: [['a', 'b'], ['c'], ['d']] }],
    ['crash a after effect 2', { kind: 'crash', node: 'a', point: { after: 2 } }],
    ['crash a after persist', { kind: 'crash', node: 'a', point: { after: 'persist' } }],
    ['crash a before send', { kind: 'crash', node: 'a', point: { before: 'send' } }],
    ['resume a', { kind: 'resume', node: 'a' }],
    ['fire election of a', { kind: 'fire', node: 'a', timer: 'election' }],
    ['client c sends deposit 5 to a', { kind: 'request', client: 'c', to: 'a', command: 'deposit 5' }],
    [
      'client c sends move 5 to bob to a',
      { kind: 'request', client: 'c', to: 'a', command: 'move 5 to bob' },
    ],
    ['client c sends {"put":[1]} to a', { kind: 'request', client: 'c', to: 'a', command: { put: [1] } }],
    ['client c sends 5 to a', { kind: 'request', client: 'c', to: 'a', command: 5 }],
    ['latency 10ms', { kind: 'network', faults: { latency: { kind: 'constant', ms: 10 } } }],
    ['latency 5ms to 1s', { kind: 'network', faults: { latency: { kind: 'uniform', from: 5, to: 1000 } } }],
    [
      'latency about 10ms on a -> b',
      {
        kind: 'network',
        link: { from: 'a', to: 'b', directions: 'one' },
        faults: { latency: { kind: 'exponential', mean: 10 } },
      },
    ],
    ['loss 2.5%', { kind: 'network', faults: { loss: 0.025 } }],
    [
      'duplication 7% on a <-> b',
      { kind: 'network', link: { from: 'a', to: 'b', directions: 'both' }, faults: { duplication: 0.07 } },
    ],
    ['reordering 100%', { kind: 'network', faults: { reordering: 1 } }],
    ['unsynced writes are some on a', { kind: 'disk', node: 'a', faults: { unsynced: 'some' } }],
    ['torn writes 50%', { kind: 'disk', faults: { torn: 0.5 } }],
    ['syncs take 2s on n1', { kind: 'disk', node: 'n1', faults: { syncLatency: 2000 } }],
    ['clock of a is 30ms behind', { kind: 'clock', node: 'a', faults: { offset: -30 } }],
    ['clock of a is right', { kind: 'clock', node: 'a', faults: { offset: 0 } }],
    ['clock of a runs 0.5% fast', { kind: 'clock', node: 'a', faults: { drift: 5_000 } }],
    ['clock of a runs 10% slow', { kind: 'clock', node: 'a', faults: { drift: -100_000 } }],
    ['lose message 2 from a to b', { kind: 'lose', from: 'a', to: 'b', nth: 2 }],
    [
      'duplicate message 2 from a to b after 9ms',
      { kind: 'duplicate', from: 'a', to: 'b', nth: 2, after: 9 },
    ],
    ['delay message 2 from a to b by 9ms', { kind: 'delay', from: 'a', to: 'b', nth: 2, by: 9 }],
    [
      'cuts every 500ms for 50ms to 200ms until 5s',
      { kind: 'random-faults', of: 'cuts', every: 500, duration: [50, 200], until: 5000 },
    ],
  ])('understands: %s', (line, what) => {
    expect(interventionsOf(line)).toEqual([what]);
  });

  it('reports every problem with its line, and says what to write', () => {
    const text = ['seed 1', 'cutt a -> b', '', 'cut a b', 'at 12 crash a', 'loss 10', 'dance'].join('\n');
    expect(problems(text)).toEqual([
      '2: “cutt” is not a command. Write: cut n1 -> n2',
      '4: “cut a b” is not a valid cut command. Write: cut n1 -> n2',
      '5: “12” is not a time. Write: at 120ms crash a',
      '6: “loss 10” is not a valid loss command. Write: loss 10%, or: loss 10% on n1 -> n2',
      expect.stringMatching(/^7: “dance” is not a command. Commands begin with cut, heal, partition, crash,/),
    ]);
    expect(() => parseScenario(text)).toThrow(
      'Line 2: “cutt” is not a command. Write: cut n1 -> n2\nLine 4: ',
    );
  });

  it.each([
    ['seed x', '“x” is not a seed. Write a whole number: seed 7'],
    ['seed 99999999999999999999', '“99999999999999999999” is not a seed.'],
    ['nodes 1 2', '“1” is not a valid name.'],
    ['nodes', 'A simulation needs at least one node.'],
    ['nodes a b a', 'a is listed twice. Remove one.'],
    ['until soon', '“soon” is not a time. Write: until 500ms, or: until nothing happens'],
    ['scenario', 'The scenario needs a title. Write: scenario A write is lost'],
    ['system ../secret', '“../secret” is not a system name. Write one word: system naive-register'],
    ['at 10ms', 'There is no command after “at 10ms”. Write: at 10ms crash n1'],
    ['at', '“at” is not a command.'],
    [
      'crash n1 after lunch',
      '“crash n1 after lunch” is not a valid crash command. Write: crash n1, or: crash n1 after effect 2,',
    ],
    ['loss 150%', 'The loss probability must be between 0 and 1, but received 1.5.'],
    ['latency 20ms to 10ms', 'A latency cannot be from 20 to 10 ms.'],
    [
      'unsynced writes are gone',
      '“unsynced writes are” must be followed by lost, kept or some, but received gone.',
    ],
    ['cut a -> a', 'There is no link from a to itself.'],
    [
      'delay message 0 from a to b by 5ms',
      'Messages on a link are numbered from 1, so there is no message 0.',
    ],
  ])('rejects: %s', (line, message) => {
    expect(problems(line, { nodes: ['a', 'b', 'n1'] })[0]).toContain(message);
  });

  it('rejects a second seed line', () => {
    expect(problems('seed 1\nseed 2')).toEqual(['2: “seed …” appears twice. Delete one of the two lines.']);
  });

  it('checks node names against the nodes line, or else against the system', () => {
    expect(problems('crash c')).toEqual([]);
    expect(problems('nodes a b\ncrash c')).toEqual(['2: There is no node c. The nodes are a, b.']);
    expect(problems('crash c', { nodes: ['a', 'b'] })).toEqual([
      '1: There is no node c. The nodes are a, b.',
    ]);
    expect(problems('nodes c\ncrash c', { nodes: ['a', 'b'] })).toEqual([]);
  });

  it('rejects a client’s command that the system cannot read', () => {
    const readCommand = (text: string) => {
      if (!text.startsWith('put ')) throw new Error('Write: put x 5');
      return text;
    };
    expect(problems('client c sends put x 5 to a', { readCommand })).toEqual([]);
    expect(problems('\nclient c sends pet x 5 to a', { readCommand })).toEqual([
      '2: “pet x 5” is not a command. Write: put x 5',
    ]);
  });
});
