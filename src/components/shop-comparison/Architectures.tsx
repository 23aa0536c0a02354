import { Suspense, useEffect, useRef, useState } from 'react';
import { stillOf } from '#still';
import { useLocation } from '@docusaurus/router';
import { late } from '../ui/lazy.ts';
import lesson from '../lessons/lesson.module.css';
import { shopHashPrefix } from '../../features/shop-comparison/link-name.ts';
import { useNearView } from '../ui/useNearView.ts';
import { Notice } from '../ui/Notice.tsx';
import styles from './Architectures.module.css';

const OpenComparison = late(
  () =>
    import(/* webpackChunkName: "lockstep-shop" */ './OpenComparison.tsx').then(
      ({ OpenComparison }) => OpenComparison,
    ),
  () => <Notice role="alert">The comparison didn’t load. Check your connection and reload the page.</Notice>,
);

/**
 * The story on five architectures, with faults that the reader can switch on. It loads when the reader scrolls near it.
 * Its space is reserved.
 */
export function Architectures() {
  const room = useRef<HTMLElement>(null);
  const { hash } = useLocation();
  const [link, setLink] = useState('');
  const near = useNearView(room, '500px') || link !== '';
  // Ignore links to other parts of the page.
  useEffect(() => {
    if (!hash.startsWith(shopHashPrefix)) return;
    setLink(hash);
    room.current?.scrollIntoView({ block: 'start' });
  }, [hash]);
  return (
    <figure ref={room} className={lesson.figure} data-architectures>
      <div className={styles.room}>
        {near ? (
          <Suspense fallback={<Still />}>
            <OpenComparison hash={link} />
          </Suspense>
        ) : (
          <Still />
        )}
      </div>
      <figcaption>Five architectures with the same workload and the same faults</figcaption>
    </figure>
  );
}

/** The first run and the table, as the server rendered them. React does not change them. */
function Still() {
  const [drawn] = useState(() => ({ __html: stillOf({ picture: 'architectures' }) }));
  return <div dangerouslySetInnerHTML={drawn} suppressHydrationWarning />;
}
