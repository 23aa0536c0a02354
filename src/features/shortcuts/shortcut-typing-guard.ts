/** Nobody presses two keys within this many milliseconds, but dictation software does. */
const dictationGap = 30;
/** A character within this many milliseconds of the previous one continues the same text. */
const typingGap = 1_000;
/** How many milliseconds a shortcut waits for more text before it moves the focus into an editor. */
const editorDelay = 600;

export interface TypingGuard {
  /**
   * Call this for every key, before `schedule`.
   *
   * @param at milliseconds, on any clock
   * @param isShortcutKey whether the key is part of any shortcut
   */
  press(key: string, at: number, isShortcutKey: boolean): void;
  /** Runs the action of the key that was just pressed, unless that key turns out to be part of a text. */
  schedule(action: () => void, options: { readonly focusesEditor: boolean }): void;
}

/**
 * Tells single-key shortcuts from text that is typed or dictated while no field has the focus. A shortcut that focuses
 * an editor needs a pause before and after it, because the rest of the text would end up in the learner's code.
 */
export function createTypingGuard(): TypingGuard {
  let pending: { readonly action: () => void; readonly timer: ReturnType<typeof setTimeout> } | undefined;
  let lastCharacterAt = -Infinity;
  let gap = Infinity;
  let isText = false;

  function cancel() {
    clearTimeout(pending?.timer);
    pending = undefined;
  }
  function flush() {
    const action = pending?.action;
    cancel();
    action?.();
  }
  return {
    press(key, at, isShortcutKey) {
      if (/^(Shift|CapsLock|Alt|AltGraph)$/.test(key)) return;
      // Named keys such as Tab, Control and F6 end a text.
      if (/^[A-Z]\w+$/.test(key) && !/^(Backspace|Delete|Dead|Process|Unidentified)$/.test(key)) {
        if (key === 'Enter') cancel();
        else flush();
        [lastCharacterAt, gap, isText] = [-Infinity, Infinity, false];
        return;
      }
      gap = at - lastCharacterAt;
      isText = !isShortcutKey || (isText && gap < typingGap) || (pending !== undefined && gap < dictationGap);
      lastCharacterAt = at;
      cancel();
    },
    schedule(action, { focusesEditor }) {
      if (isText || (focusesEditor && gap < typingGap)) return;
      pending = { action, timer: setTimeout(flush, focusesEditor ? editorDelay : dictationGap) };
    },
  };
}
