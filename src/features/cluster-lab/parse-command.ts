import { parseScenario, ScenarioError, type Intervention, type ScenarioContext } from '../../sim/index.ts';

/**
 * Parses a scenario command without a time, to be executed immediately.
 *
 * @throws Error that says what's wrong and what to write instead
 */
export function parseLabCommand(line: string, known: ScenarioContext): Intervention {
  const text = line.trim();
  if (/^(at|after)\s/.test(text))
    throw new Error('A command that you enter here runs immediately. Omit the time, for example: crash n1');
  if (/^(scenario|system|seed|nodes|until)\b/.test(text))
    throw new Error(
      `“${text}” only works in a full scenario. Add it in the Script tab, and rerun the scenario.`,
    );
  try {
    const [first] = parseScenario(text, known).script;
    if (first) return first.intervention;
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    throw new Error(error.problems[0]!.message, { cause: error });
  }
  throw new Error('Enter a command, for example: crash n1, or: client c1 sends set x 1 to n1');
}
