import {
  standardRules,
  type AppendEntries,
  type AppendEntriesResult,
  type Log,
  type Rules,
} from '../index.ts';

/** The result of a follower that has stored a message's entries and now has this log. */
export const appendSuccess = <Command>(
  log: Log<Command>,
  { prevLogIndex, entries }: AppendEntries<Command>,
): AppendEntriesResult<Command> => ({
  success: true,
  log,
  matchIndex: prevLogIndex + entries.length,
});

/**
 * After a rejection, this leader restarts from the first entry that isn't known to match, which is slow but
 * correct. The course's leader finds the index at which the logs diverge, so its first accepted message
 * already contains the entry there. This leader's message can end before that index, and leave later entries
 * in the follower's log.
 */
export const restartFromMatchIndex: Rules['progressAfter'] = (log, progress, outcome) =>
  outcome.success
    ? standardRules.progressAfter(log, progress, outcome)
    : { ...progress, nextIndex: Math.max(progress.matchIndex, log.base.index) + 1 };
