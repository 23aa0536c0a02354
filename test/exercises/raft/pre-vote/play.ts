import type { StatefulTest } from '#suite';
import type * as Answer from './solution.ts';

/**
 * Compares votes as a set, with or without the server's own, and ignores the order of messages to different
 * servers.
 */
const seen = ({ server, effects }: Answer.Step) => {
  const { role, self, members } = server;
  const receiver = (effect: Answer.Effect) => (effect.kind === 'send' ? effect.to : '');
  return {
    server: {
      ...server,
      role:
        'votes' in role
          ? { ...role, votes: members.filter((each) => each === self || role.votes.includes(each)) }
          : role,
    },
    effects: effects.toSorted((one, other) => (receiver(one) < receiver(other) ? -1 : 1)),
    'writes first': effects.every(({ kind }, at) => kind === 'send' || at === 0),
  };
};

export const play: StatefulTest<typeof Answer> = {
  observables: {
    onElectionTimeout: seen,
    onPreVote: seen,
    /** A server may record that it has heard from no leader of a new term. */
    onPreVoteReply({ server, effects }: Answer.Step, before: Answer.Server) {
      const isNew = server.currentTerm > before.currentTerm && server.role.kind === 'follower';
      return seen({ server: isNew ? { ...server, heardAt: null } : server, effects });
    },
  },
};
