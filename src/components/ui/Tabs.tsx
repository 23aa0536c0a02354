import clsx from 'clsx';
import { useId, useState, type KeyboardEvent, type ReactNode } from 'react';
import { flushSync } from 'react-dom';
import styles from './Tabs.module.css';

export interface TabPanel {
  readonly name: string;
  readonly show: () => ReactNode;
}

/** Shows one panel at a time, in an area whose height does not change. */
export function Tabs({ panels, label }: { readonly panels: readonly TabPanel[]; readonly label: string }) {
  const [open, setOpen] = useState(0);
  const id = useId();
  const shown = panels[open]!;
  return (
    <>
      <TabList id={id} label={label} names={panels.map(({ name }) => name)} open={open} onOpen={setOpen} />
      {/* The panel scrolls by itself, so the keyboard must be able to reach it. */}
      <div
        id={id}
        className={styles.panel}
        role="tabpanel"
        aria-labelledby={`${id}${shown.name}`}
        tabIndex={0}
      >
        {shown.show()}
      </div>
    </>
  );
}

interface TabListProps {
  /** The id of the panel. Its label is the tab with the id `${id}${name}`. */
  readonly id: string;
  readonly label: string;
  readonly names: readonly string[];
  readonly open: number;
  readonly onOpen: (tab: number) => void;
  readonly className?: string;
}

/** Only the tabs, for a panel elsewhere on the page. They're a single Tab stop (the roving tabindex pattern). */
export function TabList({ id, label, names, open, onOpen, className }: TabListProps) {
  function onKeyDown(event: KeyboardEvent) {
    const to = indexAfterNavigationKey(event.key, open, names.length);
    if (to === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    const list = event.currentTarget;
    flushSync(() => onOpen(to));
    list.querySelector<HTMLElement>('[tabindex="0"]')?.focus();
  }
  return (
    // oxlint-disable-next-line jsx-a11y/interactive-supports-focus -- the keys come from the tabs
    <div onKeyDown={onKeyDown} className={clsx(styles.tabs, className)} role="tablist" aria-label={label}>
      {names.map((name, index) => (
        <button
          key={name}
          id={`${id}${name}`}
          type="button"
          role="tab"
          aria-selected={index === open}
          aria-controls={id}
          tabIndex={index === open ? 0 : -1}
          onClick={() => onOpen(index)}
        >
          {name}
        </button>
      ))}
    </div>
  );
}

/** The index that an arrow key, Home or End leads to from `at`. The row wraps around. */
export function indexAfterNavigationKey(key: string, at: number, length: number): number | undefined {
  const to = { ArrowRight: at + 1, ArrowLeft: at - 1, Home: 0, End: length - 1 }[key];
  return to === undefined ? undefined : (to + length) % length;
}
