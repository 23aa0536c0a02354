import { StateEffect } from '@codemirror/state';
import { ViewPlugin } from '@codemirror/view';

/** A sentence for screen readers. */
export const say = StateEffect.define<string>();

/**
 * Announces a sentence. CodeMirror's own live region is emptied after a fifth of a second, too soon for a braille
 * display; this one keeps its text until the next sentence.
 */
export const liveLine = ViewPlugin.define((view) => {
  const line = document.createElement('div');
  line.className = 'cm-liveLine';
  line.setAttribute('aria-live', 'polite');
  view.dom.append(line);
  return {
    update({ transactions }) {
      const said = transactions.flatMap(({ effects }) =>
        effects.flatMap((effect) => (effect.is(say) ? [effect.value] : [])),
      );
      if (said.length === 0) return;
      // Create a new element each time, so that a repeated sentence is read again.
      const sentence = document.createElement('span');
      sentence.textContent = said.join(' ');
      line.replaceChildren(sentence);
    },
    destroy: () => line.remove(),
  };
});
