import { describe, expect, it } from 'vitest';
import { parseScenario, runScenario } from '../../sim/index.ts';
import { raftSystem } from '../../systems/raft/cluster.ts';
import { minServers, maxServers } from '../../systems/raft/variant.ts';
import { clusterFrameAt } from '../cluster/frame.ts';
import { playheadAt } from '../playhead.ts';
import { indexTrace } from '../trace-index.ts';
import {
  clusterDiagramFrame,
  clusterLayout,
  drawTraffic,
  placeMessageLabels,
} from './cluster-lab-diagram.ts';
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

  const { nodes } = frames.trace;
  const flightsAt = (time: number) => clusterFrameAt(frames, playheadAt(frames, time)).flights;

  it('draws a solid arrow for each vote request, and then a dashed one for each reply', () => {
    const countsAt = (time: number) =>
      Object.entries(drawTraffic(clusterLayout(nodes, 'wide'), flightsAt(time))).flatMap(([part, path]) =>
        path ? [`${path.split('M').length - 1} ${part}`] : [],
      );
    expect(countsAt(5)).toEqual([`${size - 1} requests`, `${size - 1} arrowheads`]);
    expect(countsAt(12)).toEqual([`${size - 1} replies`, `${size - 1} arrowheads`]);
  });

  it('labels messages without covering a box or another label', () => {
    const places = clusterLayout(nodes, 'wide');
    const labelsAt = (time: number) =>
      placeMessageLabels(places, flightsAt(time)).flatMap(({ label }) => label ?? []);
    expect(labelsAt(5).map(({ text }) => text)).toEqual(nodes.slice(1).map(() => 'RequestVote'));
    for (let time = 0; time < 60; time++) {
      const rects = [...places.rects, ...labelsAt(time).map(({ rect }) => rect)];
      expect(
        rects.filter((rect, index) => rects.slice(0, index).some((other) => rectsOverlap(rect, other))),
      ).toEqual([]);
    }
  });

  it.each(diagramLayouts)('fits the %s layout, and no link crosses a box', (layout) => {
    const { rects, height, pointOn } = clusterLayout(nodes, layout);
    rects.forEach((rect, from) => {
      expect(rectContains([0, 0, layoutWidths[layout], height], rect)).toBe(true);
      for (let to = 0; to < from; to++) {
        expect(rectsOverlap(rect, rects[to]!)).toBe(false);
        const dots = [0.1, 0.3, 0.5, 0.7, 0.9].map((fraction) =>
          rectAround(pointOn({ from: nodes[from]!, to: nodes[to]! }, fraction), 1, 1),
        );
        expect(dots.filter((dot) => rects.some((box) => rectsOverlap(dot, box)))).toEqual([]);
      }
    });
    for (const time of [5, 190])
      for (const { rect, status, timer, sections } of layOutFrame(
        clusterDiagramFrame(frames, playheadAt(frames, time), layout, () => 'election'),
        layout,
      ).boxes) {
        expect(timer && rectsOverlap(status!.rect, timer)).toBeFalsy();
        for (const part of [status!, ...sections.flatMap(({ items }) => items)])
          expect(rectContains(inflateRect(rect, -2), part.rect)).toBe(true);
      }
  });
});
