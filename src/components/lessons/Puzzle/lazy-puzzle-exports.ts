/** The entry point of the lazily loaded chunk with the puzzles and their view. */
export { puzzles } from '../../../puzzles/index.ts';
export { ShareablePuzzle } from './ShareablePuzzle.tsx';
