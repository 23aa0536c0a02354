import { retryingClients } from '../../systems/raft/index.ts';
import { createWorld, type NodeId, type Program } from '../../sim/index.ts';
import type { LoadedAnswer, RpcHandlers } from '../sandboxed-solution.ts';
import { startHost, type Host, type Surroundings } from './host.ts';
import { textLogMachine, textsAfter, type TextLog } from './log.ts';
import type { HostInput, HostOutput, Reply } from './protocol.ts';
import { openStorage } from './storage.ts';

/** What the course’s servers and those of `raft/raft-node` have in common. */
export interface AnyServer {
  readonly currentTerm: number;
  readonly role: { readonly kind: string };
  readonly machine: TextLog;
}

export type AnyRaft = Program<AnyServer, unknown, string, Reply>;

/** A server that replicates a log of texts: the learner’s `raft/raft-node`, or the course’s Raft. */
export function raftOrders({ exports, guarded }: LoadedAnswer): RpcHandlers {
  const { createRaftNode } = exports as { createRaftNode(machine: typeof textLogMachine): AnyRaft };
  const raft = guarded(() => createRaftNode(textLogMachine));
  const program: AnyRaft = {
    init: (self, nodes) => guarded(() => raft.init(self, nodes)),
    step: (state, input) => guarded(() => raft.step(state, input)),
  };
  return { rehearse: () => rehearse(program), take: hostWithoutComputer(program) };
}

// The learner’s code finds none.
const { setImmediate } = globalThis;

/**
 * A host whose computer is another process. That process carries out what this one returns, in its order, and hands over
 * the next inputs only then: so everything after a write happens when the write is complete.
 */
function hostWithoutComputer(program: AnyRaft) {
  const outputs: HostOutput[] = [];
  const tell = (output: HostOutput) => void outputs.push(output);
  const timers = new Map<number, () => void>();
  let last = 0;
  let length = 0;
  let host: Host<unknown, string>;

  const write = (kind: 'append' | 'replace') => async (text: string) => tell({ kind, text });
  const fail = (error: Error) => {
    throw error;
  };
  const surroundings = (disk: string): Surroundings<unknown, Reply> => ({
    storage: openStorage(disk, { append: write('append'), replace: write('replace') }, { fail }),
    network: {
      send: (to, message) => tell({ kind: 'send', to, message }),
      reply: (client, request, reply) => tell({ kind: 'reply', client, request, reply }),
    },
    clock: {
      now: () => performance.now(),
      after(ms, call) {
        const timer = ++last;
        timers.set(timer, call);
        tell({ kind: 'setTimer', timer, ms });
        return () => {
          if (timers.delete(timer)) tell({ kind: 'cancelTimer', timer });
        };
      },
    },
    draw: (from, to) => from + Math.floor(Math.random() * (to - from + 1)),
  });
  const onState = ({ role, currentTerm, machine }: AnyServer) => {
    const texts = textsAfter(machine, length);
    length += texts.length;
    tell({ kind: 'state', leads: role.kind === 'leader', term: currentTerm, texts });
  };

  function takeOne(input: HostInput): void {
    switch (input.kind) {
      case 'start':
        host = startHost(program, input.self, input.nodes, surroundings(input.disk), { onState });
        return;
      case 'message':
        return host.receive(input.from, input.message);
      case 'request':
        return host.request(input.client, input.request, input.command);
      case 'timer': {
        // It may have fired before an earlier input cancelled it.
        const call = timers.get(input.timer);
        timers.delete(input.timer);
        return call?.();
      }
    }
  }

  return async (inputs: readonly HostInput[]): Promise<readonly HostOutput[]> => {
    inputs.forEach(takeOne);
    // The storage continues in promises.
    await new Promise((resolve) => setImmediate(resolve));
    return outputs.splice(0);
  };
}

/**
 * Runs three servers in the simulated world, to find out whether they can run on a real computer: they have to keep two
 * commands while their leader crashes.
 *
 * @returns what they do wrong, or nothing
 * @throws what they throw
 */
function rehearse(server: AnyRaft): string {
  const nodes: readonly NodeId[] = ['n1', 'n2', 'n3'];
  const world = createWorld({
    seed: 1,
    nodes: Object.fromEntries(nodes.map((node) => [node, server])),
    clients: retryingClients as object,
  });
  const ask = (command: string) => world.do({ kind: 'request', client: 'c1', to: 'n1', command });

  world.run({ until: 2_000 });
  const leader = nodes.find((node) => world.state(node).role.kind === 'leader');
  if (leader === undefined) return 'elects no leader.';
  ask('one');
  world.run({ until: 3_000 });
  world.do({ kind: 'crash', node: leader });
  world.run({ until: 5_000 });
  ask('two');
  world.run({ until: 6_000 });
  world.do({ kind: 'restart', node: leader });
  world.run({ until: 8_000 });
  const isWhole = nodes.every((node) => textsAfter(world.state(node).machine, 0).join() === 'one,two');
  return isWhole ? '' : 'loses commands when its leader crashes.';
}
