/**
 * The lab's keyboard shortcuts. They work while the focus is in the lab, except in a text field. The diagram
 * has more of its own.
 */
export const labShortcuts = [
  { keys: ['1', '…', '7'], words: 'Select a server', group: 'choose' },
  { keys: ['M'], words: 'Select the next message in flight', group: 'choose' },
  { keys: ['Esc'], words: 'Clear the selection', group: 'choose' },
  { keys: ['C'], words: 'Crash the selected server', group: 'do' },
  { keys: ['S'], words: 'Shut it down cleanly', group: 'do' },
  { keys: ['R'], words: 'Restart it', group: 'do' },
  { keys: ['Z'], words: 'Pause or resume it', group: 'do' },
  { keys: ['T'], words: 'Fire its election timer', group: 'do' },
  { keys: ['X'], words: 'Isolate or reconnect it', group: 'do' },
  { keys: ['K'], words: 'Make it take a snapshot', group: 'do' },
  { keys: ['A'], words: 'Add it to the cluster, or remove it', group: 'do' },
  { keys: ['F'], words: 'Transfer leadership to it', group: 'do' },
  { keys: ['L', 'D', 'U'], words: 'Drop, delay or duplicate the selected message', group: 'do' },
  { keys: ['H'], words: 'Restore all links', group: 'do' },
  { keys: ['W'], words: 'Enter a client command', group: 'do' },
  { keys: [':'], words: 'Enter a scenario command', group: 'do' },
  { keys: ['Space'], words: 'Play or pause', group: 'time' },
  { keys: ['→', '←'], words: 'Step forward or back', group: 'time' },
  { keys: ['Home', 'End'], words: 'Go to the start or the end', group: 'time' },
  { keys: ['O'], words: 'Switch between the original and the changed run', group: 'time' },
  { keys: ['B'], words: 'Go to the first invariant violation', group: 'time' },
] as const;

export type LabShortcutGroup = (typeof labShortcuts)[number]['group'];
