import { useState } from 'react';
import { usePluginData } from '@docusaurus/useGlobalData';
import type { ChapterSummary } from '../../features/course/catalogue.ts';
import type { ProgressStore } from '../../features/progress/progress.ts';
import { maxFileSize } from '../../features/progress/max-file-size.ts';
import { loadProgress } from '../../features/progress/load-progress.ts';
import { saveProgress } from './History/saveProgress.ts';
import { Button, ButtonRow } from '../ui/Button.tsx';
import { FileButton, useDrop } from '../ui/Files.tsx';
import { Panel } from '../ui/Panel.tsx';
import styles from './Progress.module.css';

type Said =
  | { readonly kind: 'told' | 'trouble'; readonly sentence: string }
  /** The file may bring a stranger's code. */
  | { readonly kind: 'question'; readonly changes: readonly string[]; readonly text: string };

/** Exports all progress from this browser to a file, and imports it. */
export function Transfer() {
  const [said, setSaid] = useState<Said>();

  async function withStore(act: (store: ProgressStore) => Said | Promise<Said>) {
    setSaid(await loadProgress().then(act, () => notLoaded));
  }
  const exportAll = () =>
    withStore((store) => ({ kind: 'told', sentence: `Saved as ${saveProgress(store)}.` }));
  const importFrom = (files: readonly File[]) => withStore((store) => importInto(store, files));
  const importNow = (text: string) => withStore((store) => imported(store, text));

  const drop = useDrop(importFrom);

  return (
    <Panel className={styles.keeping} aria-labelledby="keep" {...drop}>
      <h2 id="keep">Back up or transfer your progress</h2>
      <p>
        Your work is stored only in this browser, and Safari deletes it after seven days without a visit. An
        exported file contains all of it: your code, its history, your test results and your predictions.
        Importing a file merges it with your work, so nothing is lost.
      </p>
      <ButtonRow className={styles.buttons}>
        <Button onClick={() => void exportAll()}>Export progress</Button>
        <FileButton onFiles={importFrom}>Import progress</FileButton>
        <span className={styles.aside}>or drop the file here</span>
      </ButtonRow>
      <div className={styles.said} role="status" data-kind={said?.kind}>
        {said && said.kind !== 'question' && <p>{said.sentence}</p>}
      </div>
      {said?.kind === 'question' && (
        <Question
          changes={said.changes}
          onImport={() => void importNow(said.text)}
          onCancel={() => setSaid({ kind: 'told', sentence: 'Nothing was changed.' })}
        />
      )}
      <p className={styles.aside}>
        On the command line, <code>npm run progress -- export</code> and{' '}
        <code>npm run progress -- import</code> write and read the same file.
      </p>
    </Panel>
  );
}

interface QuestionProps {
  readonly changes: readonly string[];
  readonly onImport: () => void;
  readonly onCancel: () => void;
}

function Question({ changes, onImport, onCancel }: QuestionProps) {
  // Not the map, which knows what is stored: this part of the page must work whatever that is.
  const { chapters } = usePluginData('lockstep-exercises') as { chapters: readonly ChapterSummary[] };
  const titles = new Map(chapters.flatMap(({ exercises }) => exercises).map(({ id, title }) => [id, title]));
  return (
    <div ref={focus} className={styles.said} role="alertdialog" aria-labelledby="changes" tabIndex={-1}>
      <p id="changes">This file will replace the code in these editors:</p>
      <ul className={styles.changes}>
        {changes.map((id) => (
          <li key={id}>{titles.get(id) ?? `Example in ${id.split('#')[0]}`}</li>
        ))}
      </ul>
      <p>
        Import it only if you trust its author, because its code will run like your own. Your current code
        stays in the history.
      </p>
      <ButtonRow>
        <Button onClick={onImport}>Import the code</Button>
        <Button onClick={onCancel}>Cancel</Button>
      </ButtonRow>
    </div>
  );
}

const focus = (element: HTMLElement | null) => element?.focus();

/** Merges a file into the store, or asks before code changes. @returns what to tell the learner */
async function importInto(store: ProgressStore, [file, ...more]: readonly File[]): Promise<Said> {
  if (!file) return trouble('No file was dropped.');
  if (more.length > 0) return trouble('You can import only one file at a time. Nothing was changed.');
  if (file.size > maxFileSize)
    return trouble(
      `${file.name} is ${Math.round(file.size / 1e6)} MB, but the limit for a progress file is ${maxFileSize / 1e6} MB. Nothing was changed.`,
    );
  const text = await file.text().catch(() => undefined);
  if (text === undefined)
    return trouble(`The browser couldn’t read ${file.name}. Try selecting it again. Nothing was changed.`);
  const changes = store.changesBy(text);
  return changes.length > 0 ? { kind: 'question', changes, text } : imported(store, text);
}

function imported(store: ProgressStore, text: string): Said {
  const { kind, sentence } = store.importProgress(text);
  return kind === 'refused' ? trouble(sentence) : { kind: 'told', sentence };
}

const trouble = (sentence: string): Said => ({ kind: 'trouble', sentence });

const notLoaded = trouble('Part of this page didn’t load. Check your connection and reload the page.');
