import type { ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { demos, diagrams, puzzles, scenes } from '@generated/lockstep-figures/default/all';
import { runRegisteredScenario } from '../../../systems/registry.ts';
import { PuzzleView } from '../Puzzle/PuzzleView.tsx';
import { DemoView } from '../Demo/DemoView.tsx';
import { SceneView } from '../Scene/SceneView.tsx';
import { SideBySideDiagrams } from '../../figures/LiveDiagram/DiagramView.tsx';
import { ScenarioDiagram, type ScenarioExcerpt } from './ScenarioDiagram.tsx';

type StaticRunOptions = ScenarioExcerpt & { readonly text: string };

/**
 * Renders the HTML that is shown without JavaScript and until the interactive figure has loaded, in a wide
 * version and one for phones. Runs only on the server.
 */
export function renderStaticFigure(
  options: StaticRunOptions | SceneSource | DemoSource | DiagramsSource | PuzzleSource,
): string {
  if ('text' in options) return renderRun(options);
  if ('scene' in options) return renderScene(options);
  if ('diagrams' in options)
    return renderToStaticMarkup(
      <SideBySideDiagrams diagrams={options.diagrams.map((name) => diagrams[name]!)} />,
    );
  if ('demo' in options) return renderDemo(options);
  return renderPuzzle(options.puzzle);
}

type SceneSource = { readonly scene: string };
type DemoSource = { readonly demo: string };
type DiagramsSource = { readonly diagrams: readonly string[] };
type PuzzleSource = { readonly puzzle: string };

const widths = { wide: 758, narrow: 356 } as const;

function renderScene({ scene: name }: SceneSource): string {
  const scene = scenes[name]!;
  return renderToStaticMarkup(inBothWidths((width) => <SceneView {...{ scene, width }} />));
}

function renderDemo({ demo: name }: DemoSource): string {
  const demo = demos[name]!;
  return renderToStaticMarkup(inBothWidths((width) => <DemoView {...{ demo, width }} lesson="" />));
}

const renderPuzzle = (name: string): string => renderToStaticMarkup(<PuzzleView puzzle={puzzles[name]!} />);

/** A wide version, and one for phones. */
const inBothWidths = (draw: (width: number, name: string) => ReactNode) => (
  <>
    {Object.entries(widths).map(([name, width]) => (
      <div key={name} data-width={name}>
        {draw(width, name)}
      </div>
    ))}
  </>
);

const renderRun = ({ text, ...excerpt }: StaticRunOptions): string =>
  renderToStaticMarkup(<ScenarioDiagram {...excerpt} run={runRegisteredScenario(text)} />);
