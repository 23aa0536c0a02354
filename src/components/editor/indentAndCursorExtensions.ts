import { indentOnInput, indentService, type IndentContext } from '@codemirror/language';
import { EditorSelection, type Extension } from '@codemirror/state';
import { BidiSpan, Decoration, Direction, EditorView, MatchDecorator, ViewPlugin } from '@codemirror/view';

/**
 * Indents the first line of a `switch` as a `case`. CodeMirror's JavaScript mode expects a statement there.
 */
export const indentFirstSwitchCase = indentService.of((context: IndentContext, at: number) => {
  const above = context.state.sliceDoc(0, at).trimEnd().split('\n').at(-1)!;
  const [, indent] = /^(\s*)switch\b.*\{$/.exec(above) ?? [];
  return indent === undefined || /^\s*\}/.test(context.textAfterPos(at))
    ? undefined
    : indent.length + context.unit;
});

const indented = new MatchDecorator({
  regexp: /^ +/g,
  decorate: (add, from, to) =>
    add(from, from, Decoration.line({ attributes: { style: `--indent: ${to - from}ch` } })),
});

/** Indents the continuation of a wrapped line to match its start. */
const hangingIndent: Extension = [
  ViewPlugin.define(
    (view) => ({
      shown: indented.createDeco(view),
      update(update) {
        this.shown = indented.updateDeco(update, this.shown);
      },
    }),
    { decorations: ({ shown }) => shown },
  ),
  EditorView.theme({
    '.cm-content .cm-line': {
      paddingLeft: 'calc(var(--sp-space-1) + var(--indent, 0ch))',
      textIndent: 'calc(-1 * var(--indent, 0ch))',
    },
  }),
];

/** CodeMirror's type declarations hide the constructor. */
const Span = BidiSpan as unknown as new (from: number, to: number, level: 0) => BidiSpan;

/**
 * Moves the cursor through Hebrew and Arabic in logical order, as a text field does. CodeMirror moves in
 * visual order, and treats the right edge of a wrapped line as its end, although a right-to-left word starts
 * there. All commands and key bindings go through these methods.
 */
const logicalCursorMovement = ViewPlugin.define((view) => {
  const { moveByChar, moveByGroup, moveToLineBoundary } = EditorView.prototype;
  const leftToRight = <Args extends unknown[], Result>(move: (...args: Args) => Result) =>
    function (...args: Args): Result {
      view.bidiSpans = ({ length }) => [new Span(0, length, 0)];
      try {
        return move.apply(view, args);
      } finally {
        delete (view as Partial<EditorView>).bidiSpans; // restore the prototype's method, which clicks need
      }
    };
  view.moveByChar = leftToRight(moveByChar);
  view.moveByGroup = leftToRight(moveByGroup);

  view.moveToLineBoundary = (start, forward, includeWrap) => {
    const line = view.state.doc.lineAt(start.head);
    const [end, step] = forward ? [line.to, 1] : [line.from, -1];
    const here = view.coordsAtPos(start.head, start.assoc || 1);
    if (!here || includeWrap === false || view.bidiSpans(line).every(({ dir }) => dir === Direction.LTR))
      return moveToLineBoundary.call(view, start, forward, includeWrap);
    const isBeside = (at: number) => {
      const there = view.coordsAtPos(at, -step as 1 | -1);
      return there !== null && there.top < here.bottom && there.bottom > here.top;
    };
    let { head } = start;
    while (head !== end && isBeside(head + step)) head += step;
    return EditorSelection.cursor(head, -step);
  };
  return {};
});

const lineToEditDecoration = Decoration.line({ class: 'cm-turn' });

/** Highlights the line that the reader should edit. */
export const highlightLineToEdit = (lineIn: (text: string) => number | undefined): Extension =>
  EditorView.decorations.compute(['doc'], ({ doc }) => {
    const line = lineIn(doc.toString());
    return line === undefined
      ? Decoration.none
      : Decoration.set(lineToEditDecoration.range(doc.line(line).from));
  });

/** Indentation, wrapping and cursor movement that Sandpack's editor lacks. */
export const indentAndCursorExtensions: Extension = [
  indentOnInput(),
  indentFirstSwitchCase,
  hangingIndent,
  logicalCursorMovement,
];
