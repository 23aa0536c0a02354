import type { StatefulTest } from '#suite';
import type * as Answer from './solution.ts';

/** Ignores the order of votes, and of messages to different servers. */
function seen({ server, effects }: Answer.Step, maySetTimer = false) {
  const { role } = server;
  const sent: Record<string, Answer.Message[]> = {};
  for (const effect of effects) if (effect.kind === 'send') (sent[effect.to] ??= []).push(effect.message);
  return {
    server: { ...server, role: role.kind === 'candidate' ? { ...role, votes: role.votes.toSorted() } : role },
    sent,
    'sets its timer': maySetTimer || effects.some(({ kind }) => kind === 'setTimer'),
  };
}

export const play: StatefulTest<typeof Answer> = {
  observables: {
    handleTimeout: (step: Answer.Step) => seen(step),
    /** A new leader may set its timer, and so may a server in a newer term. */
    handleRequestVoteReply: (step: Answer.Step, { currentTerm, role }: Answer.Server) =>
      seen(
        step,
        step.server.currentTerm > currentTerm ||
          (role.kind === 'candidate' && step.server.role.kind === 'leader'),
      ),
    /** The server may answer a leader of its own term. */
    handleHeartbeat(
      { server, effects }: Answer.Step,
      before: Answer.Server,
      from: string,
      { term }: { term: number },
    ) {
      const isAnswer = (effect: Answer.Effect) =>
        effect.kind === 'send' &&
        effect.to === from &&
        effect.message.kind === 'AppendEntriesReply' &&
        effect.message.success &&
        effect.message.term === term;
      return seen({
        server,
        effects: term < before.currentTerm ? effects : effects.filter((effect) => !isAnswer(effect)),
      });
    },
  },
};
