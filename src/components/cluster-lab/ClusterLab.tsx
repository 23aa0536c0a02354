import { Suspense, useRef } from 'react';
import { lazyComponent } from '../ui/lazyComponent.ts';
import { useNearViewport } from '../ui/useNearViewport.ts';
import { LabLoadError, LabPlaceholder } from './LabPlaceholder.tsx';
import styles from './ClusterLab.module.css';

const PresetLab = lazyComponent(
  () => import(/* webpackChunkName: "lockstep-lab" */ './PresetLab.tsx'),
  LabLoadError,
);

interface ClusterLabProps {
  /** A file of src/systems/raft/scenarios that is one of the presets (src/features/cluster-lab/presets.ts). */
  readonly preset: string;
  /** JSON with the preset's `title` and what to `watch`, added by src/plugins/markdown/remark-lesson-files.ts. */
  readonly about: string;
}

/**
 * The cluster lab in a lesson, with a preset. It loads when the reader scrolls near it, into a space that is reserved
 * for it.
 */
export function ClusterLab({ preset, about }: ClusterLabProps) {
  const { title, watch } = JSON.parse(about) as { readonly title: string; readonly watch: string };
  const figure = useRef<HTMLElement>(null);
  const near = useNearViewport(figure, '400px');
  return (
    <figure
      ref={figure}
      id={`cluster-lab-${preset}`}
      data-interactive
      className={styles.figure}
      data-lab={preset}
    >
      <div className={styles.about}>
        <p className="ls-figure-title">{title}</p>
        <p>
          <b className={styles.changed}>Before your changes: </b>
          {watch}
        </p>
      </div>
      <div className={styles.room}>
        {near ? (
          <Suspense fallback={<LabPlaceholder />}>
            <PresetLab preset={preset} />
          </Suspense>
        ) : (
          <LabPlaceholder />
        )}
      </div>
    </figure>
  );
}
