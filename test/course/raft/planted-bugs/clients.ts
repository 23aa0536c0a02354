import { respondsImmediately, ticketOffice } from '../../../../src/systems/raft/hunts/ticket-office.ts';
import { tideTable } from '../../../../src/systems/raft/hunts/tide-table.ts';
import { tollBridge } from '../../../../src/systems/raft/hunts/toll-bridge.ts';
import { standardRules } from '../../../../src/systems/raft/rules.ts';
import type { KeyValueServer } from '../../../../src/systems/raft/hunts/inject-bug.ts';
import type { PlantedBug } from './types.ts';

/** Every reply echoes the round of its request, even if the request is from an earlier term. */
export const echoesEveryRound = (server: KeyValueServer): KeyValueServer => ({
  ...server,
  step(before, input) {
    const stepped = server.step(before, input);
    if (input.kind !== 'message') return stepped;
    if (input.message.kind !== 'AppendEntries' && input.message.kind !== 'InstallSnapshot') return stepped;
    const { round } = input.message;
    const effects = stepped.effects.map((effect) =>
      effect.kind === 'send' && 'round' in effect.message
        ? { ...effect, message: { ...effect.message, round } }
        : effect,
    );
    return { ...stepped, effects };
  },
});

export const clientBugs: readonly PlantedBug[] = [
  { ...tollBridge.bug, seed: 8 },
  {
    name: 'applies everything twice',
    seed: 5,
    rules: {
      applyOnce: (machine, before, entry, maxSessions) => {
        const taken = standardRules.applyOnce(machine, before, entry, maxSessions);
        if (!taken.isNew) return taken;
        return { ...taken, machine: machine.apply(taken.machine, entry.command).state };
      },
    },
  },
  {
    name: 'answers a client’s next request with its last answer',
    seed: 13,
    rules: {
      applyOnce: (machine, before, entry, maxSessions) => {
        const known = before.sessions.find(({ client }) => client === entry.client);
        const same = known && known.request < entry.request && known.request % 2 === entry.request % 2;
        return standardRules.applyOnce(
          machine,
          before,
          same ? { ...entry, request: known.request } : entry,
          maxSessions,
        );
      },
    },
  },
  {
    name: 'remembers one client fewer than there are',
    seed: 16,
    rules: {
      applyOnce: (machine, before, entry) => standardRules.applyOnce(machine, before, entry, 1),
    },
  },
  { ...tideTable.bug, seed: 245 },
  {
    name: 'answers reads before it has committed anything in its term',
    seed: 18,
    rules: { readIndex: (_log, commitIndex) => commitIndex },
  },
  {
    name: 'answers reads before it has applied the entries that they need',
    seed: 18,
    rules: { isReadReady: (read, round) => round >= read.round },
  },
  {
    name: 'counts the answer to an earlier message as one to its question',
    scenario: 'late-answer',
    rules: {
      isReadReady: (read, round, lastApplied) => round >= read.round - 1 && lastApplied >= read.index,
    },
  },
  { name: 'echoes the round of a message from an earlier term', seed: 110, wrap: echoesEveryRound },
  {
    name: 'answers reads as a follower',
    seed: 7,
    wrap: respondsImmediately((command, role) => command.startsWith('get') && role === 'follower'),
  },
  { ...ticketOffice.bug, seed: 5 },
];
