import { Suspense, useCallback, useRef, useState } from 'react';
import { lazyComponent } from '../../ui/lazyComponent.ts';
import type { SavedCode } from './useSavedCode.ts';
import { useStorageWarningOwner } from './useStorageWarningOwner.ts';

const DraftNotices = lazyComponent(
  () => import(/* webpackChunkName: "lockstep-history" */ './DraftNotices.tsx'),
);
const HistoryPanel = lazyComponent(
  () => import(/* webpackChunkName: "lockstep-history" */ './HistoryPanel.tsx'),
);

interface SavedProps {
  readonly subject: 'exercise' | 'example';
  readonly saved: SavedCode;
}

/** Notices about changes that the learner didn't type, and about failures to save. */
export function LazyDraftNotices({ subject, saved: { draft, state } }: SavedProps) {
  const showsStorageWarning = useStorageWarningOwner(state.saved);
  return (
    // Not `role="status"`: an exercise's only status is its verdict.
    <div aria-live="polite">
      {draft && (showsStorageWarning || state.notice || state.oldOriginal) && (
        <Suspense>
          <DraftNotices
            subject={subject}
            draft={draft}
            state={state}
            showsStorageWarning={showsStorageWarning}
          />
        </Suspense>
      )}
    </div>
  );
}

/** The versions of the text, to compare and restore. */
export const LazyHistoryPanel = ({
  subject,
  saved: { draft },
  onClose,
}: SavedProps & { readonly onClose: () => void }) =>
  draft && (
    <Suspense>
      <HistoryPanel subject={subject} draft={draft} onClose={onClose} />
    </Suspense>
  );

/** The history button and the panel's state; closing the panel returns the focus to the button. */
export function useHistoryToggle({ loadDraft }: Pick<SavedCode, 'loadDraft'>) {
  const [open, setOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const close = useCallback(() => {
    setOpen(false);
    button.current?.focus({ preventScroll: true });
    // Opening the panel can scroll the editor away, and leave this button behind the navbar.
    button.current?.scrollIntoView({ block: 'center' });
  }, []);
  const toggle = useCallback(() => {
    void loadDraft().then(
      (draft) => {
        draft.flush();
        setOpen((open) => !open);
      },
      () => undefined,
    );
  }, [loadDraft]);
  return { open, close, toggle, button };
}
