import type { CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import type { Extension } from '@codemirror/state';
import { language } from '../../grading/typecheck/client.ts';
import { offers } from './autocomplete.ts';
import { filesNow, type TypesContext } from './typesContext.ts';
import { drawType } from './typeTips.ts';

/** Completion from the type checker. */
export function completion(context: TypesContext): Extension {
  const complete = language.latestOnly('complete');

  async function source(at: CompletionContext): Promise<CompletionResult | null> {
    const begun = at.matchBefore(/[\w$.'"`]$/);
    if (!at.view || (!begun && !at.explicit)) return null;
    // Abort on every edit. Otherwise, an empty result that arrives after the next keystroke leaves the list
    // pending forever.
    at.addEventListener('abort', () => {}, { onDocChange: true });
    const place = { files: filesNow(context, at.view), path: context.path, offset: at.pos };
    const typed = at.explicit ? undefined : begun?.text;
    const found = await complete({ ...place, typed }).catch(() => undefined);
    if (!found || found.options.length === 0) return null;
    return {
      from: found.from,
      validFor: /^[\w$]*$/,
      options: found.options.map(({ label, kind, rank }) => ({
        label,
        detail: kind,
        boost: -Math.min(rank, 99),
        info: async () => {
          const about = await language.request('describe', { ...place, label }).catch(() => undefined);
          return about ? drawType(about) : null;
        },
      })),
    };
  }

  return offers(source);
}
