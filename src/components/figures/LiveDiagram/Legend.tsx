import type { ReactNode } from 'react';
import type { DiagramLegend as Meanings } from '../../../figures/diagram/diagram.ts';
import type { DiagramFrame } from '../../../figures/diagram/frame.ts';
import { StorageIcon, TimerRing } from './icons.tsx';
import styles from './FrameView.module.css';

const kinds = ['command', 'query', 'event', 'message', 'reply'] as const;
const middle = [10, 8] as const;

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
  readonly meanings: Meanings;
  readonly frame: DiagramFrame;
  /** Further entries. */
  readonly children?: ReactNode;
}

/** Explains the symbols of a frame. */
export function Legend({ meanings, frame, children }: LegendProps) {
  const sections = frame.boxes.flatMap((box) => box.sections);
  const uses = (storage: string) => sections.some((section) => section.storage === storage);
  const entry = (text: string | false | undefined, symbol: ReactNode) =>
    text && (
      <LegendEntry key={text} text={text}>
        {symbol}
      </LegendEntry>
    );
  return (
    <ul className={styles.legend} aria-label="Legend">
      {entry(uses('memory') && 'memory (volatile)', <StorageIcon storage="memory" at={middle} />)}
      {entry(uses('disk') && 'disk (durable)', <StorageIcon storage="disk" at={middle} />)}
      {entry(
        meanings.settled,
        <g className={styles.item} data-settled>
          <rect x={1} y={2} width={18} height={12} rx={3} />
        </g>,
      )}
      {entry(
        meanings.pending,
        <g className={styles.item} data-pending>
          <rect x={1} y={2} width={18} height={12} rx={3} />
        </g>,
      )}
      {entry(
        sections.some(({ rows }) => rows) && 'new data',
        <g className={styles.item} data-new>
          <rect x={1} y={2} width={18} height={12} rx={3} />
        </g>,
      )}
      {entry(meanings.timer, <TimerRing at={middle} left={0.7} />)}
      {kinds.map((kind) =>
        entry(
          meanings[kind],
          <g className={styles.message} data-kind={kind}>
            <rect x={1} y={3} width={18} height={10} rx={5} />
          </g>,
        ),
      )}
      {children}
    </ul>
  );
}
