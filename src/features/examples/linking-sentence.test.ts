// @vitest-environment jsdom
import { expect, it } from 'vitest';
import { linkingSentence } from './linking-sentence.ts';

it.each([
  ['<p>One. In <a>it</a>, set <code>a</code> to 0.5. n1 wins.</p>', 'In it, set `a` to 0.5.'],
  ['<p><b>A rule.</b> <a>It</a> fails. Why?</p>', 'It fails.'],
  ['<p>It says “no.” Why? Open <a><code>a.ts</code></a>:</p>', 'Open `a.ts`:'],
  [
    '<p>Write <code>a ? b : c</code> in <a>it</a>, e.g. twice. Done.</p>',
    'Write `a ? b : c` in it, e.g. twice.',
  ],
  ['<p>A log<span popover>A list. Of entries.</span> is in <a>it</a>.</p>', 'A log is in it.'],
  ['<ol><li>First</li><li>Change <a>it</a><ul><li>Why</li></ul></li></ol>', 'Change it'],
])('finds the sentence in %s', (html, sentence) => {
  document.body.innerHTML = html;
  expect(linkingSentence(document.querySelector('a')!)).toBe(sentence);
});
