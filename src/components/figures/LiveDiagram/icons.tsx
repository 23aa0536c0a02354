import type { DiagramPoint, BoxSection } from '../../../figures/diagram/diagram.ts';
import styles from './FrameView.module.css';

/** SVG symbols of about 14 pixels, centered on a point. The legend shows them, too. */

const to = ([x, y]: DiagramPoint) => `translate(${x} ${y})`;

const storagePaths = {
  disk: 'M-5 -3.5a5 2 0 0 1 10 0v7a5 2 0 0 1 -10 0ZM-5 -3.5a5 2 0 0 0 10 0',
  memory:
    'M-3.5 -3.5h7v7h-7ZM-1.5 -6v2.5M1.5 -6v2.5M-1.5 6v-2.5M1.5 6v-2.5M-6 -1.5h2.5M-6 1.5h2.5M6 -1.5h-2.5M6 1.5h-2.5',
};

export const StorageIcon = ({
  storage,
  position,
}: {
  readonly storage: BoxSection['storage'];
  readonly position: DiagramPoint;
}) => <path className={styles.icon} d={storagePaths[storage]} transform={to(position)} />;

export const PowerIcon = ({ position }: { readonly position: DiagramPoint }) => (
  <path className={styles.power} d="M0 -6v5.5M-3.4 -3.8a5.2 5.2 0 1 0 6.8 0" transform={to(position)} />
);

/** @param left from 0 to 1 */
export const TimerRing = ({ position, left }: { readonly position: DiagramPoint; readonly left: number }) => (
  <g className={styles.timer} transform={`${to(position)} rotate(-90)`}>
    <circle r={5.5} />
    <circle r={5.5} pathLength={100} strokeDasharray={`${Math.round(left * 100)} 100`} />
  </g>
);
