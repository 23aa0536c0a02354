import type { LabPresetOrLink } from './LabLoader.tsx';
import presets from '@generated/lockstep-lab/default/presets.json';
import { Suspense, useEffect, useRef, useState } from 'react';
import Link from '@docusaurus/Link';
import { useLocation } from '@docusaurus/router';
import { labHashPrefix } from '../../systems/raft/lab-link.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { exercisePath } from '../../features/course/catalogue-types-and-paths.ts';
import { lazyComponent } from '../ui/lazyComponent.ts';
import { useExerciseTitle } from '../progress/useCourseOverview.ts';
import { LabLoadError, LabPlaceholder } from './LabPlaceholder.tsx';
import styles from './ClusterLab.module.css';

const LabLoader = lazyComponent(
  () => import(/* webpackChunkName: "lockstep-lab" */ './LabLoader.tsx'),
  LabLoadError,
);

/** The lab's own page, which opens a preset or a run from a link. The lab itself is loaded lazily. */
export function LabPage() {
  const { hash } = useLocation();
  const [source, setSource] = useState<LabPresetOrLink>({ kind: 'preset', id: presets[0]!.id });
  const [hunt, setHunt] = useState<ExerciseId>();
  const watch = useRef<HTMLParagraphElement>(null);
  const [isMounted, setIsMounted] = useState(false);
  useEffect(() => setIsMounted(true), []);
  useEffect(() => {
    if (!hash.startsWith(labHashPrefix)) return;
    setSource({ kind: 'link', hash });
    watch.current?.scrollIntoView();
  }, [hash]);
  const about = source.kind === 'preset' ? presets.find(({ id }) => id === source.id) : undefined;
  return (
    <main className={styles.page}>
      <header className={styles.head}>
        <h1>Cluster lab</h1>
        <nav className={styles.presets} aria-label="Scenarios">
          {presets.map(({ id, title }) => (
            <button
              key={id}
              type="button"
              className="clean-btn"
              aria-current={id === about?.id}
              onClick={() => setSource({ kind: 'preset', id })}
            >
              {title}
            </button>
          ))}
        </nav>
        <p ref={watch} className={styles.watch}>
          {about && <b className={styles.changed}>Before your changes: </b>}
          {about?.watch ?? (hunt ? <AboutHunt id={hunt} /> : aboutLink)}
        </p>
      </header>
      <div className={styles.room}>
        {isMounted ? (
          <Suspense fallback={<LabPlaceholder />}>
            <LabLoader source={source} onOpen={setHunt} />
          </Suspense>
        ) : (
          <LabPlaceholder />
        )}
      </div>
    </main>
  );
}

const aboutLink = 'You opened this run from a link, which contains its seed, its script and a point in time.';

const AboutHunt = ({ id }: { readonly id: ExerciseId }) => (
  <>
    This is the cluster from the bug hunt <Link to={exercisePath(id)}>{useExerciseTitle(id)}</Link>. Its
    servers have a bug. Crash them, cut links, delay messages and send commands until the run violates one of
    the invariants below the history. Then click “Use as my solution”.
  </>
);
