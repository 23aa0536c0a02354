import { afterEach, expect, it, vi } from 'vitest';
import diagram from '../../docs/03-raft/03-leader-election/raft-election.diagram.ts';
import { simulateDiagramCase } from '../../src/figures/diagram/fault-injection.ts';
import { runSolutionInDiagram, type DiagramRunResult } from '../../src/features/exercise/run-in-diagram.ts';

afterEach(() => void vi.restoreAllMocks());

const { exercise, system } = diagram.solution!;
const of = diagram.cases.find((each) => each.system === system)!;
const trace = simulateDiagramCase(of, []);
const tooLarge = { problem: expect.stringContaining('too much data to draw') };

/** @param msPerReading how far the clock advances each time it is read */
function resultWith(undelivered: number, msPerReading = 0): DiagramRunResult | undefined {
  let now = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => (now += msPerReading));
  const first = trace.events.findIndex(({ kind }) => kind === 'send');
  const extra = Array.from({ length: undelivered }, (_, nth) => ({ ...trace.events[first], id: 1e6 + nth }));
  const events = [
    ...trace.events.slice(0, first + 1),
    ...extra,
    ...(undelivered ? [] : trace.events.slice(first + 1)),
  ];
  let result: DiagramRunResult | undefined;
  runSolutionInDiagram(
    { diagram, diagramCase: of, faults: [] },
    { [exercise]: '' },
    (_request, onEvent) => {
      onEvent({ kind: 'result', value: { trace: { ...trace, events }, unfinished: [] } });
      onEvent({ kind: 'ended', end: { status: 'finished', ms: 1 } });
      return { stop() {} };
    },
    (each) => (result = each),
  );
  return result;
}

it('draws the run of a correct solution', () => expect(resultWith(0)).toHaveProperty('steps'));

it.each([1_000, 6_000])('refuses to draw %i messages in flight', (count) =>
  expect(resultWith(count)).toEqual(tooLarge),
);

it('gives up when computing the steps takes too long', () => expect(resultWith(0, 1_000)).toEqual(tooLarge));
