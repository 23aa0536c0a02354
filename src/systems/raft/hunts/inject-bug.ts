import {
  raftSystem,
  type Cluster,
  type RaftClusterOptions,
  type KeyValueCommand,
  type KeyValues,
  type RaftServer,
  type Rules,
} from '../index.ts';

export type KeyValueServer = RaftServer<KeyValues, KeyValueCommand>;
export type KeyValueInput = Parameters<KeyValueServer['step']>[1];
export type KeyValueState = Parameters<KeyValueServer['step']>[0];

/** A plausible bug that can be injected into the course's Raft server. */
export interface InjectedBug {
  /** What the server does wrong. It completes the sentence “A server that …”. */
  readonly name: string;
  /** Faulty replacements for some of the rules. */
  readonly rules?: Partial<Rules> | ((cluster: RaftClusterOptions) => Partial<Rules>);
  /** Wraps a server, to change what it receives, sends or stores. */
  readonly wrap?: (server: KeyValueServer) => KeyValueServer;
}

/** A cluster whose servers have the given bug, if there is one. */
export function clusterWithBug(
  options: RaftClusterOptions,
  { rules, wrap }: Partial<InjectedBug> = {},
): Cluster {
  const system = raftSystem({ ...options, rules: typeof rules === 'function' ? rules(options) : rules });
  return wrap ? { ...system, program: (node) => wrap(system.program(node)) } : system;
}

/** A wrapper that transforms a server's inputs before the server handles them. */
export const mapServerInputs =
  (change: (input: KeyValueInput, state: KeyValueState) => KeyValueInput) =>
  (server: KeyValueServer): KeyValueServer => ({
    ...server,
    step: (state, input) => server.step(state, change(input, state)),
  });
