import { useRef } from 'react';
import { useLocation } from '@docusaurus/router';
import type { PuzzleName } from '../../../puzzles/index.ts';
import { Still } from '../ScenarioFigure/StaticFigure.tsx';
import { useLate } from '../../ui/useLazyLoad.ts';
import styles from './Puzzle.module.css';

const load = () => import(/* webpackChunkName: "lockstep-puzzles" */ './allPuzzles.ts');

/** A game of src/puzzles that opens a lesson: the reader is the network. */
export function Puzzle({ name }: { readonly name: PuzzleName }) {
  const place = useRef<HTMLDivElement>(null);
  const { hash, pathname } = useLocation();
  const parts = useLate(place, load);
  return (
    <div ref={place}>
      {parts ? (
        <parts.LinkedPuzzle puzzle={parts.puzzles[name]} {...{ hash, pathname }} />
      ) : (
        <Still of={{ puzzle: name }} className={styles.late} />
      )}
    </div>
  );
}
