import { defineScene } from '../../src/scenes/scene.ts';

const firstVote = 6;
/** The bug (which none of the hunts uses): a server discards its vote after this much time. */
const voteLifetime = 18;

/** Each of three servers has one vote, and one of them votes twice. */
export default defineScene({
  description:
    'Three servers elect a leader: each has one vote, and two votes are enough. Their code has passed every test, but one day two of them become leader.',
  goal: 'Drag the circle until two servers become leader.',
  handles: {
    request: {
      label: 'Server 3’s request reaches server 1',
      sign: 'message',
      on: 'server 1',
      start: 13,
      from: 10,
      to: 32,
    },
  },
  play({ request }) {
    const hasForgotten = request - firstVote > voteLifetime;
    const is = hasForgotten ? 'wrong' : 'good';
    return {
      time: [0, 36],
      actors: [
        { name: 'server 1' },
        { name: 'server 2', result: 'leads', is },
        hasForgotten
          ? { name: 'server 3', result: 'leads', is }
          : { name: 'server 3' },
      ],
      arrows: [
        {
          from: 'server 2',
          to: 'server 1',
          at: [2, firstVote],
          text: 'vote?',
          hue: 3,
        },
        { from: 'server 1', to: 'server 2', at: [firstVote, 10], hue: 4 },
        {
          from: 'server 3',
          to: 'server 1',
          at: [7, request],
          text: 'vote?',
          hue: 3,
        },
        ...(hasForgotten
          ? [
              {
                from: 'server 1',
                to: 'server 3',
                at: [request, request + 4],
                hue: 4,
              } as const,
            ]
          : []),
      ],
      marks: [
        { on: 'server 1', at: firstVote, text: 'yes', hue: 4 },
        {
          on: 'server 1',
          at: request,
          text: hasForgotten ? 'yes' : 'no',
          is: hasForgotten ? 'wrong' : undefined,
        },
      ],
      isReached: hasForgotten,
      headline: hasForgotten
        ? 'There are two leaders.'
        : 'Server 2 is the only leader.',
      sentence: hasForgotten
        ? 'Server 1 votes twice if a request arrives this late. No test covered such a long delay.'
        : 'Server 1 has already voted, so it rejects server 3’s request.',
    };
  },
});
