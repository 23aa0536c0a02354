import { useId } from 'react';
import { useDoc } from '@docusaurus/plugin-content-docs/client';
import TOCItems from '@theme/TOCItems';
import styles from './TableOfContentsButton.module.css';

/**
 * A floating button that opens the table of contents. The list at the top of a lesson can't be sticky, because live
 * examples extend into its column. This is a native popover, so it opens before the page is hydrated.
 */
export function TableOfContentsButton() {
  const { toc, frontMatter } = useDoc();
  const id = useId();
  if (frontMatter.hide_table_of_contents || toc.length === 0) return null;
  return (
    <div className={styles.contents}>
      <button type="button" className={styles.button} popoverTarget={id}>
        <svg viewBox="0 0 16 16" width="16" height="16" aria-hidden="true">
          <path d="M1 3h2m2 0h10M1 8h2m2 0h10M1 13h2m2 0h10" stroke="currentColor" strokeWidth="1.6" />
        </svg>
        <span>On this page</span>
      </button>
      {/* The clicks come from the links inside, which also fire them for Enter. */}
      {/* oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/no-noninteractive-element-interactions */}
      <nav
        id={id}
        className={styles.list}
        popover="auto"
        aria-label="On this page"
        onClick={({ target, currentTarget }) =>
          (target as Element).closest('a') && currentTarget.hidePopover()
        }
      >
        <TOCItems toc={toc} className="" linkClassName={styles.link} linkActiveClassName={styles.current} />
      </nav>
    </div>
  );
}
