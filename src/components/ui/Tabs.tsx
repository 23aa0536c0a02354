import clsx from 'clsx';
import { useId, useState, type ReactNode } from 'react';
import { indexAfterNavigationKey, useRovingFocus } from './useRovingFocus.ts';
import styles from './Tabs.module.css';

export interface TabPanel {
  readonly name: string;
  readonly show: () => ReactNode;
}

/** Shows one panel at a time, in an area whose height does not change. */
export function Tabs({ panels, label }: { readonly panels: readonly TabPanel[]; readonly label: string }) {
  const [open, setOpen] = useState(0);
  const id = useId();
  const at = panels[open] ? open : 0;
  const shown = panels[at]!;
  return (
    <>
      <TabList id={id} label={label} names={panels.map(({ name }) => name)} open={at} onOpen={setOpen} />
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

/** Only the tabs, for a panel elsewhere on the page. */
export function TabList({ id, label, names, open, onOpen, className }: TabListProps) {
  const roving = useRovingFocus((key) => indexAfterNavigationKey(key, open, names.length), onOpen);
  return (
    <div {...roving} className={clsx(styles.tabs, className)} role="tablist" aria-label={label}>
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
