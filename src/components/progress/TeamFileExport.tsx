import { useEffect, useId, useState } from 'react';
import Link from '@docusaurus/Link';
import { loadProgressStore } from '../../features/progress/load-progress-store.ts';
import type { ProgressStore } from '../../features/progress/progress-store.ts';
import type { ProgressFile } from '../../features/progress/progress-file.ts';
import {
  teamFileName,
  maxMemberNameLength,
  teamMemberFromProgress,
  toTeamFile,
} from '../../features/team/member.ts';
import { Button, ButtonRow } from '../ui/Button.tsx';
import { Field } from '../ui/Field.tsx';
import { Panel } from '../ui/Panel.tsx';
import { saveAsFile } from '../ui/saveAsFile.ts';
import styles from './Progress.module.css';

/**
 * Previews and exports a team file: a summary of progress that is safe to share, because it contains no code.
 */
export function TeamFileExport() {
  const [store, setStore] = useState<ProgressStore>();
  const [progress, setProgress] = useState<ProgressFile>();
  const [name, setName] = useState('');
  const [message, setMessage] = useState('');
  const field = useId();
  const open = () =>
    loadProgressStore().then(
      (store) => setStore(store),
      () => setMessage('Part of this page didn’t load. Check your connection and reload the page.'),
    );
  useEffect(() => {
    if (!store) return;
    const read = () => setProgress(store.exportProgress());
    read();
    return store.subscribe(read);
  }, [store]);
  const file =
    progress &&
    toTeamFile(teamMemberFromProgress(name.trim() || 'somebody', progress), new Date(progress.exportedAt));
  const text = file && `${JSON.stringify(file, null, 2)}\n`;
  return (
    <Panel id="team" className={styles.keeping} aria-labelledby="for-team">
      <h2 id="for-team">Export a team file</h2>
      <p>
        Your team can use this file to <Link to="/team/#hour">plan its next study session</Link>. It contains
        a name that you choose, the exercises you’ve solved, the tests that still fail, and your answers to
        predictions and review cards, including wrong ones. It contains no code, no earlier attempts and no
        timestamps other than today’s date. The team page doesn’t show names next to answers.
      </p>
      {file ? (
        <>
          <ButtonRow className={styles.buttons}>
            <label htmlFor={field}>Your name</label>
            <Field
              id={field}
              value={name}
              maxLength={maxMemberNameLength}
              onChange={({ target }) => setName(target.value)}
            />
            <Button
              look="primary"
              disabled={name.trim() === ''}
              onClick={() =>
                setMessage(
                  `Saved as ${saveAsFile({ name: teamFileName(file), content: text!, type: 'application/json' })}. Send it to whoever is planning the session.`,
                )
              }
            >
              Save the file
            </Button>
          </ButtonRow>
          {/* The keyboard must be able to scroll it. */}
          {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex */}
          <pre className={styles.file} aria-label="Contents of the team file" tabIndex={0}>
            {text}
          </pre>
        </>
      ) : (
        <ButtonRow className={styles.buttons}>
          <Button onClick={() => void open()}>Preview the file</Button>
        </ButtonRow>
      )}
      <div className={styles.status} role="status">
        {message && <p>{message}</p>}
      </div>
    </Panel>
  );
}
