import { parseScenario, ScenarioError, type Intervention, type Known } from '../../sim/index.ts';

/**
 * Reads a line of the scenario language without a time, to carry it out now. @throws Error that says what is wrong, and
 * what to write instead
 */
export function readDeed(line: string, known: Known): Intervention {
  const text = line.trim();
  if (/^(at|after)\s/.test(text))
    throw new Error('A command that you enter here runs immediately. Omit the time, for example: crash n1');
  if (/^(scenario|system|seed|nodes|until)\b/.test(text))
    throw new Error(
      `“${text}” only works in a full scenario. Add it in the Script tab, and rerun the scenario.`,
    );
  try {
    const [done] = parseScenario(text, known).script;
    if (done) return done.do;
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    throw new Error(error.problems[0]!.sentence, { cause: error });
  }
  throw new Error('Enter a command, for example: crash n1, or: client c1 sends set x 1 to n1');
}
