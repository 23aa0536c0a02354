import { expect, it } from 'vitest';
import { append, apply, parseScenario, runScenario, type System } from '../../sim/index.ts';
import { indexTrace } from '../trace-index.ts';
import { describeFrame, messageText } from './describe.ts';
import type { DiagramArchitecture, Rect } from './diagram.ts';
import { buildDiagramFrame } from './frame.ts';
import { snapshotAt } from './system-snapshot.ts';

/** Logs each command, applies it, and keeps a count that it recovers from the log. */
const system: System<number, never, string> = {
  nodes: ['n1'],
  program: () => ({
    init: () => 0,
    step(count, input) {
      if (input.kind === 'start')
        return { state: ((input.disk['log'] ?? []) as string[]).length, effects: [] };
      if (input.kind !== 'request') return { state: count, effects: [] };
      return { state: count + 1, effects: [append('log', input.command), apply(count + 1, input.command)] };
    },
  }),
};

const at = (rect: Rect) => ({ wide: rect, narrow: rect });
const architecture: DiagramArchitecture = {
  height: { wide: 400, narrow: 400 },
  groups: [{ name: 'Member', ...at([0, 0, 300, 250]) }],
  boxes: [
    { id: 'n1', name: 'Node', kind: 'service', ...at([10, 30, 150, 60]) },
    {
      id: 'machine',
      of: 'n1',
      name: 'Machine',
      kind: 'part',
      ...at([10, 150, 150, 60]),
      show: (count: number) => ({ sections: [{ storage: 'memory', value: `${count}` }] }),
      apply: (command: string) => `apply ${command}`,
    },
    {
      id: 'log',
      of: 'n1',
      name: 'Log',
      kind: 'store',
      ...at([10, 300, 150, 90]),
      show: (_: unknown, disk) => ({
        sections: [{ storage: 'disk', rows: ((disk['log'] ?? []) as string[]).map((text) => ({ text })) }],
      }),
      write: (command: string) => `write ${command}`,
      read: () => 'replay',
    },
  ],
  arrows: [],
  label: () => null,
};

function frameAt(time: number, ...faults: string[]) {
  const script = ['latency 10ms', 'syncs take 10ms', 'at 10ms client c sends a to n1', ...faults];
  const { trace } = runScenario(system, parseScenario(script.join('\n'), system));
  const frame = buildDiagramFrame(architecture, snapshotAt(indexTrace(trace), time));
  return { messages: frame.messages.map(messageText), lines: describeFrame(frame) };
}

it('shows a write on its way, and then in the store', () => {
  expect(frameAt(25).messages).toEqual(['write a']);
  expect(frameAt(25).lines).toContain('Log. Disk: empty.');
  expect(frameAt(35).messages).toEqual(['apply a']);
  expect(frameAt(35).lines).toContain('Log. Disk: a.');
  expect(frameAt(45).messages).toEqual([]);
});

it('loses a write whose node crashes before the sync', () => {
  expect(frameAt(25, 'at 25ms crash n1').messages).toEqual(['write a (lost)']);
  expect(frameAt(50, 'at 25ms crash n1').lines).toContain('Log. Disk: empty.');
});

it('empties the memory of a crashed node and its parts, and keeps the disk', () => {
  expect(frameAt(60, 'at 50ms crash n1').lines).toEqual([
    'Node: Crashed.',
    'Machine: Crashed. Memory: erased.',
    'Log. Disk: a.',
    'Member consists of Node and Machine.',
  ]);
});

it('shows the read after a restart', () => {
  const faults = ['at 50ms crash n1', 'at 70ms restart n1'];
  expect(frameAt(75, ...faults).messages).toEqual(['replay']);
  expect(frameAt(75, ...faults).lines).toContain('Machine: Recovering. Memory: empty.');
  expect(frameAt(80, ...faults).lines).toContain('Machine. Memory: 1.');
});
