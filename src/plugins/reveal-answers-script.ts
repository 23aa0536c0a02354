import type { Plugin } from '@docusaurus/types';
import { journalPrefix } from '../features/progress/versioned-store.ts';

const isOpen = '{--ls-answer:visible;--ls-answer-height:none;--ls-question:hidden;--ls-cover:none}';

/**
 * Before the first paint, uncovers the answers (src/components/lessons/Answer.tsx) to predictions that the reader has
 * already made.
 */
const open = `try{
  const names = Object.keys(localStorage).flatMap((key) => /^${journalPrefix}prediction:(.+)@/.exec(key)?.[1] ?? []);
  const rule = names.map((name) => '[data-answer="' + CSS.escape(name) + '"]').join() + '${isOpen}';
  document.head.append(Object.assign(document.createElement('style'), { textContent: rule }));
} catch {}`;

export default function predictionsPlugin(): Plugin {
  const headTags = [
    { tagName: 'script', innerHTML: open },
    { tagName: 'noscript', innerHTML: `<style>:root${isOpen}</style>` },
  ];
  return { name: 'lockstep-predictions', injectHtmlTags: () => ({ headTags }) };
}
