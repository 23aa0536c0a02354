import { isUnfinished } from '../../grading/verdict/unfinished.ts';
import { formatData } from '../../systems/raft/from-scratch/format.ts';
import type { Host, ServerClass } from '../../systems/raft/from-scratch/host.ts';
import { hostedProgram } from '../../systems/raft/from-scratch/program.ts';
import { keyValueStore, type KeyValues } from '../../systems/raft/key-value.ts';
import type { HostInput, HostOutput } from '../raft-server/protocol.ts';
import { createDelegatingHost } from '../raft-server/sandbox-handlers.ts';
import type { RpcHandlers, SolutionInsideSandbox } from '../sandboxed-solution.ts';

export const snapshotEvery = 10;

const logged: HostOutput[] = [];
const log = (...values: unknown[]) =>
  void logged.push({ kind: 'log', text: values.map((value) => formatData(value, 20)).join(' ') });

/** Every method adds a line to the server's log file. */
export const serverConsole = new Proxy({} as Console, { get: () => log });

/** The sandbox's RPC handlers for the class of `raft/from-scratch`, which replicates a key-value store. */
export function createHostedRaftRpcHandlers({ exports, guarded }: SolutionInsideSandbox): RpcHandlers {
  const { RaftServer } = exports as { RaftServer: ServerClass };
  function start(host: Host) {
    return new RaftServer(Object.assign(host, { log }));
  }
  const { init, step } = hostedProgram(() => start as unknown as ServerClass, keyValueStore, snapshotEvery);
  const take = createDelegatingHost(
    { init, step: (state, input) => guarded(() => step(state, input)) },
    ({ machine, lastApplied, lastRestored }) => ({
      texts: [],
      store: { values: Object.entries(machine as KeyValues), applied: lastApplied, restored: lastRestored },
    }),
  );
  return {
    async take(inputs: readonly HostInput[]) {
      // An exception becomes an output, so that the lines logged before it aren't lost.
      const outputs = await take(inputs).catch((error: Error): HostOutput[] => {
        if (isUnfinished()) throw error;
        return [{ kind: 'error', text: error.message }];
      });
      return [...logged.splice(0), ...outputs];
    },
  };
}
