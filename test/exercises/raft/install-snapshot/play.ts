import type { StatefulTest } from '#suite';
import type * as Answer from './solution.ts';

const turns = ['append', 'commit', 'apply', 'take', 'install', 'send', 'a new leader'] as const;

export const play: StatefulTest<typeof Answer> = {
  begin({ installSnapshot, messageFor, takeSnapshot }) {
    /** The current leader's complete log, starting at index 1. */
    let whole: readonly Answer.Entry[] = [];
    let term = 1;
    let committed = 0;
    let server: Answer.Server<string> = {
      log: { after: { index: 0, term: 0 }, entries: [] },
      snapshot: null,
      commitIndex: 0,
      lastApplied: 0,
      machine: 'after 0',
    };

    return (draw) => {
      const turn = draw.kind(turns);
      const { log, commitIndex, lastApplied } = server;
      if (turn === 'a new leader') {
        term++;
        whole = whole.slice(0, Math.max(committed, whole.length - draw.integer(4)));
      }
      if (turn === 'append' || whole.length === 0) {
        const more = Array.from({ length: draw.pick([1, 3, 30]) }, () => ({
          term,
          command: `of term ${term}`,
        }));
        whole = [...whole, ...more];
        server = { ...server, log: { ...log, entries: whole.slice(log.after.index) } };
      }
      if (turn === 'commit') {
        committed += draw.integer(whole.length - committed + 1);
        server = {
          ...server,
          log: { ...log, entries: whole.slice(log.after.index) },
          commitIndex: committed,
        };
      }
      if (turn === 'apply') {
        const applied = lastApplied + draw.integer(commitIndex - lastApplied + 1);
        server = { ...server, lastApplied: applied, machine: `after ${applied}` };
      }
      if (turn === 'take' && lastApplied > 0) server = takeSnapshot(server);
      if (turn === 'install') {
        const index = 1 + draw.integer(whole.length);
        committed = Math.max(committed, index);
        const last = { index, term: whole[index - 1]!.term };
        server = installSnapshot(server, { last, machine: `after ${index}` });
      }
      if (turn === 'send') messageFor(server, 1 + draw.integer(log.after.index + log.entries.length + 1));
    };
  },
};
