import { EditorSelection, type Extension } from '@codemirror/state';
import { EditorView, keymap } from '@codemirror/view';
import { sharedLanguageClient } from '../../grading/typecheck/shared-language-client.ts';
import { announceEffect } from './announce.ts';
import { filesWithEditorText, type LanguageSupportContext } from './languageSupportContext.ts';

/**
 * Go to definition, in this file or another of the example's files: F12, or Ctrl-click (Cmd-click on a Mac).
 */
export function goToDefinition(context: LanguageSupportContext): Extension {
  async function go(view: EditorView, offset: number) {
    const { doc } = view.state;
    const request = { files: filesWithEditorText(context, view), path: context.path, offset };
    const found = await sharedLanguageClient.request('definition', request).catch(() => undefined);
    if (view.state.doc !== doc) return;
    if (found?.kind !== 'files') {
      const reason = found
        ? 'This name is declared outside these files.'
        : 'No declaration found at the cursor.';
      return view.dispatch({ effects: announceEffect.of(reason) });
    }
    const { path, line, column } = found;
    if (path !== context.path) return context.onOpen({ path, line, column });
    const target = doc.line(line).from + column - 1;
    view.dispatch({
      selection: EditorSelection.cursor(target),
      effects: [
        EditorView.scrollIntoView(target, { y: 'center' }),
        announceEffect.of(`Line ${line}: ${doc.line(line).text.trim()}`),
      ],
    });
    view.focus();
  }

  return [
    keymap.of([
      {
        key: 'F12',
        preventDefault: true,
        run: (view) => {
          void go(view, view.state.selection.main.head);
          return true;
        },
      },
    ]),
    EditorView.domEventHandlers({
      mousedown(event, view) {
        const hasModifier = /Mac|iP/.test(navigator.platform) ? event.metaKey : event.ctrlKey;
        if (!hasModifier || event.button !== 0) return false;
        const offset = view.posAtCoords({ x: event.clientX, y: event.clientY });
        if (offset === null) return false;
        event.preventDefault();
        void go(view, offset);
        return true;
      },
    }),
  ];
}
