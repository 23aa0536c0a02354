import { useEffect } from 'react';
import { useLocation } from '@docusaurus/router';
import useDocusaurusContext from '@docusaurus/useDocusaurusContext';
import { anchorOf } from '../../features/course/catalogue.ts';
import { lastLesson } from '../../features/course/last-lesson.ts';
import type { ChapterOnMap } from '../../features/course/progress-overview.ts';
import { useCourseOrder } from './Core/useCourseOrder.ts';
import { OpenShared } from './LiveExample/OpenShared.tsx';
import { FiveCards } from '../progress/FiveCards.tsx';
import { useMap } from '../progress/useMap.ts';
import { offer } from '../ui/Shortcuts/offered.ts';

/**
 * Everything an open lesson does apart from its content: it is remembered as the last one, registers its neighbours
 * for the keyboard shortcuts, marks the exercises in its contents, and opens share links.
 */
export function Here() {
  const { siteConfig } = useDocusaurusContext();
  const { lessons, lesson } = useCourseOrder();

  useEffect(() => {
    if (!lesson) return;
    const path = lesson.href.slice(siteConfig.baseUrl.length - 1);
    lastLesson().save({ title: lesson.title, path, openedAt: Date.now() });
  }, [lesson, siteConfig.baseUrl]);

  useEffect(() => offer(lessons), [lessons]);
  const map = useMap();
  useMarkedContents(map);
  return (
    <>
      {lesson && <FiveCards map={map} />}
      <OpenShared />
    </>
  );
}

/**
 * Marks the sections with an exercise in the lesson's table of contents, with the same mark as the lesson in the
 * sidebar (src/css/sidebar.css).
 */
function useMarkedContents(map: readonly ChapterOnMap[]): void {
  const { pathname } = useLocation();
  useEffect(() => {
    const headings = [...document.querySelectorAll('.markdown > h2[id]')];
    for (const { id, lesson, standing } of map.flatMap(({ exercises }) => exercises)) {
      const exercise = pathname.endsWith(lesson) && document.getElementById(anchorOf(id));
      if (!exercise) continue;
      const heading = headings.findLast(
        (heading) => heading.compareDocumentPosition(exercise) & Node.DOCUMENT_POSITION_FOLLOWING,
      );
      document
        .querySelector(`.table-of-contents__link[href="#${heading?.id}"]`)
        ?.setAttribute('data-standing', standing.kind);
    }
  }, [pathname, map]);
}
