import { useRef } from 'react';
import { useLocation } from '@docusaurus/router';
import type { PuzzleName } from '../../../puzzles/index.ts';
import { StaticFigure } from '../ScenarioFigure/StaticFigure.tsx';
import { useLazyLoad } from '../../ui/useLazyLoad.ts';
import styles from './Puzzle.module.css';

const load = () => import(/* webpackChunkName: "lockstep-puzzles" */ './lazy-chunk.ts');

/**
 * A puzzle from src/puzzles, in which the reader controls the network. The server renders its first frame.
 */
export function Puzzle({ name }: { readonly name: PuzzleName }) {
  const container = useRef<HTMLDivElement>(null);
  const { hash, pathname } = useLocation();
  const loaded = useLazyLoad(container, load);
  return (
    <div ref={container}>
      {loaded ? (
        <loaded.ShareablePuzzle puzzle={loaded.puzzles[name]} {...{ hash, pathname }} />
      ) : (
        <StaticFigure of={{ puzzle: name }} className={styles.late} />
      )}
    </div>
  );
}
