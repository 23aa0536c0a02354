import type { ClusterMessage } from '../messages.ts';
import { createTestMember, type TestMember } from '../testing.ts';

export const canvassPositionMessage = (logLeadershipTermId = -1, logPosition = 0): ClusterMessage => ({
  kind: 'CanvassPosition',
  logLeadershipTermId,
  logPosition,
  leadershipTermId: logLeadershipTermId,
});
export const requestVoteMessage = (
  candidateTermId: number,
  logLeadershipTermId = -1,
  logPosition = 0,
): ClusterMessage => ({
  kind: 'RequestVote',
  logLeadershipTermId,
  logPosition,
  candidateTermId,
});
export const voteMessage = (vote: boolean, candidateTermId = 0): ClusterMessage => ({
  kind: 'Vote',
  candidateTermId,
  logLeadershipTermId: -1,
  logPosition: 0,
  vote,
});
export const appendPositionMessage = (leadershipTermId: number, logPosition: number): ClusterMessage => ({
  kind: 'AppendPosition',
  leadershipTermId,
  logPosition,
});

/** A started member that has received canvass positions from both others, whose logs are empty. */
function nominatedMember(disk = {}, member = createTestMember()): TestMember {
  member.start(disk);
  member.receive('m1', canvassPositionMessage());
  member.receive('m2', canvassPositionMessage());
  return member;
}

export function candidateInBallot(disk = {}, member = createTestMember()): TestMember {
  nominatedMember(disk, member);
  member.fire('election');
  return member;
}

/** What the member wrote and sent in its last step, in order. */
export const lastWritesAndSends = (member: TestMember): string[] =>
  member.effects.flatMap((effect) => {
    if (effect.kind === 'persist') return [`persist ${effect.key}`];
    if (effect.kind === 'append') return [`append ${effect.key}`];
    return effect.kind === 'send' ? [effect.message.kind] : [];
  });

/** A leader that all members elected and one has joined. */
export function electedLeader(member = createTestMember()): TestMember {
  candidateInBallot({}, member);
  member.receive('m1', voteMessage(true));
  member.receive('m2', voteMessage(true));
  member.receive('m1', appendPositionMessage(0, 0));
  return member;
}

/** The leader of term 0. Its log contains only the beginning of the term, which is committed. */
export function leaderWithCommittedTerm(...args: Parameters<typeof createTestMember>): TestMember {
  const member = electedLeader(createTestMember(...args));
  member.receive('m1', appendPositionMessage(0, 96));
  return member;
}
