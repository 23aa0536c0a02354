import { copies } from './replica-divergence.ts';
import { election } from './election.ts';
import { fencing } from './fencing.ts';
import type { Puzzle } from './puzzle.ts';

export const puzzles = { copies, election, fencing } satisfies Readonly<Record<string, Puzzle>>;

export type PuzzleName = keyof typeof puzzles;
