import { existsSync } from 'node:fs';
import { exerciseFilePaths, readExerciseMetadata } from '../../catalogue/catalogue.ts';
import { statisticsOf, type Verdict } from '../../grading/verdict/verdict.ts';

/** The lines that the terminal prints for a solved exercise: its statistics, its lab and its debrief, if it has them. */
export function formatReward(verdict: Verdict, root: string): string[] {
  const id = verdict.exercise;
  const { about, debrief } = exerciseFilePaths(id, root);
  const lab = existsSync(about) ? readExerciseMetadata(id, root).lab : undefined;
  return [
    ...statisticsOf(verdict),
    ...(lab === undefined ? [] : [`Run it on real processes: ${lab}`]),
    ...(existsSync(debrief) ? [`Read the debrief: ${debrief.slice(root.length + 1)}`] : []),
  ];
}
