import { defineScene } from '../../../src/scenes/scene.ts';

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
      on: 'server',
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
      time: [0, 36],
      actors: [
        { name: 'Ana' },
        { name: 'server', off: [[crash, 36]] },
        {
          name: 'standby',
          result: standbyHasBid ? 'Ana' : 'Ben',
          unit: `wins at €${standbyHasBid ? 90 : 50}`,
          is: standbyHasBid ? 'good' : 'wrong',
        },
      ],
      arrows: [
        { from: 'server', to: 'standby', at: [1, 3], text: 'copy', hue: 2 },
        {
          from: 'Ana',
          to: 'server',
          at: [6, bidAt],
          text: '€90',
          hue: 3,
          isLost: !isReceived,
        },
        ...(isReceived
          ? [{ from: 'server', to: 'Ana', at: [bidAt, 14], hue: 4 } as const]
          : [
              {
                from: 'Ana',
                to: 'standby',
                at: [22, 28],
                text: '€90',
                hue: 3,
              } as const,
            ]),
        ...(isCopied
          ? [
              {
                from: 'server',
                to: 'standby',
                at: [copyAt, copyAt + 2],
                text: 'copy',
                hue: 3,
              } as const,
            ]
          : []),
      ],
      marks: [
        { on: 'standby', at: 3, text: '€50', hue: 2 },
        ...(isReceived ? [{ on: 'Ana', at: 14, text: 'OK', hue: 4 }] : []),
        ...(standbyHasBid
          ? [
              {
                on: 'standby',
                at: isReceived ? copyAt + 2 : 28,
                text: '€90',
                hue: 3,
              },
            ]
          : []),
        { on: 'server', at: crash, text: '', is: 'crash' },
      ],
      isReached: !standbyHasBid,
      headline: standbyHasBid
        ? 'Ana gets the painting.'
        : 'Ben gets the painting for €50.',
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
