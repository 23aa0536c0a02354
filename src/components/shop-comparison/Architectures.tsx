import { Suspense, useEffect, useRef, useState } from 'react';
import { renderStaticFigure } from '#still';
import { useLocation } from '@docusaurus/router';
import { lazyComponent } from '../ui/lazyComponent.ts';
import lesson from '../lessons/lesson.module.css';
import { shopHashPrefix } from '../../features/shop-comparison/link-prefix.ts';
import { useNearViewport } from '../ui/useNearViewport.ts';
import { Notice } from '../ui/Notice.tsx';
import styles from './Architectures.module.css';

const ComparisonFromLink = lazyComponent(
  () => import(/* webpackChunkName: "lockstep-shop" */ './ComparisonFromLink.tsx'),
  () => <Notice role="alert">The comparison didn’t load. Check your connection and reload the page.</Notice>,
);

/**
 * One workload on five architectures, with faults that the reader can switch on. It loads when the reader
 * scrolls near it.
 */
export function Architectures() {
  const figure = useRef<HTMLElement>(null);
  const { hash } = useLocation();
  const [link, setLink] = useState('');
  const near = useNearViewport(figure, '500px') || link !== '';
  // Ignore links to other parts of the page.
  useEffect(() => {
    if (!hash.startsWith(shopHashPrefix)) return;
    setLink(hash);
    figure.current?.scrollIntoView({ block: 'start' });
  }, [hash]);
  return (
    <figure ref={figure} className={lesson.figure} data-architectures>
      <p className="ls-figure-title">Five architectures with the same workload and the same faults</p>
      <div className={styles.room}>
        {near ? (
          <Suspense fallback={<StaticComparison />}>
            <ComparisonFromLink hash={link} />
          </Suspense>
        ) : (
          <StaticComparison />
        )}
      </div>
      <figcaption>
        Above each bar is how that architecture gets a parcel’s address. Click a name to choose the run to
        step through.
      </figcaption>
    </figure>
  );
}

/** The server-rendered results. React doesn't hydrate them. */
function StaticComparison() {
  const [html] = useState(() => ({ __html: renderStaticFigure({ kind: 'architectures' }) }));
  return <div dangerouslySetInnerHTML={html} suppressHydrationWarning />;
}
