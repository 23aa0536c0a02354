import { systemFor } from '../../systems/raft/systems.ts';
import { run } from '../../grading/sandbox/client.ts';
import { watchScenario } from '../../sim/index.ts';
import { traceBounds } from '../../sim/trace/read.ts';
import type { Answers } from '../exercise/answers.ts';
import { createEngine, pageTurns, type Engine, type Tell } from './engine.ts';
import { nodeExercise } from '../exercise/stored.ts';
import { createAnswerEngine } from './answer-engine.ts';
import { lendNow } from '../exercise/current-solutions.ts';

/** Runs scenarios with the learner’s node, or with the servers that the scenario names. */
export function engineFor(own: Answers | null): (tell: Tell) => Engine {
  if (own === null)
    return (tell) =>
      createEngine(
        (scenario) => watchScenario(systemFor(scenario), scenario, traceBounds.events),
        tell,
        pageTurns(),
      );
  let opened: Promise<Answers> | undefined;
  return (tell) => createAnswerEngine(() => (opened ??= withLent(own)), run, tell, pageTurns());
}

/** A node that imports earlier answers runs with the same parts as in a check. */
async function withLent(own: Answers): Promise<Answers> {
  const node = own[nodeExercise]!;
  if (!node.includes('#exercise/')) return own;
  return { ...(await lendNow(nodeExercise, node)).parts, [nodeExercise]: node };
}
