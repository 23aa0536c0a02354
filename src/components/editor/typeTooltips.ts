import { Prec, StateEffect, StateField, type Extension } from '@codemirror/state';
import {
  closeHoverTooltips,
  hasHoverTooltips,
  hoverTooltip,
  keymap,
  showTooltip,
  type Command,
  type EditorView,
  type Tooltip,
} from '@codemirror/view';
import type { HoverInfo } from '../../grading/typecheck/language-service.ts';
import { sharedLanguageClient } from '../../grading/typecheck/shared-language-client.ts';
import { announceEffect } from './announce.ts';
import { filesWithEditorText, type LanguageSupportContext } from './languageSupportContext.ts';

/** Shows the type of what is under the pointer or, when F2 is pressed, at the cursor. */
export function typeTooltips(context: LanguageSupportContext): Extension {
  const requestHover = (view: EditorView, offset: number) =>
    sharedLanguageClient
      .request('hover', { files: filesWithEditorText(context, view), path: context.path, offset })
      .catch(() => undefined);

  const showAtCursor: Command = (view) => {
    const { doc, selection } = view.state;
    void requestHover(view, selection.main.head).then((hover) => {
      if (view.state.doc !== doc || view.state.selection !== selection) return;
      const text = hover ? asPlainText(hover) : 'No type information at the cursor.';
      view.dispatch({
        effects: [setTip.of(hover ? tip(hover) : null), announceEffect.of(text)],
      });
    });
    return true;
  };

  return [
    hoverTooltip(
      async (view, offset) => {
        const hover = await requestHover(view, offset);
        return hover ? tip(hover) : null;
      },
      // Otherwise, a resting pointer would keep the tooltip over the line that is being edited.
      { hideOnChange: true },
    ),
    tipAtCursor,
    keymap.of([{ key: 'F2', run: showAtCursor, preventDefault: true }]),
    Prec.highest(keymap.of([{ key: 'Escape', run: closeTips }])),
  ];
}

const setTip = StateEffect.define<Tooltip | null>();

/** Stays until the cursor moves, the text changes, or the reader presses Escape. */
const tipAtCursor = StateField.define<Tooltip | null>({
  create: () => null,
  update(shown, { effects, docChanged, selection }) {
    const set = effects.find((effect) => effect.is(setTip));
    if (set) return set.value as Tooltip | null;
    return docChanged || selection ? null : shown;
  },
  provide: (field) => showTooltip.from(field),
});

/** Also closes hover tooltips, including those opened by F8. */
const closeTips: Command = (view) => {
  if (!view.state.field(tipAtCursor) && !hasHoverTooltips(view.state)) return false;
  view.dispatch({ effects: [setTip.of(null), closeHoverTooltips] });
  return true;
};

const tip = (hover: HoverInfo): Tooltip => ({
  pos: hover.from,
  end: hover.to,
  above: true,
  create: () => ({ dom: renderTypeInfo(hover) }),
});

const asPlainText = ({ signature, documentation }: Pick<HoverInfo, 'signature' | 'documentation'>) =>
  [signature.map(({ text }) => text).join(''), documentation].filter(Boolean).join('\n');

/** Renders a syntax-highlighted signature and its documentation. */
export function renderTypeInfo({
  signature,
  documentation,
}: Pick<HoverInfo, 'signature' | 'documentation'>): HTMLElement {
  const code = document.createElement('code');
  for (const { text, kind } of signature) {
    const piece = document.createElement('span');
    piece.dataset['kind'] = kind;
    piece.textContent = text;
    code.append(piece);
  }
  const box = document.createElement('div');
  box.className = 'cm-type';
  box.append(code);
  if (documentation) {
    const paragraph = document.createElement('p');
    paragraph.textContent = documentation;
    box.append(paragraph);
  }
  return box;
}
