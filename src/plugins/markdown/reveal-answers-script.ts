import type { Plugin } from '@docusaurus/types';
import { storeKeyPrefix } from '../../features/progress/versioned-store.ts';

const revealedStyle = '{--ls-answer:visible;--ls-answer-height:none;--ls-cover:none}';

/**
 * Before the first paint, uncovers the answers (src/components/lessons/Answer.tsx) to predictions that the reader has
 * already made.
 */
const revealScript = `try{
  const names = Object.keys(localStorage).flatMap((key) => /^${storeKeyPrefix}prediction:(.+)@/.exec(key)?.[1] ?? []);
  const rule = names.map((name) => '[data-answer="' + CSS.escape(name) + '"]').join() + '${revealedStyle}';
  document.head.append(Object.assign(document.createElement('style'), { textContent: rule }));
} catch {}`;

export default function revealAnswersPlugin(): Plugin {
  const headTags = [
    { tagName: 'script', innerHTML: revealScript },
    { tagName: 'noscript', innerHTML: `<style>:root${revealedStyle}</style>` },
  ];
  return { name: 'lockstep-predictions', injectHtmlTags: () => ({ headTags }) };
}
