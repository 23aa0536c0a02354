import type { StatefulTest } from '#suite';
import type * as Answer from './solution.ts';

const turns = ['a new leader', 'the leader', 'an earlier leader', 'a commit', 'a vote', 'a restart'] as const;

export const play: StatefulTest<typeof Answer> = {
  begin({ handleAppendEntries }) {
    /** Indexed by term. Each leader starts with an earlier leader's log, and appends its own entries. */
    const leaders: { readonly log: Answer.Entry[]; committed: number }[] = [{ log: [], committed: 0 }];
    let follower: Answer.Follower = { currentTerm: 0, votedFor: null, log: [], commitIndex: 0 };

    return (draw) => {
      const turn = draw.kind(turns);
      if (turn === 'a new leader' || leaders.length === 1) {
        const { log, committed } = leaders.at(-1)!;
        const other = draw.pick(leaders.slice(-3)).log;
        const from = log.slice(0, committed).every((entry, at) => entry === other[at]) ? other : log;
        leaders.push({ log: from.slice(0, Math.max(committed, from.length - draw.integer(4))), committed });
      }
      const newest = leaders.length - 1;
      const { log: own } = leaders[newest]!;
      for (let more = draw.integer(4); more > 0; more--)
        own.push({ term: newest, command: `${newest}/${own.length}` });
      if (turn === 'a commit' && own.at(-1)?.term === newest) leaders[newest]!.committed = own.length;
      if (turn === 'a vote') follower = { ...follower, votedFor: draw.pick(['n2', 'n3']) };
      if (turn === 'a restart') follower = { ...follower, commitIndex: 0 };

      const term = turn === 'an earlier leader' ? Math.max(1, newest - draw.integer(4)) : newest;
      const { log, committed } = leaders[term]!;
      const prevLogIndex = Math.min(
        log.length,
        Math.max(0, draw.pick([log.length, follower.log.length]) - draw.integer(8)),
      );
      ({ follower } = handleAppendEntries(follower, {
        term,
        prevLogIndex,
        prevLogTerm: log[prevLogIndex - 1]?.term ?? 0,
        entries: log.slice(prevLogIndex, prevLogIndex + draw.pick([0, 1, 3, 300])),
        leaderCommit: committed,
      }));
    };
  },
  observables: {
    handleAppendEntries(
      { follower, reply }: ReturnType<typeof Answer.handleAppendEntries>,
      before: Answer.Follower,
      { term, prevLogIndex }: Answer.AppendEntries,
    ) {
      // A leader of an older term reads only the term.
      if (term < before.currentTerm) return { follower, reply: { term: reply.term, success: reply.success } };
      if (reply.success || prevLogIndex > before.log.length) return { follower, reply };
      // The entry at prevLogIndex conflicts with the leader's. It may be deleted now, or when its replacement
      // arrives.
      const { length } = follower.log;
      const mayBe = length === before.log.length || length === prevLogIndex - 1;
      const log = mayBe ? follower.log.slice(0, prevLogIndex - 1) : follower.log;
      return { follower: { ...follower, log }, reply };
    },
  },
};
