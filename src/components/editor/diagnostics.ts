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
  WidgetType,
  type Command,
  type DecorationSet,
} from '@codemirror/view';
import { whenComposed } from './composing.ts';
import { say } from './announce.ts';
import type { TypesContext } from './typesContext.ts';
import { otherFilesChanged } from './otherFiles.ts';

/** How long after the last keystroke the types are checked, in milliseconds, so that no unfinished word is judged. */
const AFTER_THE_LAST_KEY = 100;
/** How long the problems must remain before their number is announced. */
const BEFORE_SAYING = 1_000;

export interface Judge {
  /** What a problem is called. */
  readonly noun: string;
  readonly find: (view: EditorView) => Promise<readonly Diagnostic[]>;
  /** Why a text has no underlines, if the reason is not that nothing is wrong with it. */
  readonly whyNone?: (doc: Text) => string | undefined;
}

/** Underlines what a judge finds in the text, moves to it by key, and announces it. */
export function problems({ noun, find, whyNone }: Judge): Extension {
  /** The first underline reconfigures the editor, and each one redraws its line. */
  const findWhenComposed = async (view: EditorView) => {
    const found = await find(view);
    await new Promise<void>((resolve) => whenComposed(view, resolve));
    return found;
  };

  const goAndSay =
    (go: Command): Command =>
    (view) => {
      forceLinting(view);
      go(view);
      const { state } = view;
      const sentence = problemAtCursor(state) ?? whyNone?.(state.doc) ?? inWords([], noun);
      view.dispatch({ effects: say.of(sentence) });
      return true;
    };

  return [
    linter(findWhenComposed, { delay: AFTER_THE_LAST_KEY, needsRefresh: otherFilesChanged }),
    markedLines,
    blamedLines,
    countAloud(noun),
    keymap.of([
      { key: 'F8', run: goAndSay(nextDiagnostic), shift: goAndSay(previousDiagnostic), preventDefault: true },
      { key: 'Mod-Shift-m', run: openLintPanel, preventDefault: true },
    ]),
  ];
}

const fromCheck = 'Check';

/** A line that a check found wrong. */
interface Blamed extends Diagnostic {
  readonly note?: string | undefined;
}

/** The problems that a check has found in exactly this text. */
export function foundIn({ found }: TypesContext, doc: Text): Blamed[] {
  const { text, places = [] } = found?.() ?? {};
  return text !== doc.toString()
    ? []
    : places.map(({ line, message, note }) => ({
        ...wholeLine(doc, line),
        note,
        severity: 'warning',
        message,
        source: fromCheck,
      }));
}

/** The text of a line, without the spaces before it. */
export function wholeLine(doc: Text, line: number): Pick<Diagnostic, 'from' | 'to'> {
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

function inWords(found: readonly Diagnostic[], noun: string): string {
  const tests = found.filter(({ source }) => source === fromCheck).length;
  const counted = [
    [found.length - tests, noun],
    [tests, 'failed test'],
  ] as const;
  const parts = counted.flatMap(([count, what]) =>
    count === 0 ? [] : `${count} ${what}${count === 1 ? '' : 's'}`,
  );
  if (parts.length === 0) return `No ${noun}s.`;
  return `${parts.join(' and ')}. Press F8 to go to ${found.length === 1 ? 'it' : 'the next one'}.`;
}

/**
 * Announces the number of problems when it has changed and stayed the same for a while, not for every unfinished word.
 */
const countAloud = (noun: string) =>
  ViewPlugin.define((view) => {
    let said = inWords([], noun);
    let timer: ReturnType<typeof setTimeout> | undefined;
    return {
      update({ transactions, docChanged }) {
        const judged = transactions.some(({ effects }) =>
          effects.some((effect) => effect.is(setDiagnosticsEffect)),
        );
        if (docChanged || judged) clearTimeout(timer);
        if (judged) timer = setTimeout(count, BEFORE_SAYING);
      },
      destroy: () => clearTimeout(timer),
    };

    function count() {
      const found: Diagnostic[] = [];
      forEachDiagnostic(view.state, (problem) => found.push(problem));
      const sentence = inWords(found, noun);
      if (sentence === said || !view.hasFocus) return;
      said = sentence;
      view.dispatch({ effects: say.of(sentence) });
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

/** The results say the same, so a screen reader does not hear it again. */
class Note extends WidgetType {
  constructor(
    readonly text: string,
    readonly place: string,
  ) {
    super();
  }
  override eq = ({ text, place }: Note) => text === this.text && place === this.place;
  toDOM() {
    const note = document.createElement('span');
    note.className = 'cm-blamedNote';
    note.textContent = this.text;
    note.dataset['place'] = this.place;
    note.ariaHidden = 'true';
    return note;
  }
}

/** The first line that a check found wrong, with a few words after it. */
const blamedLines = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(lines, { changes, effects, state: { doc } }) {
    // It is about another text from the first key on.
    let now = changes.empty ? lines : Decoration.none;
    for (const effect of effects) {
      if (!effect.is(setDiagnosticsEffect)) continue;
      const [first] = effect.value.filter(({ source }) => source === fromCheck) as Blamed[];
      if (!first) now = Decoration.none;
      else {
        const { from, to } = doc.lineAt(first.from);
        const note =
          first.note === undefined
            ? []
            : [noteOf(first.note, placeOf(doc, first.from, first.note)).range(to)];
        now = Decoration.set([blamedLine.range(from), ...note]);
      }
    }
    return now;
  },
  provide: (field) => EditorView.decorations.from(field),
});

const blamedLine = Decoration.line({ class: 'cm-blamedLine' });
const noteOf = (text: string, place: string) => Decoration.widget({ widget: new Note(text, place), side: 1 });

/** So many letters have room beside the task. */
const roomFor = 74;

/** A note makes no line higher. If its own has no room, it stands at the free end of the shorter one beside it. */
function placeOf(doc: Text, at: number, { length }: string): string {
  const { number } = doc.lineAt(at);
  const lengthOf = (line: number) => (line < 1 || line > doc.lines ? 0 : doc.line(line).length);
  if (lengthOf(number) + length < roomFor) return 'after';
  return lengthOf(number + 1) <= lengthOf(number - 1) ? 'below' : 'above';
}
