import { describe, expect, it } from 'vitest';
import { highlight, highlightLine } from './prism.ts';

describe('highlighted code', () => {
  it('has a span for each line, and for each token', () => {
    expect(highlight('const a = 1;\n\n// <b>')).toMatch(
      /^<span class="line"><span class="token keyword">const<\/span> .+\n<\/span><span class="line">\n<\/span><span class="line">.+&lt;b&gt;.*\n<\/span>$/,
    );
  });

  it.each(['a'.repeat(200_000), '`${\n'.repeat(50_000)])(
    'is left plain if highlighting would take minutes: case %#',
    (code) => expect(highlight(code)).not.toContain('token'),
  );
});

it('highlights a line from the middle of a block comment as a comment', () => {
  expect(highlightLine(' * if a < b')).toBe('<span class="token comment"> * if a &lt; b</span>');
  expect(highlightLine('if (a < b) {')).toContain('<span class="token keyword">if</span>');
});
