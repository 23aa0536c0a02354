import type { CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import type { Extension } from '@codemirror/state';
import { sharedLanguageClient } from '../../grading/typecheck/shared-language-client.ts';
import { autocomplete } from './autocomplete.ts';
import { filesWithEditorText, type LanguageSupportContext } from './languageSupportContext.ts';
import { renderTypeInfo } from './typeTooltips.ts';

/** Completion from the type checker. */
export function typeCompletion(context: LanguageSupportContext): Extension {
  const complete = sharedLanguageClient.latestOnly('complete');

  async function source(at: CompletionContext): Promise<CompletionResult | null> {
    const previousCharacter = at.matchBefore(/[\w$.'"`]$/);
    if (!at.view || (!previousCharacter && !at.explicit)) return null;
    // Abort on every edit. Otherwise, an empty result that arrives after the next keystroke leaves the list
    // pending forever.
    at.addEventListener('abort', () => {}, { onDocChange: true });
    const request = { files: filesWithEditorText(context, at.view), path: context.path, offset: at.pos };
    const typed = at.explicit ? undefined : previousCharacter?.text;
    const found = await complete({ ...request, typed }).catch(() => undefined);
    if (!found || found.options.length === 0) return null;
    return {
      from: found.from,
      validFor: /^[\w$]*$/,
      options: found.options.map(({ label, kind, rank }) => ({
        label,
        detail: kind,
        boost: -Math.min(rank, 99),
        info: async () => {
          const details = await sharedLanguageClient
            .request('describe', { ...request, label })
            .catch(() => undefined);
          return details ? renderTypeInfo(details) : null;
        },
      })),
    };
  }

  return autocomplete(source);
}
