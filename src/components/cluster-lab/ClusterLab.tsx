import { Suspense, useRef } from 'react';
import { late } from '../ui/lazy.ts';
import { useNearView } from '../ui/useNearView.ts';
import { NotLoaded, Waiting } from './Waiting.tsx';
import styles from './ClusterLab.module.css';

const PresetLab = late(
  () => import(/* webpackChunkName: "lockstep-lab" */ './PresetLab.tsx').then(({ PresetLab }) => PresetLab),
  NotLoaded,
);

interface ClusterLabProps {
  /** A file of src/systems/raft/scenarios that is one of the presets (src/features/cluster-lab/presets.ts). */
  readonly preset: string;
  /** Its title, and what to watch. From src/plugins/remark-lesson-files.ts. */
  readonly about: string;
}

/**
 * The cluster lab in a lesson, with a preset. It loads when the reader scrolls near it, into a space that is reserved
 * for it.
 */
export function ClusterLab({ preset, about }: ClusterLabProps) {
  const { title, watch } = JSON.parse(about) as { readonly title: string; readonly watch: string };
  const room = useRef<HTMLElement>(null);
  const near = useNearView(room, '400px');
  return (
    <figure ref={room} className={styles.figure} data-lab={preset}>
      <div className={styles.about}>
        <p className={styles.title}>{title}</p>
        <p>{watch}</p>
      </div>
      <div className={styles.room}>
        {near ? (
          <Suspense fallback={<Waiting />}>
            <PresetLab preset={preset} />
          </Suspense>
        ) : (
          <Waiting />
        )}
      </div>
    </figure>
  );
}
