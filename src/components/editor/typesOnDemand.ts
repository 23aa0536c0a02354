import { Compartment, EditorState, Prec, type Extension } from '@codemirror/state';
import { ViewPlugin, type EditorView } from '@codemirror/view';
import { whenComposed } from './composing.ts';
import { isScenarioFile } from './code/scenarioWords.ts';
import type { TypesContext } from './typesContext.ts';

type Help = (context: TypesContext) => Extension;

/**
 * Set when the reader first enters any editor. From then on, other editors add the same support immediately.
 */
const loading: { types?: Promise<Help>; scenario?: Promise<Help> } = {};

const load: Readonly<Record<keyof typeof loading, () => Promise<Help>>> = {
  types() {
    // Fetch the worker's script in parallel with the editor extensions.
    void import(/* webpackChunkName: "lockstep-language" */ '../../grading/typecheck/client.ts').then(
      ({ language }) => language.warmUp(),
      () => {},
    );
    return import(/* webpackChunkName: "lockstep-types" */ './types.ts').then(({ types }) => types);
  },
  scenario: () =>
    import(/* webpackChunkName: "lockstep-scenario" */ './scenarioHelp.ts').then(
      ({ scenarioHelp }) => scenarioHelp,
    ),
};

/**
 * Lazily adds language support (TypeScript or scenario) when the reader first focuses, hovers over or touches
 * the editor. The reader can type while it loads.
 */
export function typesOnDemand(context: TypesContext): Extension {
  const kind = isScenarioFile(context.path) ? 'scenario' : 'types';
  const slot = new Compartment();
  /** Shared by all files of the editor. */
  let loaded: Extension | undefined;
  let asked = false;
  function wake(view: EditorView) {
    if (asked || (loaded && slot.get(view.state) === loaded)) return;
    asked = true;
    const found = (loading[kind] ??= load[kind]());
    found.then(
      (help) =>
        whenComposed(view, () => {
          asked = false;
          loaded ??= help(context);
          if (view.dom.isConnected) view.dispatch({ effects: slot.reconfigure(loaded) });
        }),
      () => {
        delete loading[kind]; // the download failed, so retry on the next focus
        asked = false;
      },
    );
  }
  return [
    phrases[kind],
    // Takes precedence over Sandpack's own keys, and over Escape to leave the editor, which first closes what is
    // open.
    Prec.highest(slot.of([])),
    ViewPlugin.define(
      // Also when another file is shown, which may have been opened before the types were loaded.
      (view) => {
        if (loading[kind]) queueMicrotask(() => wake(view));
        return {};
      },
      {
        eventHandlers: {
          focus: (_event, view) => wake(view),
          mouseover: (_event, view) => wake(view),
          touchstart: (_event, view) => wake(view),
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
    close: 'Close the list of problems',
  });
}
