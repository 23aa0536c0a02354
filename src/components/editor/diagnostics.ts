import {
  forceLinting,
  forEachDiagnostic,
  linter,
  nextDiagnostic,
  openLintPanel,
  previousDiagnostic,
  setDiagnosticsEffect,
  type Diagnostic,
} from '@codemirror/lint';
import { RangeSet, StateField, type EditorState, type Extension, type Text } from '@codemirror/state';
import {
  Decoration,
  EditorView,
  gutterLineClass,
  GutterMarker,
  keymap,
  ViewPlugin,
  type Command,
  type DecorationSet,
} from '@codemirror/view';
import { afterComposition } from './imeComposition.ts';
import { announceEffect } from './announce.ts';
import type { LanguageSupportContext } from './languageSupportContext.ts';
import { didOtherFilesChange } from './otherFilesChanged.ts';
import { formatCount } from '../../lib/text/format-count.ts';

/** The delay after the last keystroke before linting, so that a half-typed word isn't flagged. */
const lintDelayMs = 100;
/** How long the problems must stay the same before their count is announced. */
const announceDelayMs = 1_000;

export interface DiagnosticSource {
  /** What to call a problem in announcements, such as “type error”. */
  readonly noun: string;
  readonly find: (view: EditorView) => Promise<readonly Diagnostic[]>;
  /**
   * Explains why a text has no diagnostics even though it might have problems, such as a check that is still
   * running.
   */
  readonly unavailableReason?: (doc: Text) => string | undefined;
}

/**
 * Underlines the problems that `find` returns, binds F8 to move between them, and announces them to screen
 * readers.
 */
export function diagnosticsExtension({ noun, find, unavailableReason }: DiagnosticSource): Extension {
  /**
   * Waits for any IME composition to end, because the first underline reconfigures the editor, and each one
   * redraws its line.
   */
  const findWhenComposed = async (view: EditorView) => {
    const found = await find(view);
    await new Promise<void>((resolve) => afterComposition(view, resolve));
    return found;
  };

  const goAndAnnounce =
    (go: Command): Command =>
    (view) => {
      forceLinting(view);
      go(view);
      const { state } = view;
      const message =
        problemAtCursor(state) ?? unavailableReason?.(state.doc) ?? describeProblemCount([], noun);
      view.dispatch({ effects: announceEffect.of(message) });
      return true;
    };

  return [
    linter(findWhenComposed, { delay: lintDelayMs, needsRefresh: didOtherFilesChange }),
    markedLines,
    blamedLines,
    announceProblemCount(noun),
    keymap.of([
      {
        key: 'F8',
        run: goAndAnnounce(nextDiagnostic),
        shift: goAndAnnounce(previousDiagnostic),
        preventDefault: true,
      },
      { key: 'Mod-Shift-m', run: openLintPanel, preventDefault: true },
    ]),
  ];
}

const checkSource = 'Check';

/** The diagnostics from the last check, or none if the text has changed since. */
export function failedTestDiagnostics({ found }: LanguageSupportContext, doc: Text): Diagnostic[] {
  const { text, locations = [] } = found?.() ?? {};
  return text !== doc.toString()
    ? []
    : locations.map(({ line, message }) => ({
        ...lineRangeWithoutIndent(doc, line),
        severity: 'warning',
        message,
        source: checkSource,
      }));
}

/** The range of a 1-based line, without its indentation. */
export function lineRangeWithoutIndent(doc: Text, line: number): Pick<Diagnostic, 'from' | 'to'> {
  const { from, to, text } = doc.line(Math.min(Math.max(1, line), doc.lines));
  return { from: from + text.search(/\S|$/), to };
}

function problemAtCursor(state: EditorState): string | undefined {
  const { from } = state.selection.main;
  const here: string[] = [];
  forEachDiagnostic(state, ({ message }, start) => {
    if (start === from) here.push(message);
  });
  return here.length === 0 ? undefined : `Line ${state.doc.lineAt(from).number}: ${here.join(' ')}`;
}

function describeProblemCount(found: readonly Diagnostic[], noun: string): string {
  const tests = found.filter(({ source }) => source === checkSource).length;
  const counted = [
    [found.length - tests, noun],
    [tests, 'failed test'],
  ] as const;
  const parts = counted.flatMap(([count, what]) => (count === 0 ? [] : formatCount(count, what)));
  if (parts.length === 0) return `No ${noun}s.`;
  return `${parts.join(' and ')}. Press F8 to go to ${found.length === 1 ? 'it' : 'the next one'}.`;
}

/** Announces the number of problems once it has changed and then settled, rather than on every keystroke. */
const announceProblemCount = (noun: string) =>
  ViewPlugin.define((view) => {
    let announced = describeProblemCount([], noun);
    let timer: ReturnType<typeof setTimeout> | undefined;
    return {
      update({ transactions, docChanged }) {
        const hasNewDiagnostics = transactions.some(({ effects }) =>
          effects.some((effect) => effect.is(setDiagnosticsEffect)),
        );
        if (docChanged || hasNewDiagnostics) clearTimeout(timer);
        if (hasNewDiagnostics) timer = setTimeout(count, announceDelayMs);
      },
      destroy: () => clearTimeout(timer),
    };

    function count() {
      const found: Diagnostic[] = [];
      forEachDiagnostic(view.state, (problem) => found.push(problem));
      const message = describeProblemCount(found, noun);
      if (message === announced || !view.hasFocus) return;
      announced = message;
      view.dispatch({ effects: announceEffect.of(message) });
    }
  });

/**
 * Highlights the number of a line with a problem: a separate gutter for marks would move the code when it appears.
 */
const marker = new (class extends GutterMarker {
  override elementClass = 'cm-problemLine';
})();

const markedLines = StateField.define<RangeSet<GutterMarker>>({
  create: () => RangeSet.empty,
  update(lines, { changes, effects, state: { doc } }) {
    let now = lines.map(changes);
    for (const effect of effects) {
      if (!effect.is(setDiagnosticsEffect)) continue;
      const starts = new Set(effect.value.map(({ from }) => doc.lineAt(from).from));
      now = RangeSet.of(
        [...starts].map((from) => marker.range(from)),
        true,
      );
    }
    return now;
  },
  provide: (field) => gutterLineClass.from(field),
});

/** Highlights the line that threw, didn't finish or doesn't compile. */
const blamedLines = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(lines, { changes, effects, state: { doc } }) {
    // Any edit makes the highlight stale.
    let now = changes.empty ? lines : Decoration.none;
    for (const effect of effects) {
      if (!effect.is(setDiagnosticsEffect)) continue;
      const first = effect.value.find(({ source }) => source === checkSource);
      now = first ? Decoration.set(blamedLine.range(doc.lineAt(first.from).from)) : Decoration.none;
    }
    return now;
  },
  provide: (field) => EditorView.decorations.from(field),
});

const blamedLine = Decoration.line({ class: 'cm-blamedLine' });
