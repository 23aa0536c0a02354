import { useEffect, useId, useRef, useState, type ReactNode } from 'react';
import { Button } from './Button.tsx';
import styles from './OverflowMenu.module.css';

interface OverflowMenuProps {
  /** Buttons. Each of them closes the list. */
  readonly children: ReactNode;
}

/** A More button that opens a list of rarely used actions. */
export function OverflowMenu({ children }: OverflowMenuProps) {
  const [open, setOpen] = useState(false);
  const id = useId();
  const box = useRef<HTMLDivElement>(null);
  const list = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!open) return;
    const closeIfOutside = ({ target }: Event) => !box.current?.contains(target as Node) && setOpen(false);
    document.addEventListener('pointerdown', closeIfOutside);
    return () => document.removeEventListener('pointerdown', closeIfOutside);
  }, [open]);
  /** Returns the focus to the More button if it was inside the list. */
  function close() {
    if (list.current?.contains(document.activeElement)) box.current?.querySelector('button')?.focus();
    setOpen(false);
  }
  return (
    // Escape closes the list from any button in it.
    // oxlint-disable-next-line jsx-a11y/no-static-element-interactions
    <div ref={box} className={styles.more} onKeyDown={({ key }) => key === 'Escape' && close()}>
      <Button aria-expanded={open} aria-controls={id} onClick={() => setOpen(!open)}>
        More
      </Button>
      {/* oxlint-disable-next-line jsx-a11y/no-static-element-interactions, jsx-a11y/click-events-have-key-events */}
      <div ref={list} id={id} className={styles.list} hidden={!open} onClick={close}>
        {children}
      </div>
    </div>
  );
}
