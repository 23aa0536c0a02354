import { useState } from 'react';
import type { Draft, DraftState, DraftNotice } from '../../../features/progress/editor-draft.ts';
import type { SaveStatus } from '../../../features/progress/history-eviction.ts';
import { findLocalServer } from '../../../features/progress/local-server-info.ts';
import { FilesDiff } from './FilesDiff.tsx';
import { StorageActions } from './StorageActions.tsx';
import { Button } from '../../ui/Button.tsx';
import styles from './History.module.css';

interface NoticeProps {
  readonly subject: 'exercise' | 'example';
  readonly draft: Draft;
}

interface DraftNoticesProps extends NoticeProps {
  readonly state: DraftState;
  /** Whether this editor shows the storage warning, which appears only once per page. */
  readonly showsStorageWarning: boolean;
}

/** Notices about changes that the learner didn't type, each with a way to undo it. */
export default function DraftNotices({ subject, draft, state, showsStorageWarning }: DraftNoticesProps) {
  const { notice, saved, oldOriginal } = state;
  return (
    <>
      {showsStorageWarning && notice?.kind !== 'no-room' && <StorageWarning saved={saved} />}
      {notice && <ChangeNotice notice={notice} subject={subject} draft={draft} />}
      {oldOriginal && <OriginalChangedNotice subject={subject} draft={draft} oldOriginal={oldOriginal} />}
    </>
  );
}

const storageProblems: Record<Exclude<SaveStatus, 'saved'>, string> = {
  forbidden: 'This browser is blocking storage, possibly because this is a private window.',
  full: 'The browser’s storage is full.',
};

const unsavedWorkWarning = () =>
  `Your latest changes will be lost when you close this tab${findLocalServer() ? ', unless they’re saved to a file in exercises/' : ''}.`;

export function StorageWarning({ saved }: { saved: SaveStatus }) {
  if (saved === 'saved') return null;
  return (
    <p className={styles.notice} data-kind="error">
      {storageProblems[saved]} {unsavedWorkWarning()} <StorageActions isFull={saved === 'full'} />
    </p>
  );
}

function ChangeNotice({ notice, subject, draft }: NoticeProps & { notice: DraftNotice }) {
  const { before } = notice;
  return (
    <p className={styles.notice} data-kind={notice.kind === 'no-room' ? 'error' : undefined}>
      {describeNotice(notice, subject)}{' '}
      {notice.kind === 'no-room' && (
        <>
          {draft.state().saved === 'full' && unsavedWorkWarning()} <StorageActions isFull />
        </>
      )}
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
    case 'no-room':
      return 'Your code wasn’t replaced, because the browser’s storage is too full to keep it in the history.';
    case 'restored':
      return 'Version restored. The code it replaced is in the history.';
    case 'adopted':
      return 'The shared code is now yours. Your previous code is in the history.';
    case 'from-lab':
      return 'The scenario from the lab is now your solution. The previous one is in the history.';
    case 'file':
      return 'Another program changed the file after your last edit, so the editor reloaded it. You can restore your version.';
    case 'other-tab':
      if (notice.end === 'won')
        return 'This code was also edited in another tab. Your newer edit was kept, and the other version is in the history.';
      return notice.before
        ? 'The editor now shows a newer edit from another tab. You can restore your version.'
        : 'The editor now shows an edit from another tab.';
  }
}

function OriginalChangedNotice({
  subject,
  draft,
  oldOriginal,
}: NoticeProps & { oldOriginal: Draft['original'] }) {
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
