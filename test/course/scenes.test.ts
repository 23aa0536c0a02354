import { expect, it } from 'vitest';
import { importFigure } from './figure-definitions.ts';
import { initialHandleValues, type Scene, type SceneDiagram } from '../../src/figures/scenes/scene.ts';
import { handlePositions, layOutScene, overlap } from '../../src/figures/scenes/layout.ts';
import { sampleValuesOfOneHandle, sampleHandleValues } from './sample-handle-values.ts';
import { figureFiles } from '../../src/plugins/figures/figure-files.ts';
import { describeContent } from './describe-content.ts';

function checkDiagram({ actors, time, arrows = [], marks = [], headline, sentence }: SceneDiagram): void {
  const names = actors.map(({ name }) => name);
  const isInTime = (at: number) => at >= time[0] && at <= time[1];
  const wrong = [
    ...arrows.filter(
      ({ from, to, at }) =>
        !names.includes(from) || !names.includes(to) || at[0] > at[1] || !at.every(isInTime),
    ),
    ...marks.filter(({ on, at }) => !names.includes(on) || !isInTime(at)),
  ];
  expect(wrong).toEqual([]);
  for (const words of [headline, sentence]) expect(words).toMatch(/^\S.*[.?!”]$/);
}

describeContent(figureFiles('scene').keys(), async (name) => {
  const scene = await importFigure<Scene>('scene', name);
  const { description, goal, handles } = scene;
  const start = initialHandleValues(scene);
  const diagrams = sampleHandleValues(scene).map((at) => scene.play(at));

  it('has a short description and goal, and at most four actors', () => {
    expect(description.split(/[.?!]”?(?= |$)/).filter(Boolean).length).toBeLessThanOrEqual(3);
    expect(description.split(' ').length).toBeLessThanOrEqual(45);
    expect(goal.split(' ').length).toBeLessThanOrEqual(14);
    expect(scene.play(start).actors.length).toBeLessThanOrEqual(4);
  });

  it('starts with the goal unmet, and the goal is reachable', () => {
    expect(scene.play(start).isReached).toBe(false);
    expect(diagrams.some(({ isReached }) => isReached)).toBe(true);
  });

  it.each([356, 758])('has no label that is clipped or covers another, at %i px', (width) => {
    for (const at of sampleHandleValues(scene)) {
      const { arrows, marks } = layOutScene(scene.play(at), handlePositions(scene, at), width);
      const labels = [...arrows, ...marks].flatMap(({ text, label }) => (label ? [{ text, ...label }] : []));
      const unreadable = labels.filter(
        (label) =>
          Math.min(label.x, width - label.x) < label.width / 2 ||
          labels.some((other) => other !== label && overlap(label, other)),
      );
      expect(unreadable, JSON.stringify(at)).toEqual([]);
    }
  });

  it('draws a valid diagram for all handle values, and every handle has an effect', () => {
    diagrams.forEach(checkDiagram);
    for (const [name, handle] of Object.entries(handles)) {
      if ('on' in handle) expect(scene.play(start).actors.map(({ name }) => name)).toContain(handle.on);
      const shown = sampleValuesOfOneHandle(handle).map((value) =>
        JSON.stringify(scene.play({ ...start, [name]: value })),
      );
      expect(new Set(shown).size, `“${name}” changes nothing`).toBeGreaterThan(1);
    }
  });
});
