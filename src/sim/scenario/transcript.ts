import { tellJudgement } from '../check-result.ts';
import { formatTrace } from '../trace/format.ts';
import type { ScenarioRun } from './run.ts';

/** The text of the `.out` file next to a scenario: a sentence for each event, and whether every promise was kept. */
export const formatRun = ({ trace, judgement }: ScenarioRun): string =>
  `${formatTrace(trace)}\n${tellJudgement(judgement)}\n`;
