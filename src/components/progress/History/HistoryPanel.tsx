import { useEffect, useId, useRef, useState } from 'react';
import { formatPassCount } from '../../../grading/verdict/format-pass-count.ts';
import type { Draft } from '../../../features/progress/editor-draft.ts';
import { sameFiles } from '../../../features/progress/same-files.ts';
import { historyLimits, isProtected, type CodeVersion } from '../../../features/progress/code-versions.ts';
import { formatTimeAgo } from '../../../lib/text/relative-time.ts';
import { FilesDiff } from './FilesDiff.tsx';
import { Button } from '../../ui/Button.tsx';
import { RelativeTime } from '../../ui/RelativeTime.tsx';
import styles from './History.module.css';

interface HistoryPanelProps {
  readonly subject: 'exercise' | 'example';
  readonly draft: Draft;
  readonly onClose: () => void;
}

/** The versions of a text, newest first. The reader can compare one with the editor's text, and restore it. */
export default function HistoryPanel({ subject, draft, onClose }: HistoryPanelProps) {
  const { versions, now, current } = useVersions(draft);
  const [chosen, setChosen] = useState<CodeVersion>();
  const heading = useRef<HTMLHeadingElement>(null);
  const title = useId();
  useEffect(() => {
    heading.current!.focus({ preventScroll: true });
    heading.current!.closest('section')!.scrollIntoView({ block: 'nearest' });
  }, []);

  const older = versions.filter(({ files }) => !sameFiles(files, current));
  const version = older.find(({ at }) => at === chosen?.at) ?? older[0];

  function restore(version: CodeVersion) {
    draft.restore(version);
    onClose();
  }
  return (
    // Escape closes the panel from any element inside it.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions
    <section
      className={styles.panel}
      aria-labelledby={title}
      onKeyDown={(event) => {
        if (event.key !== 'Escape') return;
        event.stopPropagation();
        onClose();
      }}
    >
      <header className={styles.header}>
        <h4 ref={heading} id={title} tabIndex={-1} data-column-start>
          History
        </h4>
        <Button onClick={onClose}>Close</Button>
      </header>
      <p className={styles.note}>
        Code that an import, a reset, a restore or a conflict replaced is protected, and is never removed
        automatically. Of the other versions, the history keeps up to {historyLimits.count}, and fewer if they
        exceed {historyLimits.bytes / 1000} kB or the browser’s storage is full.
      </p>
      {version === undefined ? (
        <p className={styles.note}>
          No versions yet. One is saved whenever you stop typing,{' '}
          {subject === 'exercise' ? 'check your code, or reset it.' : 'run your code, or reset it.'}
        </p>
      ) : (
        <div className={styles.columns}>
          <ol className={`clean-list ${styles.versions}`} aria-label="Versions, newest first">
            {older.map((each) => (
              <li key={`${each.at}-${each.session}`}>
                <button
                  type="button"
                  className={`clean-btn ${styles.version}`}
                  aria-pressed={each === version}
                  onClick={() => setChosen(each)}
                >
                  <RelativeTime at={each.at} now={now} />
                  <span className={styles.mark} data-what={each.label}>
                    {versionLabel(each, subject)}
                    {isProtected(each) && ', protected'}
                  </span>
                </button>
              </li>
            ))}
          </ol>
          <div className={styles.beside}>
            <p className={styles.choice}>
              <span aria-live="polite">
                {versionLabel(version, subject)}, {formatTimeAgo(version.at, now)}
              </span>
              <Button onClick={() => restore(version)}>Restore</Button>
            </p>
            <FilesDiff
              before={current}
              after={{ ...current, ...version.files }}
              labels={{ before: 'only in the editor', after: 'only in this version' }}
            />
          </div>
        </div>
      )}
    </section>
  );
}

/** The stored versions of a text, read again each time they change. */
function useVersions(draft: Draft) {
  const read = () => ({ versions: draft.history().reverse(), current: draft.files(), now: Date.now() });
  const [state, setState] = useState(read);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout>;
    const unsubscribe = draft.onStored(() => {
      clearTimeout(timer);
      timer = setTimeout(() => setState(read()), 100);
    });
    return () => {
      clearTimeout(timer);
      unsubscribe();
    };
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- `read` is made of `draft` alone
  }, [draft]);
  return state;
}

/** The label of a version in the history. */
function versionLabel(version: CodeVersion, subject: 'exercise' | 'example'): string {
  switch (version.label) {
    case 'original':
      return subject === 'exercise' ? 'starter code' : 'original example';
    case 'checked':
      return version.total === 0
        ? 'checked, no tests ran'
        : `checked, ${formatPassCount(version.passed, version.total)}`;
    case 'other-tab':
      return 'from another tab';
    case 'before-reset':
      return 'before reset';
    case 'before-file':
      return 'before reloading from disk';
    case 'from-file':
      return 'loaded from disk';
    case 'before-import':
      return 'before import';
    default:
      return version.label;
  }
}
