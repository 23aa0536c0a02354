/**
 * The `#course/events` entry point: an event store, deciders and a command journal for lessons
 * and exercises.
 */
export type { DomainEvent, NewEvent } from './event.ts';
export {
  append,
  emptyStore,
  readAll,
  readStream,
  type EventStore,
  type ExpectedVersion,
} from './event-store.ts';
export { tryDecide, fold, rehydrate, CommandRejected, type Decider, type Snapshot } from './decider.ts';
export { handle } from './handle-command.ts';
export { upcast, type Upcasters } from './upcasting.ts';
export {
  emptyJournal,
  appendCommand,
  replay,
  type CommandJournal,
  type RuleVersions,
  type Rules,
} from './command-journal.ts';
