import { Compartment, EditorState, Prec, type Extension } from '@codemirror/state';
import { ViewPlugin, type EditorView } from '@codemirror/view';
import { afterComposition } from './imeComposition.ts';
import { isScenarioFile } from './code/scenarioTokens.ts';
import type { LanguageSupportContext } from './languageSupportContext.ts';

type LanguageSupportFactory = (context: LanguageSupportContext) => Extension;

/**
 * Set when the reader first enters any editor. From then on, other editors add the same support immediately.
 */
const loading: { types?: Promise<LanguageSupportFactory>; scenario?: Promise<LanguageSupportFactory> } = {};

const load: Readonly<Record<keyof typeof loading, () => Promise<LanguageSupportFactory>>> = {
  types() {
    // Fetch the worker's script in parallel with the editor extensions.
    void import(
      /* webpackChunkName: "lockstep-language" */ '../../grading/typecheck/shared-language-client.ts'
    ).then(
      ({ sharedLanguageClient }) => sharedLanguageClient.warmUp(),
      () => {},
    );
    return import(/* webpackChunkName: "lockstep-types" */ './typescriptSupport.ts').then(
      ({ typescriptSupport }) => typescriptSupport,
    );
  },
  scenario: () =>
    import(/* webpackChunkName: "lockstep-scenario" */ './scenarioSupport.ts').then(
      ({ scenarioSupport }) => scenarioSupport,
    ),
};

/**
 * Lazily adds language support (TypeScript or scenario) when the reader first focuses, hovers over or touches
 * the editor. The reader can type while it loads.
 */
export function lazyLanguageSupport(context: LanguageSupportContext): Extension {
  const kind = isScenarioFile(context.path) ? 'scenario' : 'types';
  const slot = new Compartment();
  /** Shared by all files of the editor. */
  let loaded: Extension | undefined;
  let isLoading = false;
  function activate(view: EditorView) {
    if (isLoading || (loaded && slot.get(view.state) === loaded)) return;
    isLoading = true;
    const found = (loading[kind] ??= load[kind]());
    found.then(
      (createSupport) =>
        afterComposition(view, () => {
          isLoading = false;
          loaded ??= createSupport(context);
          if (view.dom.isConnected) view.dispatch({ effects: slot.reconfigure(loaded) });
        }),
      () => {
        delete loading[kind]; // the download failed, so retry on the next focus
        isLoading = false;
      },
    );
  }
  return [
    phrases[kind],
    // Takes precedence over Sandpack's key bindings, so that Escape closes an open popup before it leaves the
    // editor.
    Prec.highest(slot.of([])),
    ViewPlugin.define(
      // This also runs after switching to a file that was opened before the language support had loaded.
      (view) => {
        if (loading[kind]) queueMicrotask(() => activate(view));
        return {};
      },
      {
        eventHandlers: {
          focus: (_event, view) => activate(view),
          mouseover: (_event, view) => activate(view),
          touchstart: (_event, view) => activate(view),
        },
      },
    ),
  ];
}

/**
 * The phrases in the list of problems. They are set from the start, because CodeMirror redraws the whole editor when
 * phrases change.
 */
const phrases = {
  types: phrasesFor('type errors'),
  scenario: phrasesFor('problems'),
} as const;

function phrasesFor(nouns: string): Extension {
  return EditorState.phrases.of({
    Diagnostics: 'Problems',
    'No diagnostics': `No ${nouns}`,
  });
}
