import { raftServer, type AnyServer } from '../raft/index.ts';
import { send, type Disk, type NodeId } from '../../sim/index.ts';
import { applyExplained, explained } from './guarded-apply.ts';
import { feeRules } from './line.ts';
import { machineOf, type BankParts } from './parts.ts';
import { statementNode, type TrailMessage } from './statement.ts';
import type { Bank, BankMachine } from './types.ts';

/** How many entries a member sends to the statement in one message. */
const batch = 3;

/**
 * A member of the bank’s cluster. The names of `s1`, `s2` … say that they run the course’s Raft server, which takes snapshots. All others run
 * the server of the parts.
 */
export function memberProgram(parts: BankParts, node: NodeId): AnyServer {
  const bank = machineOf(parts, feeRules);
  const machine: BankMachine = { ...bank, apply: (state, text) => applyExplained(bank, state, text) };
  const server = takesSnapshots(node) ? withSnapshots(machine) : parts.createRaftNode(machine);
  return {
    init: (self, nodes) =>
      server.init(
        self,
        nodes.filter((each) => each !== statementNode),
      ) as unknown,
    step(state: { readonly machine: Bank }, input) {
      if (input.kind === 'start') return server.step(state, { ...input, disk: throughText(input.disk) });
      const asked = input.kind === 'message' ? (input.message as TrailMessage) : null;
      if (asked?.kind !== 'TrailRequest') return server.step(state, input);
      const { position } = asked;
      const entries = explained('entriesAfter', `at position ${position}`, () =>
        parts.entriesAfter(state.machine, position),
      );
      const effects = Array.from({ length: Math.ceil(entries.length / batch) }, (_, nth) =>
        send<TrailMessage>(statementNode, {
          kind: 'TrailBatch',
          entries: entries.slice(nth * batch, (nth + 1) * batch),
        }),
      );
      return { state, effects };
    },
  };
}

export const takesSnapshots = (node: NodeId): boolean => /^s\d$/.test(node);

/** So few entries that each member takes several snapshots in a storm. */
const withSnapshots = (machine: BankMachine): AnyServer =>
  raftServer(machine, { preVote: false, snapshotAfter: 5, entriesPerMessage: 4 });

/** What a real disk returns: the same text, but no object of the program that wrote it. */
const throughText = (disk: Disk): Disk => JSON.parse(JSON.stringify(disk)) as Disk;
