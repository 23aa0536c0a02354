import { useRef, useState } from 'react';
import { puzzles } from '@generated/lockstep-figures/default/loaders';
import { ServerRenderedFigure } from '../ScenarioFigure/ServerRenderedFigure.tsx';
import { useLazyLoad } from '../../ui/useLazyLoad.ts';
import styles from './Puzzle.module.css';

const load = (name: string) => () =>
  Promise.all([import(/* webpackChunkName: "lockstep-puzzle" */ './PuzzleView.tsx'), puzzles[name]!()]).then(
    ([{ PuzzleView }, puzzle]) => ({ PuzzleView, puzzle }),
  );

/**
 * A puzzle from `<name>.puzzle.ts`, in which the reader controls the network. The server renders its first frame.
 */
export function Puzzle({ name }: { readonly name: string }) {
  const container = useRef<HTMLDivElement>(null);
  const [loadPuzzle] = useState(() => load(name));
  const loaded = useLazyLoad(container, loadPuzzle);
  return (
    <div ref={container} id={`puzzle-${name}`} data-interactive>
      {loaded ? (
        <loaded.PuzzleView puzzle={loaded.puzzle} />
      ) : (
        <ServerRenderedFigure figure={{ puzzle: name }} className={styles.placeholder} />
      )}
    </div>
  );
}
