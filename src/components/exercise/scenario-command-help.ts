/** An example of each scenario command, with its description. Backticks mark code. */
export const scenarioCommandHelp: readonly (readonly [line: string, meaning: string])[] = [
  [
    'at 120ms crash n1',
    'Crashes the server, which loses everything that isn’t on disk. A command without a time runs at the same time as the previous one.',
  ],
  ['restart n1', 'Restarts the server from the state on its disk.'],
  [
    'crash n1 after send',
    'Crashes the server during its next step, right after it sends a message. The other crash points are `before send` and `after persist`.',
  ],
  ['pause n1', 'Pauses the server, as a long garbage collection would, until `resume n1`.'],
  [
    'syncs take 900ms on n1',
    'Slows the server’s disk: every write blocks n1 for this long. To undo it, use `syncs take 0ms on n1`.',
  ],
  ['cut n1 -> n2', 'Drops all messages from n1 to n2. Use `<->` to cut both directions.'],
  ['partition n1 | n2 n3', 'Partitions the network, so that the two groups can’t reach each other.'],
  ['heal everything', 'Restores all network links.'],
  ['fire election of n1', 'Fires the server’s election timer, so that it starts an election.'],
  [
    'client c1 sends set x 1 to n1',
    'Sends a write from a client. A client can also send `get x` or `add x 1`.',
  ],
  [
    'client admin sends snapshot to n1',
    'Sends an administrative request. The others are `add n4`, `remove n2` and `transfer to n2`.',
  ],
  [
    'delay message 2 from n1 to n2 by 30ms',
    'Delays the second message on this link. You can also use `lose message 2 from n1 to n2`, or `duplicate message 2 from n1 to n2 after 30ms`.',
  ],
  ['until 1s', 'Ends the run at this time.'],
];
