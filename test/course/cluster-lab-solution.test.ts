import { beforeAll, describe, expect, it } from 'vitest';
import { readReferenceSolution, readDependencySources } from '../../src/catalogue/catalogue.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { collectSolutions, type SolutionSources } from '../../src/features/exercise/run-in-sandbox.ts';
import { parseScenario, watchScenario, type Scenario } from '../../src/sim/index.ts';
import type { EngineFailure, EngineRunProgress } from '../../src/features/cluster-lab/simulation-engine.ts';
import type { SandboxProgramRunner } from '../../src/features/exercise/run-in-sandbox.ts';
import { violationsIn } from '../../src/features/cluster-lab/invariant-monitor.ts';
import { raftNodeExerciseId } from '../../src/grading/verdict/sources-as-written.ts';
import { createLearnerRaftEngine } from '../../src/features/cluster-lab/learner-raft-engine.ts';
import { createNodeProgramRunner } from '../../src/features/cli/node-program-runner.ts';
import { systemFor } from '../../src/systems/raft/systems.ts';

/** The cluster lab runs a learner's Raft node in the same sandbox as an exercise. */
let run: SandboxProgramRunner;
beforeAll(async () => {
  run = await createNodeProgramRunner();
});

const scenario = parseScenario(
  'system raft\nseed 4\nnodes n1 n2 n3 n4 n5\nat 400ms client c1 sends set x 1 to n1\n',
  systemFor({ system: 'raft', nodes: [] }),
);

const runSolution = (
  solution: string,
  until = 1_000,
  of: Scenario = scenario,
  dependencies: SolutionSources = {},
) =>
  new Promise<EngineRunProgress | EngineFailure>((resolve) => {
    const turns = { now: () => 0, schedule: () => () => {} };
    const solutions = { ...dependencies, [raftNodeExerciseId]: solution };
    createLearnerRaftEngine(solutions, run, resolve, turns).runUntil(of, until);
  });

const referenceNode = `
import { isRead, keyValueStore, raftServer } from '#course/raft';
export const raftNode = raftServer(keyValueStore, { isRead });
`;

describe('the learner’s node in the cluster lab', () => {
  it('gives exactly the same run as the course’s node if it behaves in the same way', async () => {
    const result = (await runSolution(referenceNode)) as EngineRunProgress;
    const { until } = result.recording;
    const watched = watchScenario(systemFor(scenario), scenario);
    watched.advanceTo(until);
    expect(result.recording).toEqual(watched.recording());
    expect(violationsIn(result.invariants)).toEqual([]);
    expect(result.recording.trace.clients).toEqual(['c1']);
  });

  it('has the interface that the exercise asks for', async () => {
    const { recording, invariants } = (await runSolution(
      readReferenceSolution(raftNodeExerciseId, repoRoot),
      1_000,
      scenario,
      readDependencySources(raftNodeExerciseId, repoRoot),
    )) as EngineRunProgress;
    expect(violationsIn(invariants)).toEqual([]);
    expect(recording.trace.events.some(({ kind }) => kind === 'return')).toBe(true);
  });

  it('names the file and the line of an earlier stage that throws', async () => {
    const { invariants } = (await runSolution(
      readReferenceSolution(raftNodeExerciseId, repoRoot),
      1_000,
      scenario,
      {
        ...readDependencySources(raftNodeExerciseId, repoRoot),
        'raft/persist-before-reply': 'export function finishStep() {\n  throw new Error("no disk");\n}',
      },
    )) as EngineRunProgress;
    expect(violationsIn(invariants)[0]?.message).toContain(
      'Error: no disk (persist-before-reply.ts, line 2)',
    );
  });

  it('that votes for every candidate breaks an invariant', async () => {
    const generous = referenceNode.replace(
      '{ isRead }',
      '{ isRead, preVote: false, rules: { grantVote: () => true } }',
    );
    const split = parseScenario('system raft\nseed 1\nfire election of n1\nfire election of n2\nuntil 1s');
    const { invariants } = (await runSolution(generous, 1_000, split)) as EngineRunProgress;
    expect(violationsIn(invariants)[0]?.invariant).toBe('One vote per term');
  });

  it.each([
    ['', 'This file doesn’t export a raftNode with init and step.'],
    ['export const raftNode = () => 1;', 'This file doesn’t export a raftNode with init and step.'],
    ['export const raftNode = {', 'Unexpected token'],
    ['throw new Error("not yet");', 'not yet (raft-node.ts, line 1)'],
  ])('is rejected if the file contains “%s”', async (solution, message) => {
    expect(await runSolution(solution)).toMatchObject({ message: expect.stringContaining(message) });
  });

  it('uses the learner’s solutions to other exercises', async () => {
    const withPart = `import { generous } from '#exercise/raft/request-vote';
${referenceNode.replace('{ isRead }', '{ isRead, preVote: false, rules: { grantVote: generous } }')}`;
    const dependency = 'export const generous = () => true;';
    const split = parseScenario('system raft\nseed 1\nfire election of n1\nfire election of n2\nuntil 1s');
    const { invariants } = (await runSolution(withPart, 1_000, split, {
      'raft/request-vote': dependency,
    })) as EngineRunProgress;
    expect(violationsIn(invariants)[0]?.invariant).toBe('One vote per term');
    expect(await runSolution(withPart)).toMatchObject({
      message: expect.stringContaining("imports './request-vote.ts', which isn’t allowed"),
    });
    const stored: SolutionSources = {
      [raftNodeExerciseId]: withPart,
      'raft/request-vote': dependency,
      'raft/pre-vote': 'x',
    };
    expect(collectSolutions(raftNodeExerciseId, (exercise) => stored[exercise])).toEqual({
      [raftNodeExerciseId]: withPart,
      'raft/request-vote': dependency,
    });
    expect(collectSolutions(raftNodeExerciseId, () => undefined)).toBeUndefined();
  });

  it('that violates a simulator rule is shown up to the violation', async () => {
    const broken = `export const raftNode = {
      init: () => ({ role: 'follower', currentTerm: 0, votedFor: null, log: [], commitIndex: 0, lastApplied: 0 }),
      step: (state) => ({ state, effects: [{ kind: 'shout' }] }),
    };`;
    const { recording, invariants } = (await runSolution(broken)) as EngineRunProgress;
    expect(recording.halted).toBe(true);
    expect(violationsIn(invariants)[0]).toMatchObject({
      invariant: 'Simulator rules',
      message: expect.stringContaining('an effect of unknown kind shout'),
    });
  });

  it('with an endless loop is stopped', async () => {
    const endless = referenceNode.replace(
      'raftServer(keyValueStore, { isRead })',
      '{ init() { for (;;); }, step() {} }',
    );
    const { message } = (await runSolution(endless)) as EngineFailure;
    expect(message).toMatch(/loop/);
  });
});
