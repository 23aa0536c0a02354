import { describe, expect, it } from 'vitest';
import { parseScenario, runScenario } from '../../sim/index.ts';
import { raftSystem } from '../../systems/raft/cluster.ts';
import { minServers, maxServers } from '../../systems/raft/variant.ts';
import { playheadAt } from '../playhead.ts';
import { indexTrace } from '../trace-index.ts';
import { clusterDiagramFrame, clusterLayout, messagesInFlightAt } from './cluster-lab-diagram.ts';
import { diagramLayouts, layoutWidths } from './diagram.ts';
import { rectAround, rectContains, inflateRect, rectsOverlap } from './geometry.ts';
import { layOutFrame } from './layout.ts';

const sizes = Array.from({ length: maxServers - minServers + 1 }, (_, index) => minServers + index);

describe.each(sizes)('a cluster of %s', (size) => {
  const system = raftSystem({
    servers: Array.from({ length: size }, (_, index) => `n${index + 1}`),
    preVote: false,
  });
  const writes = Array.from({ length: 12 }, (_, index) => `at 50ms client c${index} sends set x 1 to n1`);
  const script = ['seed 1', 'latency 10ms', 'at 0ms fire election of n1', ...writes, 'until 200ms'].join(
    '\n',
  );
  const frames = indexTrace(runScenario(system, parseScenario(script, system)).trace);

  it('shows vote requests, and then the replies', () => {
    const at = (time: number) => messagesInFlightAt(frames, playheadAt(frames, time));
    const others = Array.from({ length: size - 1 }, (_, index) => index + 1);
    expect(at(5)).toEqual(others.map((to) => ({ kind: 'vote', from: 0, to, progress: 0.5 })));
    expect(at(12)).toEqual(others.map((from) => ({ kind: 'reply', from, to: 0, progress: 0.2 })));
  });

  it.each(diagramLayouts)('fits the %s layout, and no link crosses a box', (layout) => {
    const { rects, height, pointOn } = clusterLayout(size, layout);
    rects.forEach((rect, from) => {
      expect(rectContains([0, 0, layoutWidths[layout], height], rect)).toBe(true);
      for (let to = 0; to < from; to++) {
        expect(rectsOverlap(rect, rects[to]!)).toBe(false);
        const dots = [0.1, 0.3, 0.5, 0.7, 0.9].map((fraction) =>
          rectAround(pointOn(from, to, fraction), 1, 1),
        );
        expect(dots.filter((dot) => rects.some((box) => rectsOverlap(dot, box)))).toEqual([]);
      }
    });
    for (const time of [5, 190])
      for (const { rect, status, timer, sections } of layOutFrame(
        clusterDiagramFrame(frames, playheadAt(frames, time), () => 'election'),
        layout,
      ).boxes) {
        expect(timer && rectsOverlap(status!.rect, timer)).toBeFalsy();
        for (const part of [status!, ...sections.flatMap(({ items }) => items)])
          expect(rectContains(inflateRect(rect, -2), part.rect)).toBe(true);
      }
  });
});
