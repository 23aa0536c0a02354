/**
 * The `#course/events` entry point: an event store, deciders and a command journal for lessons
 * and exercises.
 */
export type { DomainEvent, NewEvent } from './event.ts';
export {
  append,
  emptyStore,
  lastPosition,
  readAll,
  readStream,
  type EventStore,
  type ExpectedVersion,
} from './event-store.ts';
export {
  tryDecide,
  fold,
  rehydrate,
  CommandRejected,
  type Decider,
  type CommandDecision,
  type Snapshot,
} from './decider.ts';
export { handle, type HandleResult } from './handle-command.ts';
export { upcast, type Upcasters } from './upcasting.ts';
export {
  emptyJournal,
  appendCommand,
  replay,
  type CommandJournal,
  type Executed,
  type JournalEntry,
  type JournalReplay,
  type RuleVersions,
  type Rules,
} from './command-journal.ts';
