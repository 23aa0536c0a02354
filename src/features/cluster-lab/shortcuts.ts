/**
 * The lab's keyboard shortcuts. They work while the focus is in the lab, except in a text field.
 */
export const labShortcuts = [
  { keys: ['1', '…', '7'], words: 'Select a server' },
  { keys: ['M'], words: 'Select the next message in flight' },
  { keys: ['Esc'], words: 'Deselect the message' },
  { keys: ['C'], words: 'Crash the selected server' },
  { keys: ['S'], words: 'Shut it down cleanly' },
  { keys: ['R'], words: 'Restart it' },
  { keys: ['Z'], words: 'Pause or resume it' },
  { keys: ['T'], words: 'Fire its election timer' },
  { keys: ['X'], words: 'Isolate or reconnect it' },
  { keys: ['K'], words: 'Make it take a snapshot' },
  { keys: ['A'], words: 'Add it to the cluster, or remove it' },
  { keys: ['F'], words: 'Transfer leadership to it' },
  { keys: ['L', 'D', 'U'], words: 'Drop, delay or duplicate the selected message' },
  { keys: ['H'], words: 'Restore all links' },
  { keys: ['W'], words: 'Enter a client command' },
  { keys: [':'], words: 'Enter a scenario command' },
  { keys: ['Space'], words: 'Play or pause' },
  { keys: ['→', '←'], words: 'Step forward or back' },
  { keys: ['Home', 'End'], words: 'Go to the start or the end' },
  { keys: ['PgDn'], words: 'Go to the next fault' },
  { keys: ['O'], words: 'Switch between the original and the changed run' },
  { keys: ['B'], words: 'Go to the first invariant violation' },
] as const;
