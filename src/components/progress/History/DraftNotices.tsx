import { useState } from 'react';
import type { Draft, DraftState, DraftNotice } from '../../../features/progress/editor-draft.ts';
import type { SaveStatus } from '../../../features/progress/history-eviction.ts';
import { progressStore } from '../../../features/progress/progress-store.ts';
import { FilesDiff } from './FilesDiff.tsx';
import { downloadProgress } from './downloadProgress.ts';
import { Button } from '../../ui/Button.tsx';
import styles from './History.module.css';

interface DraftNoticesProps {
  readonly subject: 'exercise' | 'example';
  readonly draft: Draft;
  readonly state: DraftState;
  /** Whether this editor shows the storage warning, which appears only once per page. */
  readonly showsStorageWarning: boolean;
}

/** Notices about changes that the learner didn't type, each with a way to undo it. */
export default function DraftNotices({ subject, draft, state, showsStorageWarning }: DraftNoticesProps) {
  const { notice, saved, oldOriginal } = state;
  return (
    <>
      {showsStorageWarning && <StorageWarning saved={saved} />}
      {notice && <ChangeNotice notice={notice} subject={subject} draft={draft} />}
      {oldOriginal && <OriginalChangedNotice subject={subject} draft={draft} oldOriginal={oldOriginal} />}
    </>
  );
}

const storageWarnings: Record<Exclude<SaveStatus, 'saved'>, string> = {
  forbidden:
    'This browser is blocking storage, possibly because this is a private window. Your code will be lost when you close this tab.',
  full: 'The browser’s storage is full, so your last change was not saved. It will be lost when you close this tab.',
};

export function StorageWarning({ saved }: { saved: SaveStatus }) {
  const [name, setName] = useState<string>();
  if (saved === 'saved') return null;
  return (
    <p className={styles.notice} data-kind="error">
      {storageWarnings[saved]}{' '}
      {name !== undefined &&
        `Your work so far is saved in ${name}. To load it again, use “Import progress”. `}
      <Button variant="link" onClick={() => void downloadProgress(progressStore()).then(setName)}>
        Save as a file
      </Button>
    </p>
  );
}

function ChangeNotice({
  notice,
  subject,
  draft,
}: {
  notice: DraftNotice;
  subject: DraftNoticesProps['subject'];
  draft: Draft;
}) {
  const { before } = notice;
  return (
    <p className={styles.notice}>
      {describeNotice(notice, subject)}{' '}
      {before && (
        <Button variant="link" onClick={() => draft.replace(before)}>
          {notice.kind === 'reset'
            ? 'Undo reset'
            : notice.kind === 'other-tab' || notice.kind === 'file'
              ? 'Restore'
              : 'Undo'}
        </Button>
      )}{' '}
      <Button variant="link" onClick={draft.dismiss}>
        Dismiss
      </Button>
    </p>
  );
}

function describeNotice(notice: DraftNotice, subject: DraftNoticesProps['subject']): string {
  switch (notice.kind) {
    case 'reset':
      return `${subject === 'exercise' ? 'Reset to the starter code.' : 'Reset to the original example.'} Your code is in the history.`;
    case 'restored':
      return 'Version restored. The code it replaced is in the history.';
    case 'adopted':
      return 'The shared code is now yours. Your previous code is in the history.';
    case 'from-lab':
      return 'The scenario from the lab is now your solution. The previous one is in the history.';
    case 'file':
      return 'Another program changed the file after your last edit, so the editor reloaded it. Your version is in the history.';
    case 'other-tab':
      if (notice.end === 'won')
        return 'This code was also edited in another tab. Your newer edit was kept, and the other version is in the history.';
      return notice.before
        ? 'The editor now shows a newer edit from another tab. Your version is in the history.'
        : 'The editor now shows an edit from another tab.';
  }
}

function OriginalChangedNotice({
  subject,
  draft,
  oldOriginal,
}: Omit<DraftNoticesProps, 'state' | 'showsStorageWarning'> & { oldOriginal: Draft['original'] }) {
  const [shown, setShown] = useState(false);
  const what = subject === 'exercise' ? 'starter code' : 'example';
  return (
    <>
      <p className={styles.notice}>
        The {what} has changed since you started. Your code is unchanged. To get the new {what}, click Reset.{' '}
        <Button variant="link" aria-expanded={shown} onClick={() => setShown(!shown)}>
          Show what changed
        </Button>{' '}
        <Button variant="link" onClick={draft.acceptEdition}>
          Keep my code
        </Button>
      </p>
      {shown && (
        <div className={styles.change}>
          <FilesDiff
            before={oldOriginal}
            after={draft.original}
            labels={{ before: `only in the ${what} you started from`, after: `only in the new ${what}` }}
          />
        </div>
      )}
    </>
  );
}
