import { replicaDivergencePuzzle } from './replica-divergence.ts';
import { electionPuzzle } from './election.ts';
import { fencingPuzzle } from './fencing.ts';
import type { Puzzle } from './puzzle.ts';

export const puzzles = {
  copies: replicaDivergencePuzzle,
  election: electionPuzzle,
  fencing: fencingPuzzle,
} satisfies Readonly<Record<string, Puzzle>>;

export type PuzzleName = keyof typeof puzzles;
