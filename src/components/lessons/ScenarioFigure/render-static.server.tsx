import type { ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { demos, diagrams, puzzles, scenes } from '@generated/lockstep-figures/default/all';
import { runRegisteredScenario } from '../../../systems/registry.ts';
import { PuzzleView } from '../Puzzle/PuzzleView.tsx';
import { DemoView } from '../Demo/DemoView.tsx';
import { SceneView } from '../Scene/SceneView.tsx';
import { SideBySideDiagrams } from '../../figures/LiveDiagram/DiagramView.tsx';
import { ScenarioDiagram, type ScenarioExcerpt } from './ScenarioDiagram.tsx';

type StaticFigure =
  | (ScenarioExcerpt & { readonly text: string })
  | { readonly scene: string }
  | { readonly demo: string }
  | { readonly diagrams: readonly string[] }
  | { readonly puzzle: string };

/**
 * Renders the HTML that is shown without JavaScript and until the interactive figure has loaded, in a wide
 * version and one for phones. Runs only on the server.
 */
export const renderStaticFigure = (figure: StaticFigure): string => renderToStaticMarkup(drawFigure(figure));

function drawFigure(figure: StaticFigure): ReactNode {
  if ('text' in figure) {
    const { text, ...excerpt } = figure;
    return <ScenarioDiagram {...excerpt} run={runRegisteredScenario(text)} />;
  }
  if ('scene' in figure)
    return inBothWidths((width) => <SceneView scene={scenes[figure.scene]!} width={width} />);
  if ('diagrams' in figure)
    return <SideBySideDiagrams diagrams={figure.diagrams.map((name) => diagrams[name]!)} />;
  if ('demo' in figure)
    return inBothWidths((width) => <DemoView demo={demos[figure.demo]!} width={width} lesson="" />);
  return <PuzzleView puzzle={puzzles[figure.puzzle]!} />;
}

const widths = { wide: 758, narrow: 356 } as const;

/** A wide version, and one for phones. */
const inBothWidths = (draw: (width: number) => ReactNode) => (
  <>
    {Object.entries(widths).map(([name, width]) => (
      <div key={name} data-width={name}>
        {draw(width)}
      </div>
    ))}
  </>
);
