import { StateEffect } from '@codemirror/state';
import { ViewPlugin } from '@codemirror/view';

/** Dispatch this effect to announce a message to screen readers. */
export const announceEffect = StateEffect.define<string>();

/**
 * A live region for `announceEffect`. CodeMirror clears its own after 200 ms, which is too soon for a braille
 * display. This one keeps its text until the next message.
 */
export const liveRegion = ViewPlugin.define((view) => {
  const line = document.createElement('div');
  line.className = 'cm-liveLine';
  line.setAttribute('aria-live', 'polite');
  view.dom.append(line);
  return {
    update({ transactions }) {
      const messages = transactions.flatMap(({ effects }) =>
        effects.flatMap((effect) => (effect.is(announceEffect) ? [effect.value] : [])),
      );
      if (messages.length === 0) return;
      // Create a new element each time, so that a repeated message is announced again.
      const message = document.createElement('span');
      message.textContent = messages.join(' ');
      line.replaceChildren(message);
    },
    destroy: () => line.remove(),
  };
});
