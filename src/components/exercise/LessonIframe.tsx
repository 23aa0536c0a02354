import { useEffect, useRef, useState } from 'react';
import { useColorMode } from '@docusaurus/theme-common';
import { readActivePath } from '../../features/course/active-path.ts';
import { findLocalServer, loadErrorAdvice } from '../../features/progress/local-server-info.ts';
import { lessonKeyFromPath, progressReader } from '../../features/progress/read-progress.ts';
import { Notice } from '../ui/Notice.tsx';
import styles from './ExerciseWorkspace.module.css';

const runsScripts = process.env.NODE_ENV !== 'production';

interface LessonIframeProps {
  readonly url: string;
  /**
   * The ID of the element to scroll to. It isn't part of the URL, because the browser would then scroll the
   * outer page too.
   */
  readonly anchor: string;
  readonly hidden: boolean;
}

/**
 * Shows the lesson next to the editor, in an iframe scrolled to the exercise. Scripts are disabled so that it
 * loads quickly, and live examples and figures link to their place in the lesson. The dev server's pages are empty
 * without scripts, so there they're enabled.
 */
export function LessonIframe({ url, anchor, hidden }: LessonIframeProps) {
  const frame = useRef<HTMLIFrameElement>(null);
  const [ready, setReady] = useState(false);
  const [isBlocked, setIsBlocked] = useState(false);
  const { colorMode } = useColorMode();
  function prepare() {
    const lesson = frame.current?.contentDocument;
    // The browser's error page has another origin.
    if (!lesson) return setIsBlocked(true);
    lesson.documentElement.dataset['theme'] = colorMode;
    lesson.documentElement.dataset['beside'] = '';
    lesson.documentElement.dataset['path'] = readActivePath() ?? 'full';
    for (const fallback of lesson.querySelectorAll('[data-will] noscript')) {
      const link = lesson.createElement('a');
      link.href = `${url}#${fallback.closest('[data-will]')!.id}`;
      link.textContent = 'Run it in the lesson';
      fallback.replaceWith(link);
    }
    if (!runsScripts) {
      foldAnswers(lesson);
      linkFigures(lesson, url);
      disableControls(lesson);
    }
    // Only links within the lesson open inside the frame.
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
      // The anchor goes near the bottom, because the text before an exercise has the rules that it needs.
      const from = 0.8 * innerHeight;
      scrollTo({ top: lesson.documentElement.scrollTop + top - from, behavior: 'instant' });
    });
    return () => cancelAnimationFrame(wait);
    // `hidden` isn't a dependency, so the frame keeps its scroll position when the learner returns.
    // oxlint-disable-next-line react-hooks/exhaustive-deps
  }, [ready, anchor]);
  if (isBlocked)
    return (
      <div className={styles.blockedFrame} hidden={hidden}>
        <Notice role="status">
          <span>
            {findLocalServer()
              ? `The lesson didn’t load. ${loadErrorAdvice()}`
              : 'The lesson can’t be shown here, because this site’s host blocks frames or can’t be reached.'}{' '}
            <a href={`${url}#${anchor}`} target="_blank" rel="noreferrer">
              Open the lesson in a new tab
            </a>
          </span>
        </Notice>
      </div>
    );
  return (
    <iframe
      ref={frame}
      className={styles.frame}
      title="Lesson"
      src={url}
      hidden={hidden}
      data-ready={ready || undefined}
      onLoad={prepare}
      {...(!runsScripts && {
        sandbox: 'allow-same-origin allow-top-navigation-by-user-activation',
      })}
    />
  );
}

/** Each link is above its figure, next to the text that tells the reader what to do with it. */
function linkFigures(lesson: Document, url: string): void {
  for (const figure of lesson.querySelectorAll<HTMLElement>('[data-interactive]')) {
    const link = lesson.createElement('a');
    link.className = 'ls-figure-link';
    link.href = `${url}#${encodeURIComponent(figure.id)}`;
    link.textContent =
      figure.dataset['interactive'] === 'java'
        ? 'See the Java version in the lesson'
        : 'Try this figure in the lesson';
    figure.before(link);
  }
}

/** The style sheets hide most controls that need scripts. The rest show a value or are part of a drawing. */
function disableControls(lesson: Document): void {
  for (const control of lesson.querySelectorAll(
    '[data-interactive] :is(button, input), [data-will] [role="tab"]',
  ))
    control.setAttribute('disabled', '');
  for (const handle of lesson.querySelectorAll<HTMLElement>('[data-interactive] [role="slider"]'))
    handle.inert = true;
}

/** A page without scripts shows the answers to all predictions. This folds those that the learner hasn't made yet. */
function foldAnswers(lesson: Document): void {
  const page = lessonKeyFromPath(lesson.location.pathname);
  for (const answer of lesson.querySelectorAll<HTMLElement>('[data-answer]')) {
    const [, prediction] = answer.dataset['answer']!.split('#');
    if (progressReader().readPrediction(page, prediction!) !== undefined) continue;
    const details = lesson.createElement('details');
    const summary = lesson.createElement('summary');
    summary.textContent = 'Show the answer';
    details.append(summary, ...answer.childNodes);
    answer.append(details);
  }
}
