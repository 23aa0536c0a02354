import { defineScene } from '../../../src/figures/scenes/scene.ts';

/** When Ana’s bid arrives, and when the standby gets its next copy. */
const bidAt = 10;
const copyAt = 22;

/** An auction server confirms a bid before it has replicated it to its standby. */
export default defineScene({
  description:
    'Ben has bid €50 for a painting, and Ana bids €90. The auction server confirms bids immediately and copies them to a standby later. Then it crashes, and the standby takes over.',
  goal: 'Drag the crash (×) to find a time at which Ben wins.',
  handles: {
    crash: {
      label: 'The server crashes',
      sign: 'crash',
      on: 'Server',
      start: 29,
      from: 5,
      to: 32,
    },
  },
  play({ crash }) {
    const isReceived = bidAt < crash;
    const isCopied = copyAt < crash;
    // Without a response, Ana’s client retries on the standby.
    const standbyHasBid = isCopied || !isReceived;
    return {
      time: [0, 38],
      actors: [
        { name: 'Ana' },
        { name: 'Server', role: 'leader', note: 'primary', off: [[crash, 38]] },
        {
          name: 'Standby',
          role: 'follower',
          result: standbyHasBid ? 'Ana' : 'Ben',
          unit: `wins at €${standbyHasBid ? 90 : 50}`,
          is: standbyHasBid ? 'good' : 'wrong',
        },
      ],
      arrows: [
        { from: 'Server', to: 'Standby', at: [1, 2], text: 'copy Ben’s €50' },
        {
          from: 'Ana',
          to: 'Server',
          at: [bidAt - 2, bidAt],
          text: 'bid €90',
          isLost: !isReceived,
        },
        isReceived
          ? {
              from: 'Server',
              to: 'Ana',
              at: [bidAt, 14],
              text: 'confirmed',
              isReply: true,
            }
          : { from: 'Ana', to: 'Standby', at: [24, 28], text: 'retry €90' },
        ...(isCopied
          ? [
              {
                from: 'Server',
                to: 'Standby',
                at: [copyAt, copyAt + 1],
                text: 'copy Ana’s €90',
              } as const,
            ]
          : []),
      ],
      marks: [
        { on: 'Server', at: crash, text: 'crashes', is: 'crash' },
        { on: 'Standby', at: crash + 5, text: 'now primary', role: 'leader' },
      ],
      isReached: !standbyHasBid,
      headline: standbyHasBid ? 'Ana gets the painting.' : 'Ben gets the painting for €50.',
      sentence: sentence(isReceived, isCopied),
    };
  },
});

function sentence(isReceived: boolean, isCopied: boolean): string {
  if (isCopied) return 'Her bid reached the standby before the crash.';
  return isReceived
    ? 'Ana’s €90 bid was confirmed, but only the crashed server had it.'
    : 'She got no response, so her client resent the bid to the standby.';
}
