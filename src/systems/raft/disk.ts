import { append, isTorn, persist, type Append, type Disk, type Persist } from '../../sim/index.ts';
import { entryAt, extendsLog, lastIndex, positionBeforeFirstEntry } from './log.ts';
import { membersAt } from './membership.ts';
import type { Entry, Log, LogIndex, Server, RaftSnapshot } from './types.ts';

/**
 * The content of the disk. `vote` holds the term and the vote. `log` holds the records of the log, starting with the
 * snapshot if there is one.
 *
 * Each record contains the index of its entry. A second record for the same index replaces the first, and also removes
 * all entries after it. So truncation needs no record of its own, and a crash cannot separate the truncation from the
 * new entry.
 */
export type RaftDiskRecord<State, Command> =
  | { readonly kind: 'snapshot'; readonly snapshot: RaftSnapshot<State> }
  | { readonly kind: 'entry'; readonly index: LogIndex; readonly entry: Entry<Command> };

type Write = Persist | Append;

type PersistentState<State, Command> = Pick<
  Server<State, Command>,
  'currentTerm' | 'votedFor' | 'log' | 'snapshot'
>;

/**
 * The writes that bring the disk up to date with the server's state. They are computed from the difference between the
 * two states, so no handler can forget a write.
 */
export function diskWrites<State, Command>(
  before: PersistentState<State, Command>,
  after: PersistentState<State, Command>,
): Write[] {
  const effects: Write[] = [];
  const { currentTerm, votedFor } = after;
  if (currentTerm !== before.currentTerm || votedFor !== before.votedFor)
    effects.push(persist('vote', { currentTerm, votedFor }));
  if (after.snapshot !== before.snapshot) effects.push(persist('log', allRecords(after)));
  else if (after.log !== before.log) appendRecords(before.log, after.log, effects);
  return effects;
}

/**
 * The snapshot and the log after it, in one write. With two writes, a crash between them could leave a snapshot beside
 * a log that does not belong to it. The next acknowledged entry would then be written after records that the snapshot
 * covers, and would be discarded with them at the next start.
 */
function allRecords<State, Command>({
  snapshot,
  log,
}: PersistentState<State, Command>): readonly RaftDiskRecord<State, Command>[] {
  const entries = log.entries.map((entry, n) => recordOf(log.base.index + n + 1, entry));
  return snapshot === null ? entries : [{ kind: 'snapshot', snapshot }, ...entries];
}

/**
 * Syncs once, after the last record. A crash before the sync leaves a shorter log, but the server hasn't
 * acknowledged the longer one yet.
 */
function appendRecords(before: Log<unknown>, after: Log<unknown>, effects: Write[]): void {
  const last = lastIndex(after);
  for (let index = firstChange(before, after); index <= last; index++)
    effects.push(append('log', recordOf(index, entryAt(after, index)!), { sync: index === last }));
}

function firstChange(before: Log<unknown>, after: Log<unknown>): LogIndex {
  let index = extendsLog(after, before) ? lastIndex(before) + 1 : after.base.index + 1;
  while (index <= lastIndex(after) && entryAt(after, index) === entryAt(before, index)) index += 1;
  return index;
}

const recordOf = <Command>(index: LogIndex, entry: Entry<Command>) =>
  ({ kind: 'entry', index, entry }) as const;

/** The state in which a server starts: everything on its disk, with the state machine as of the snapshot. */
export function restore<State, Command>(initial: Server<State, Command>, disk: Disk): Server<State, Command> {
  const vote = disk['vote'] as Pick<Server<State, Command>, 'currentTerm' | 'votedFor'> | undefined;
  const records = (disk['log'] ?? []) as readonly RaftDiskRecord<State, Command>[];
  const [first] = records;
  const snapshot = first?.kind === 'snapshot' ? first.snapshot : null;
  const log = replay(records, snapshot?.last ?? positionBeforeFirstEntry);
  const applied = snapshot?.last.index ?? 0;
  return {
    ...initial,
    currentTerm: vote?.currentTerm ?? initial.currentTerm,
    votedFor: vote?.votedFor ?? null,
    snapshot,
    log,
    commitIndex: applied,
    lastApplied: applied,
    machine: snapshot?.machine ?? initial.machine,
    sessions: snapshot?.sessions ?? initial.sessions,
    members: membersAt({ ...initial, snapshot, log }, lastIndex(log)),
  };
}

/**
 * Rebuilds the log from its records. A torn record was being written when the power failed. It wasn't synced,
 * so the server hasn't acknowledged it, and it's skipped.
 */
function replay<State, Command>(
  records: readonly RaftDiskRecord<State, Command>[],
  base: Log<Command>['base'],
): Log<Command> {
  const entries: Entry<Command>[] = [];
  for (const record of records) {
    if (isTorn(record) || record.kind !== 'entry') continue;
    entries.length = record.index - base.index - 1;
    entries.push(record.entry);
  }
  return { base, entries };
}
