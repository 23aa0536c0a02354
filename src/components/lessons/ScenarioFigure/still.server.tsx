import type { ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { puzzles, type PuzzleName } from '../../../puzzles/index.ts';
import { demos } from '../../../demos/index.ts';
import { diagramNamed } from '../../../diagrams/index.ts';
import { scenes } from '../../../scenes/index.ts';
import type { Scene } from '../../../scenes/scene.ts';
import { runShop } from '../../../systems/shop/run.ts';
import { allShops } from '../../../systems/shop/shops.ts';
import { openingAt } from '../../../figures/playhead.ts';
import { runText } from '../../../systems/registry.ts';
import { sentenceOf } from '../../../figures/describe-event.ts';
import { indexTrace } from '../../../figures/trace-index.ts';
import { buildTimelineModel } from '../../../figures/timeline/view-model.ts';
import { tellJudgement } from '../../../sim/check-result.ts';
import { comparedBy } from '../../../features/shop-comparison/comparison.ts';
import {
  firstFault,
  defaultSetting,
  switchesOf,
} from '../../../features/shop-comparison/comparison-state.ts';
import { PuzzleView } from '../Puzzle/PuzzleView.tsx';
import { DemoView } from '../Demo/DemoView.tsx';
import { SceneView } from '../Scene/SceneView.tsx';
import { OutcomeTable } from '../../shop-comparison/OutcomeTable.tsx';
import { Waits } from '../../shop-comparison/Waits.tsx';
import { Diagrams } from '../../figures/LiveDiagram/DiagramView.tsx';
import { StillRun } from '../../figures/Timeline/StillRun.tsx';

export interface StillOptions {
  readonly text: string;
  readonly hidden: readonly string[];
  readonly at?: number;
  readonly find?: string;
  readonly isPaused: boolean;
}

/**
 * The picture that is shown without JavaScript and until the live one has loaded, in a wide version and one for
 * phones. Only the server draws it.
 */
export function stillOf(
  still: StillOptions | Architectures | OfScene | OfDemo | OfDiagrams | OfPuzzle,
): string {
  if ('text' in still) return runStill(still);
  if ('scene' in still) return sceneStill(still);
  if ('diagrams' in still)
    return renderToStaticMarkup(<Diagrams diagrams={still.diagrams.map(diagramNamed)} />);
  if ('demo' in still) return demoStill(still);
  return 'puzzle' in still ? puzzleStill(still.puzzle) : comparisonStill();
}

type Architectures = { readonly picture: 'architectures' };
type OfScene = { readonly scene: string };
type OfDemo = { readonly demo: string };
type OfDiagrams = { readonly diagrams: readonly string[] };
type OfPuzzle = { readonly puzzle: PuzzleName };

const widths = { wide: 758, narrow: 356 } as const;

function sceneNamed(name: string): Scene {
  const scene = scenes[name];
  if (!scene) throw new Error(`There is no scene “${name}”. Add it to src/scenes/index.ts.`);
  return scene;
}

function sceneStill({ scene: name }: OfScene): string {
  const scene = sceneNamed(name);
  return renderToStaticMarkup(inBothWidths((width) => <SceneView {...{ scene, width }} />));
}

function demoStill({ demo: name }: OfDemo): string {
  const demo = demos[name];
  if (!demo) throw new Error(`There is no demo “${name}”. Add it to src/demos/index.ts.`);
  return renderToStaticMarkup(inBothWidths((width) => <DemoView {...{ demo, width }} lesson="" />));
}

const puzzleStill = (name: PuzzleName): string => renderToStaticMarkup(<PuzzleView puzzle={puzzles[name]} />);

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

function runStill({ text, at, find, hidden, isPaused }: StillOptions): string {
  const { scenario, trace, judgement } = runText(text);
  const broken = judgement.kind === 'broken' ? tellJudgement(judgement) : undefined;
  const frames = indexTrace(trace, undefined, scenario.until ?? 0);
  const now = openingAt(frames, at, find, (event) => sentenceOf(frames, event), isPaused);
  const story = buildTimelineModel(frames, { hidden });
  return renderToStaticMarkup(
    inBothWidths((width, name) => (
      <StillRun {...{ story, now, width, broken, isPaused }} isDown={name === 'narrow'} />
    )),
  );
}

/** Readers without JavaScript get the answers too: they are computed when the page is built. */
function comparisonStill(): string {
  const runs = new Map(
    allShops.map((shop) => [shop.name, comparedBy(runShop(shop, { faults: switchesOf([firstFault]) }))]),
  );
  return renderToStaticMarkup(
    <>
      <Waits runs={runs} architecture={defaultSetting.architecture} />
      <details>
        <summary>All results</summary>
        <OutcomeTable runs={runs} architecture={defaultSetting.architecture} isStale={false} />
      </details>
    </>,
  );
}
