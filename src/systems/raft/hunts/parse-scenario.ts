import { parseScenario, ScenarioError, type NodeId, type Scenario } from '../../../sim/index.ts';
import type { Hunt } from './hunt.ts';
import { huntSystemName, buildHuntSystem } from './hunts.ts';

/** Why a scenario isn't a solution, and the line that causes it, if there is one. */
export interface HuntProblem {
  readonly message: string;
  /** The first line is 1. */
  readonly line?: number;
}

/**
 * Limits on a scenario; `until` is in milliseconds. The longest known solution has nine commands and takes
 * 150 ms.
 */
export const huntLimits = { lines: 60, until: 10_000, events: 5_000 };

/** Parses a learner's scenario. Returns the problem instead if it can't run on the hunt's cluster. */
export function parseHuntScenario(hunt: Hunt, text: string): Scenario | HuntProblem {
  if (text.trim() === '') return { message: 'This file is empty. Reset restores the starter code.' };
  const { nodes, readCommand } = buildHuntSystem(hunt);
  try {
    const scenario = parseScenario(text, { nodes, readCommand });
    return validate(hunt, scenario, nodes, text) ?? { ...scenario, system: huntSystemName(hunt) };
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    const [first, ...others] = error.problems;
    const otherMessages = others.map(({ line, message }) => `Line ${line}: ${message}`);
    return { line: first!.line, message: [first!.message, ...otherMessages].join('\n') };
  }
}

function validate(
  hunt: Hunt,
  { system, nodes, script, until }: Scenario,
  servers: readonly NodeId[],
  text: string,
): HuntProblem | undefined {
  const lineMatching = (pattern: RegExp) => text.split('\n').findIndex((line) => pattern.test(line)) + 1;
  const expected = huntSystemName(hunt);
  if (system !== '' && system !== expected)
    return {
      line: lineMatching(/^\s*system\b/),
      message: `This bug hunt uses a different cluster. Write: system ${expected}`,
    };
  if (nodes.length > 0 && nodes.toSorted().join() !== servers.join())
    return {
      line: lineMatching(/^\s*nodes\b/),
      message: `This cluster has the servers ${servers.join(', ')}. Delete the line “nodes …”.`,
    };
  const unknownNode = findUnknownNode(script, servers);
  if (unknownNode !== undefined)
    return {
      line: lineMatching(new RegExp(`^[^#]*\\b${unknownNode}\\b`)),
      message: `There is no server ${unknownNode}, and no client of this name sends a request. The servers are ${servers.join(', ')}.`,
    };
  if (until === null)
    return {
      message: 'This run would never end, because a leader sends heartbeats forever. Write: until 1s',
    };
  if (until > huntLimits.until)
    return {
      line: lineMatching(/^\s*until\b/),
      message: `This run is too long. The limit is ${huntLimits.until / 1000} seconds. Write: until 1s`,
    };
  return script.length > huntLimits.lines
    ? {
        message: `This scenario has ${script.length} commands, but the limit is ${huntLimits.lines}. Remove the ones that aren’t needed to trigger the bug.`,
      }
    : undefined;
}

/**
 * The first name that is neither a server nor a client. The parser accepts any name at the end of a link,
 * because it can be a client's.
 */
function findUnknownNode(script: Scenario['script'], servers: readonly NodeId[]): NodeId | undefined {
  const known = new Set([
    ...servers,
    ...script.flatMap(({ intervention }) => (intervention.kind === 'request' ? [intervention.client] : [])),
  ]);
  return script
    .flatMap(({ intervention }): readonly NodeId[] => {
      if (intervention.kind === 'partition') return intervention.groups.flat();
      if (intervention.kind === 'network')
        return intervention.link ? [intervention.link.from, intervention.link.to] : [];
      return 'from' in intervention ? [intervention.from, intervention.to] : [];
    })
    .find((name) => !known.has(name));
}
