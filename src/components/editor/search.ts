import { getSearchQuery, search, searchKeymap, searchPanelOpen } from '@codemirror/search';
import { EditorState, type Extension } from '@codemirror/state';
import { EditorView, keymap, ViewPlugin } from '@codemirror/view';
import { formatCount } from '../../lib/text/format-count.ts';

/** Unlike the browser's search, CodeMirror's shows nothing while the matches are out of view, or if there are none. */
const matchCount = EditorView.updateListener.of(({ view, state, transactions }) => {
  if (transactions.length === 0 || !searchPanelOpen(state)) return;
  const field = (view.dom.closest('[data-will]') ?? view.dom).querySelector('.cm-search [name=search]')!;
  if (!field.nextElementSibling!.matches('output')) field.after(document.createElement('output'));
  const query = getSearchQuery(state);
  let count = 0;
  if (query.valid) for (const cursor = query.getCursor(state); !cursor.next().done;) count++;
  const text = query.search && formatCount(count, 'result');
  // A screen reader announces every change.
  if (field.nextElementSibling!.textContent !== text) field.nextElementSibling!.textContent = text;
});

/** On Enter, Sandpack's wrapper moves the focus to the code, where the next Enter would replace the match. */
const keepEnterInPanel = ViewPlugin.define(({ dom }) => {
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Enter' && (event.target as Element).closest('.cm-panel')) event.stopPropagation();
  };
  dom.addEventListener('keydown', onKeyDown);
  return { destroy: () => dom.removeEventListener('keydown', onKeyDown) };
});

const control = {
  minHeight: '28px',
  border: '1px solid var(--ls-line)',
  borderRadius: '6px',
  color: 'inherit',
};

/** The list of problems uses the same frame and close button. */
const panelTheme = EditorView.theme({
  '.cm-panels': {
    borderTop: '1px solid var(--ls-line)',
    backgroundColor: 'var(--ls-paper-raised)',
    color: 'var(--ls-ink)',
    font: '13px / 20px var(--ls-font-ui)',
  },
  '.cm-panels .cm-panel button[name=close]': {
    padding: '4px 10px',
    color: 'var(--ls-ink-soft)',
    fontSize: '18px',
    cursor: 'pointer',
  },
  '.cm-panel.cm-search': { padding: '4px 0 4px 14px' },
  // Keeps the first row clear of the close button.
  '.cm-search::before': { content: '""', float: 'right', width: '48px', height: '28px' },
  '.cm-panel.cm-search label': {
    display: 'inline-flex',
    alignItems: 'center',
    gap: '2px',
    fontSize: 'inherit',
    verticalAlign: 'middle',
  },
  '.cm-search output': { display: 'inline-block', minWidth: '5.5em', color: 'var(--ls-ink-soft)' },
  '.cm-search [name=select]': { display: 'none' },
  '.cm-search .cm-button, .cm-search .cm-button:active': {
    ...control,
    padding: '0 8px',
    background: 'var(--ls-paper)',
    font: 'inherit',
    cursor: 'pointer',
  },
  '.cm-search .cm-textfield': {
    ...control,
    width: 'min(150px, 42%)',
    background: 'var(--ls-code)',
    font: '13px / 20px var(--ls-font-mono)',
  },
  '.cm-search ::placeholder': { color: 'var(--ls-ink-soft)' },
  // Three rows, which leaves room for the code.
  '@media (max-width: 640px)': {
    '.cm-panel.cm-search output': { width: '34%' },
    '.cm-panel.cm-search label + label': { display: 'none' },
  },
  '.cm-content .cm-searchMatch': {
    backgroundColor: 'var(--ls-turn)',
    outline: '1px solid var(--ls-ink-soft)',
  },
  '.cm-content .cm-searchMatch-selected': { outline: '2px solid var(--ls-accent)' },
});

/** Find and replace. The browser's search sees only the lines that CodeMirror has rendered. */
export const searchExtension: Extension = [
  search({ literal: true, scrollToMatch: (range) => EditorView.scrollIntoView(range, { yMargin: 60 }) }),
  // The other bindings need multiple selections, which this editor doesn't have.
  keymap.of(searchKeymap.filter(({ scope }) => scope?.includes('search-panel'))),
  EditorState.phrases.of({
    next: 'Next',
    previous: 'Previous',
    'match case': 'Match case',
    regexp: 'Regex',
    'by word': 'Whole word',
    replace: 'Replace',
    'replace all': 'Replace all',
    close: 'Close',
  }),
  matchCount,
  keepEnterInPanel,
  panelTheme,
];
