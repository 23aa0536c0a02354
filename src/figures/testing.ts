import { raftSystem, type RaftClusterOptions } from '../systems/raft/index.ts';
import {
  note,
  parseScenario,
  reply,
  runScenario,
  sendAll,
  type NodeId,
  type Program,
  type System,
  type Trace,
} from '../sim/index.ts';
import { describeEvent } from './describe-event.ts';
import { indexTrace, latestStepIndex, type IndexedTrace } from './trace-index.ts';

/**
 * Runs a Raft cluster with this many servers. Every message takes 10 ms, unless the scenario lines change
 * that.
 */
export function runRaftCluster(
  count: number,
  lines: string,
  options: RaftClusterOptions = {},
  seed = 1,
): Trace {
  const system = raftSystem({ servers: serverNames(count), preVote: false, ...options });
  const text = `seed ${seed}\nlatency 10ms\n${lines}`;
  return runScenario(system, parseScenario(text, system), { checks: false }).trace;
}

export const indexedRaftTrace = (count: number, lines: string, options?: RaftClusterOptions): IndexedTrace =>
  indexTrace(runRaftCluster(count, lines, options));

export const serverNames = (count: number): NodeId[] =>
  Array.from({ length: count }, (_, at) => `n${at + 1}`);

/** n1 is the leader from 120 ms on, and receives two requests. */
export const faultFreeScript =
  'at 100ms fire election of n1\nat 200ms client c sends set x 1 to n1\nat 210ms client c sends set y 2 to n1\n';

/** A scenario with every common network and node fault. */
export const faultyScript = `latency 5ms to 20ms
loss 5%
reordering 5%
at 100ms fire election of n1
${Array.from({ length: 20 }, (_, at) => `at ${200 + at * 60}ms client c sends add x ${at} to n1`).join('\n')}
at 300ms crash n2
at 420ms restart n2
at 500ms pause n3
at 640ms partition n1 n2 | n3
at 700ms resume n3
at 900ms heal everything
at 950ms pause n1
at 1050ms crash n1
at 1200ms restart n1
until 1500ms`;

interface State {
  readonly role: 'leader' | 'follower';
  readonly taken: readonly string[];
}

/** n1 forwards its requests to n2 and n3, which store them. */
export const relaySystem: System<State, string, string, string> = {
  nodes: ['n1', 'n2', 'n3'],
  program: (node): Program<State, string, string, string> => ({
    init: () => ({ role: node === 'n1' ? 'leader' : 'follower', taken: [] }),
    step(state, input) {
      const take = (command: string): State => ({ ...state, taken: [...state.taken, command] });
      if (input.kind === 'request')
        return {
          state: take(input.command),
          effects: [...sendAll(['n2', 'n3'], input.command), reply(input, 'done')],
        };
      if (input.kind === 'message' && input.message !== 'ping')
        return { state: take(input.message), effects: [note(`took ${input.message}`)] };
      return { state, effects: [] };
    },
  }),
  readCommand: (words) => words,
};

/** Describes the latest step or, in the middle of one, its latest event. Empty before the first step. */
export function describeLatestStep(indexedTrace: IndexedTrace, event: number): string {
  const step = indexedTrace.steps[latestStepIndex(indexedTrace.steps, event)];
  if (!step) return '';
  return event < step.end
    ? describeEvent(indexedTrace, event - 1)
    : describeEvent(indexedTrace, step.start, step.end);
}
