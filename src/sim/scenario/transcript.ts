import { tellJudgement } from '../check-result.ts';
import { tellTrace } from '../trace/format.ts';
import type { ScenarioRun } from './run.ts';

/** The text of the `.out` file next to a scenario: a sentence for each event, and whether every promise was kept. */
export const tellRun = ({ trace, judgement }: ScenarioRun): string =>
  `${tellTrace(trace)}\n${tellJudgement(judgement)}\n`;
