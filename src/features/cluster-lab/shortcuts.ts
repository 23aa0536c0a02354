/**
 * The lab's keyboard shortcuts. They work while the focus is in the lab, except in a text field.
 */
export const labShortcuts = [
  { keys: ['1', '…', '7'], description: 'Select a server' },
  { keys: ['M'], description: 'Select the next message in flight' },
  { keys: ['Esc'], description: 'Deselect the message' },
  { keys: ['C'], description: 'Crash the selected server' },
  { keys: ['S'], description: 'Shut it down cleanly' },
  { keys: ['R'], description: 'Restart it' },
  { keys: ['Z'], description: 'Pause or resume it' },
  { keys: ['T'], description: 'Fire its election timer' },
  { keys: ['X'], description: 'Isolate or reconnect it' },
  { keys: ['K'], description: 'Make it take a snapshot' },
  { keys: ['A'], description: 'Add it to the cluster, or remove it' },
  { keys: ['F'], description: 'Transfer leadership to it' },
  { keys: ['L', 'D', 'U'], description: 'Drop, delay or duplicate the selected message' },
  { keys: ['H'], description: 'Restore all links' },
  { keys: ['W'], description: 'Enter a client command' },
  { keys: [':'], description: 'Enter a scenario command' },
  { keys: ['Space'], description: 'Play or pause' },
  { keys: ['→', '←'], description: 'Step forward or back' },
  { keys: ['Home', 'End'], description: 'Go to the start or the end' },
  { keys: ['PgDn'], description: 'Go to the next fault' },
  { keys: ['O'], description: 'Switch between the original and the changed run' },
  { keys: ['B'], description: 'Go to the first invariant violation' },
] as const;
