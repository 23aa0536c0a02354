import { useEffect, useRef, useState } from 'react';
import { useColorMode } from '@docusaurus/theme-common';
import styles from './ExerciseWorkspace.module.css';

interface LessonFrameProps {
  readonly url: string;
  /**
   * The id of the element to show at the lower edge at first. It is not part of the address, because a browser would
   * then scroll the surrounding page, too.
   */
  readonly anchor: string;
  /** Whether it begins there. Otherwise it ends there: what comes before an exercise has the rules that it needs. */
  readonly isRead?: boolean;
  readonly hidden: boolean;
}

/**
 * The lesson beside the code: text, code and still pictures, scrolled to the place of the exercise. No script runs in
 * it, so it loads no more than its text, and its live parts become links. Under a dev server, pages are empty without
 * scripts, so scripts run there.
 */
export function LessonFrame({ url, anchor, isRead = false, hidden }: LessonFrameProps) {
  const frame = useRef<HTMLIFrameElement>(null);
  const [ready, setReady] = useState(false);
  const { colorMode } = useColorMode();
  function prepare() {
    const lesson = frame.current?.contentDocument;
    if (!lesson) return;
    lesson.documentElement.dataset['theme'] = colorMode;
    lesson.documentElement.dataset['beside'] = '';
    for (const instead of lesson.querySelectorAll('[data-will] noscript')) {
      const link = lesson.createElement('a');
      link.href = url;
      link.textContent = 'Run it in the lesson';
      instead.replaceWith(link);
    }
    // A link within the lesson opens inside the frame.
    for (const link of lesson.querySelectorAll('a')) {
      if (!link.getAttribute('href')?.startsWith('#')) link.target = '_top';
    }
    setReady(true);
  }
  useEffect(() => {
    const lesson = frame.current?.contentDocument;
    if (!ready || hidden || !lesson) return;
    const wait = requestAnimationFrame(() => {
      const { innerHeight, scrollTo } = lesson.defaultView!;
      const { top } = lesson.getElementById(anchor)?.getBoundingClientRect() ?? { top: 0 };
      const from = isRead ? 24 : 0.8 * innerHeight;
      scrollTo({ top: lesson.documentElement.scrollTop + top - from, behavior: 'instant' });
    });
    return () => cancelAnimationFrame(wait);
    // It keeps its place when the reader comes back to it.
    // oxlint-disable-next-line react-hooks/exhaustive-deps
  }, [ready, anchor]);
  return (
    <iframe
      ref={frame}
      className={styles.frame}
      title="Lesson"
      src={url}
      hidden={hidden}
      data-ready={ready || undefined}
      onLoad={prepare}
      {...(process.env.NODE_ENV === 'production' && {
        sandbox: 'allow-same-origin allow-top-navigation-by-user-activation',
      })}
    />
  );
}
