import { EditorState } from '@codemirror/state';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { isExternalChange, replaceTextTransaction } from './replaceText.ts';

it('turns any text into any other', () => {
  const text = fc.string({ unit: fc.constantFrom('a', 'b', '\n') });
  fc.assert(
    fc.property(text, text, (before, after) => {
      const transaction = replaceTextTransaction(EditorState.create({ doc: before }), after);
      expect(transaction.state.doc.toString()).toBe(after);
      expect(transaction.docChanged).toBe(before !== after);
      expect(isExternalChange(transaction)).toBe(true);
    }),
  );
});

it('leaves the cursor beside the same words', () => {
  const before = EditorState.create({
    doc: 'one\ntwo\nthree\n',
    selection: { anchor: 'one\ntwo\nth'.length },
  });
  const { state } = replaceTextTransaction(before, 'one\nand a half\ntwo\nthree\n');
  expect(state.sliceDoc(state.selection.main.head)).toBe('ree\n');
});
