import {
  raftSystem,
  type Cluster,
  type ClusterOptions,
  type KeyValueCommand,
  type KeyValues,
  type RaftServer,
  type Rules,
} from '../index.ts';

export type KeyValueServer = RaftServer<KeyValues, KeyValueCommand>;
export type KeyValueInput = Parameters<KeyValueServer['step']>[1];
export type KeyValueState = Parameters<KeyValueServer['step']>[0];

/** A server that makes one plausible wrong decision. */
export interface WrongServer {
  /** What the server does wrong, as the end of a sentence. */
  readonly name: string;
  /** One of the rules, with a wrong decision. */
  readonly rules?: Partial<Rules> | ((cluster: ClusterOptions) => Partial<Rules>);
  /** Changes what a server receives, sends or remembers. */
  readonly around?: (server: KeyValueServer) => KeyValueServer;
}

/** A cluster whose servers have the given bug, if there is one. */
export function clusterWith(options: ClusterOptions, { rules, around }: Partial<WrongServer> = {}): Cluster {
  const system = raftSystem({ ...options, rules: typeof rules === 'function' ? rules(options) : rules });
  return around ? { ...system, program: (node) => around(system.program(node)) } : system;
}

/** Replaces some inputs of a server. */
export const hears =
  (change: (input: KeyValueInput, state: KeyValueState) => KeyValueInput) =>
  (server: KeyValueServer): KeyValueServer => ({
    ...server,
    step: (state, input) => server.step(state, change(input, state)),
  });
