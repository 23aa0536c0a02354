import { raftServer, type AnyServer } from '../raft/index.ts';
import type { Server } from '../raft/types.ts';
import { send, type Disk, type NodeId } from '../../sim/index.ts';
import { applyValidated, withErrorContext } from './guarded-apply.ts';
import { feeRules } from './fees.ts';
import { createBank, fromSnapshot, toBankMachine, toSnapshot, type BankComponents } from './components.ts';
import { statementNodeId, type AuditTrailMessage } from './statement-node.ts';
import type { BankSnapshot, BankMachine } from './types.ts';

/** How many entries a member sends to the statement node in one message. */
const entriesPerBatch = 3;

/**
 * A member of the bank's cluster. Nodes named `s1`, `s2`, … run the reference Raft server with snapshots. All
 * others run `components.createRaftNode`.
 */
export function memberProgram(components: BankComponents, node: NodeId): AnyServer {
  const bank = toBankMachine(components, feeRules);
  const machine: BankMachine = { ...bank, apply: (state, text) => applyValidated(bank, state, text) };
  const server = takesSnapshots(node) ? withSnapshots(machine) : components.createRaftNode(machine);
  return {
    init: (self, nodes) =>
      server.init(
        self,
        nodes.filter((each) => each !== statementNodeId),
      ) as unknown,
    step(state: { readonly machine: BankSnapshot }, input) {
      if (input.kind === 'start') {
        const started = server.step(state, { ...input, disk: jsonRoundTrip(input.disk) });
        return takesSnapshots(node)
          ? { ...started, state: withRestoredBank(components, started.state as SnapshottingMember) }
          : started;
      }
      const request = input.kind === 'message' ? (input.message as AuditTrailMessage) : null;
      if (request?.kind !== 'TrailRequest') return server.step(state, input);
      const { position } = request;
      const entries = withErrorContext('entriesAfter', `at position ${position}`, () =>
        components.entriesAfter(fromSnapshot(state.machine), position),
      );
      const effects = Array.from({ length: Math.ceil(entries.length / entriesPerBatch) }, (_, index) =>
        send<AuditTrailMessage>(statementNodeId, {
          kind: 'TrailBatch',
          entries: entries.slice(index * entriesPerBatch, (index + 1) * entriesPerBatch),
        }),
      );
      return { state, effects };
    },
  };
}

/** The state of a member that takes snapshots. */
export type SnapshottingMember = Server<BankSnapshot, string>;

function withRestoredBank({ restoreBank }: BankComponents, member: SnapshottingMember): SnapshottingMember {
  if (!restoreBank || !member.snapshot) return member;
  return withErrorContext('restoreBank', 'after a restart', () => {
    const bank = createBank();
    restoreBank(bank, fromSnapshot(member.machine));
    return { ...member, machine: toSnapshot(bank) };
  });
}

export const takesSnapshots = (node: NodeId): boolean => /^s\d$/.test(node);

/** The threshold is low, so that each member takes several snapshots in a run. */
const withSnapshots = (machine: BankMachine): AnyServer =>
  raftServer(machine, { preVote: false, snapshotAfter: 5, entriesPerMessage: 4 });

/**
 * Serializes and parses the disk's contents, as a real disk would, so that no object identity survives a
 * restart.
 */
const jsonRoundTrip = (disk: Disk): Disk => JSON.parse(JSON.stringify(disk)) as Disk;
