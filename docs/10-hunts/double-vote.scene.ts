import { defineScene } from '../../src/figures/scenes/scene.ts';

const firstVote = 6;
/** The bug (which none of the hunts uses): a server discards its vote after this much time. */
const voteLifetime = 18;

/** Each of three servers has one vote, and one of them votes twice. */
export default defineScene({
  description:
    'Three servers elect a leader: each has one vote, and two votes are enough. Their code has passed every test, but one day two of them become leader.',
  goal: 'Drag the envelope to delay n3’s request until two servers become leader.',
  handles: {
    request: {
      label: 'n3’s request reaches n1',
      sign: 'message',
      on: 'n1',
      start: 16,
      from: 14,
      to: 32,
    },
  },
  play({ request }) {
    const hasForgotten = request - firstVote > voteLifetime;
    const is = hasForgotten ? 'wrong' : 'good';
    return {
      time: [0, 36],
      actors: [
        {
          name: 'n2',
          role: 'candidate',
          note: 'candidate',
          result: 'leader',
          unit: 'with 2 votes',
          is,
        },
        { name: 'n1', role: 'follower', note: 'follower' },
        {
          name: 'n3',
          role: 'candidate',
          note: 'candidate',
          ...(hasForgotten
            ? { result: 'leader', unit: 'with 2 votes', is }
            : { result: 'loses', unit: 'with 1 vote' }),
        },
      ],
      arrows: [
        { from: 'n2', to: 'n1', at: [2, firstVote - 2], text: 'vote for me' },
        {
          from: 'n1',
          to: 'n2',
          at: [firstVote, 10],
          text: 'yes',
          isReply: true,
        },
        { from: 'n3', to: 'n1', at: [9, request], text: 'vote for me' },
        {
          from: 'n1',
          to: 'n3',
          at: [request, request + 4],
          text: hasForgotten ? 'yes' : 'no',
          isReply: true,
        },
      ],
      marks: [
        { on: 'n1', at: firstVote, text: 'votes for n2' },
        ...(hasForgotten
          ? [
              {
                on: 'n1',
                at: firstVote + voteLifetime,
                text: 'forgets vote',
                is: 'wrong',
              } as const,
            ]
          : []),
      ],
      isReached: hasForgotten,
      headline: hasForgotten ? 'There are two leaders.' : 'n2 is the only leader.',
      sentence: hasForgotten
        ? 'n1 has forgotten its vote by the time n3’s request arrives, and votes again. No test covered such a long delay.'
        : 'n1 has already voted for n2, so it rejects n3’s request.',
    };
  },
});
