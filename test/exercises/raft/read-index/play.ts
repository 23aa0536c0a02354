import type { StatefulTest } from '#suite';
import type * as Answer from './solution.ts';

const turns = ['read', 'begin a round', 'hear', 'append', 'commit', 'apply', 'answer', 'step down'] as const;

/** Responses may be sent in any order. */
const sorted = (answers: readonly Answer.Answer[]) =>
  answers.toSorted((a, b) => a.request - b.request || (a.client < b.client ? -1 : 1));

export const play: StatefulTest<typeof Answer> = {
  begin({ answerReads, onAcknowledgement, onRead, stepDown }, begun) {
    const [size, crowd] = begun.pick([
      [0, 1],
      [20, 1],
      [2, 20],
      [3, 1],
      [4, 2],
    ] as const);
    const others = Array.from({ length: size }, (_, nth) => `n${nth + 2}`);
    let leader: Answer.Leader = {
      self: 'n1',
      members: [...others, 'n1'],
      currentTerm: 1,
      log: Array.from({ length: begun.pick([0, 3, 95]) }, () => ({ term: 1, command: 'set' })),
      commitIndex: 0,
      lastApplied: 0,
      machine: {},
      round: 0,
      acknowledged: {},
      reads: [],
    };
    let noOp = 0;
    let request = 0;
    const beElected = () => {
      const { log, currentTerm } = leader;
      const entry = { term: currentTerm + 1, command: 'no-op' };
      noOp = log.length + 1;
      leader = {
        ...leader,
        currentTerm: entry.term,
        log: [...log, entry],
        round: 0,
        acknowledged: {},
        reads: [],
      };
    };
    beElected();

    return (draw) => {
      const { currentTerm, log, commitIndex, lastApplied, machine, round } = leader;
      const turn = draw.kind(turns);
      if (turn === 'read')
        for (let more = crowd; more > 0; more--) {
          const command = draw.pick(['rent', 'food', 'gas']);
          leader = onRead(leader, { client: draw.pick(['ana', 'bo']), request: ++request, command });
        }
      if (turn === 'begin a round') leader = { ...leader, round: round + draw.pick([1, 1, 1, 300]) };
      if (turn === 'hear' && round > 0)
        for (const member of others.filter(() => draw.chance(0.7)))
          leader = onAcknowledgement(
            leader,
            member,
            draw.chance(0.1)
              ? {
                  term: currentTerm - draw.integer(2),
                  heartbeatTerm: currentTerm - 1,
                  round: 1 + draw.integer(200),
                }
              : {
                  term: currentTerm,
                  heartbeatTerm: currentTerm,
                  round: Math.max(1, round - draw.integer(3)),
                },
          );
      if (turn === 'append') leader = { ...leader, log: [...log, { term: currentTerm, command: 'set' }] };
      if (turn === 'commit')
        leader = {
          ...leader,
          commitIndex: Math.max(commitIndex, noOp + draw.integer(log.length - noOp + 1)),
        };
      if (turn === 'apply' && lastApplied < commitIndex)
        leader = {
          ...leader,
          lastApplied: lastApplied + 1 + draw.integer(commitIndex - lastApplied),
          machine: { ...machine, [draw.pick(['rent', 'food'])]: draw.integer(3) },
        };
      if (turn === 'answer') ({ leader } = answerReads(leader));
      if (turn === 'step down' && draw.chance(0.2)) {
        stepDown(leader, draw.pick(['n2', null]));
        beElected();
      }
    };
  },
  observables: {
    /** The leader may start a round with each read, and may store extra fields for it. */
    onRead({ round, reads, ...leader }: Answer.Leader, before: Answer.Leader) {
      const { client, request, command, index, round: waitsFor } = reads.at(-1) ?? {};
      return {
        ...leader,
        reads: [...reads.slice(0, -1), { client, request, command, index, round: waitsFor }],
        'the rounds go on': round >= before.round,
      };
    },
    /** Only the other members count. */
    onAcknowledgement: ({ acknowledged, ...leader }: Answer.Leader) => ({
      ...leader,
      acknowledged: Object.fromEntries(
        leader.members.flatMap((each) => (each === leader.self ? [] : [[each, acknowledged[each]]])),
      ),
    }),
    answerReads: ({ leader, answers }: ReturnType<typeof Answer.answerReads>) => ({
      leader,
      answers: sorted(answers),
    }),
    stepDown: sorted,
  },
};
