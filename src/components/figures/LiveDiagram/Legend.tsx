import type { ReactNode } from 'react';
import type { DiagramLegend } from '../../../figures/diagram/diagram.ts';
import type { DiagramFrame } from '../../../figures/diagram/frame.ts';
import { StorageIcon, TimerRing } from './icons.tsx';
import styles from './FrameView.module.css';

const middle = [10, 8] as const;
const cell = { x: 1, y: 2, width: 18, height: 12, rx: 3 };

/** @param children the symbol, as SVG elements within 20 by 16 pixels */
export const LegendEntry = ({ text, children }: { readonly text: string; readonly children: ReactNode }) => (
  <li>
    <svg width={20} height={16} aria-hidden>
      {children}
    </svg>
    {text}
  </li>
);

interface LegendProps {
  readonly meanings: DiagramLegend | undefined;
  readonly frame: DiagramFrame;
  /** Further entries. */
  readonly children?: ReactNode;
}

/** Explains the symbols of a frame that have no label of their own. */
export function Legend({ meanings = {}, frame, children }: LegendProps) {
  const sections = frame.boxes.flatMap((box) => box.sections);
  // The icons matter where a crash treats sections differently, and their labels don't say which is which.
  const needsIcons =
    new Set(sections.map(({ storage }) => storage)).size > 1 &&
    sections.some(({ label, storage }) => label && !label.toLowerCase().includes(storage));
  const entry = (text: string | false | undefined, symbol: ReactNode) =>
    text && (
      <LegendEntry key={text} text={text}>
        {symbol}
      </LegendEntry>
    );
  return (
    <ul className={`clean-list ${styles.legend}`} aria-label="Legend">
      {entry(needsIcons && 'in memory', <StorageIcon storage="memory" position={middle} />)}
      {entry(needsIcons && 'on disk', <StorageIcon storage="disk" position={middle} />)}
      {entry(
        meanings.settled && `✓ ${meanings.settled}`,
        <rect className="ls-cell" data-state="committed" {...cell} />,
      )}
      {entry(
        meanings.pending,
        // Next to committed cells, it stands for a pending cell, which is plain. Only a pending row is dashed.
        <g className={styles.item}>
          <rect className="ls-cell" data-pending={!meanings.settled || undefined} {...cell} />
        </g>,
      )}
      {entry(meanings.timer, <TimerRing position={middle} left={0.7} />)}
      {children}
    </ul>
  );
}
