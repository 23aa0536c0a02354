import { lengthOf, textsAfter, type TextLog } from './log.ts';
import type { Connection } from './network.ts';
import type { FromServer } from './protocol.ts';

/** Hands the texts of a log to all that follow it. */
export function createFeed(): {
  follow(follower: Connection, after: number): void;
  publish(log: TextLog): void;
} {
  let log: TextLog = { full: [], last: [] };
  const followers = new Map<Connection, number>();

  function bringUpToDate(follower: Connection, after: number): void {
    // A server that has started again may have less than its follower.
    if (lengthOf(log) <= after) return;
    followers.set(follower, lengthOf(log));
    follower.send({ kind: 'texts', after, texts: textsAfter(log, after) } satisfies FromServer);
  }

  return {
    follow(follower, after) {
      followers.set(follower, after);
      bringUpToDate(follower, after);
    },
    publish(next) {
      if (next === log) return;
      log = next;
      for (const [follower, after] of followers) {
        if (follower.isUp()) bringUpToDate(follower, after);
        else followers.delete(follower);
      }
    },
  };
}
