import { flushSync } from 'react-dom';
import Link from '@docusaurus/Link';
import useBaseUrl from '@docusaurus/useBaseUrl';
import DocPaginator from '@theme/DocPaginator';
import Paginator from '@theme-original/DocItem/Paginator';
import {
  setFollowsCoreModule,
  useLessonNavigation,
} from '../../../components/lessons/Core/useLessonNavigation.ts';
import { Button } from '../../../components/ui/Button.tsx';
import { coreModulePath } from '../../../features/course/core-module-constants.ts';
import type { SidebarLesson } from '../../../features/course/sidebar-lessons.ts';
import styles from './styles.module.css';

/** Switches to the full course order. That removes the clicked button, so the focus moves to a pagination link. */
function leaveCoreModule(): void {
  flushSync(() => setFollowsCoreModule(false));
  document.querySelector<HTMLElement>('.pagination-nav__link--next')?.focus();
}

/** Previous and Next. They stay on the core module's path while the reader follows it. */
export default function DocItemPaginator() {
  const { isCore, lessons, lesson, previous, next } = useLessonNavigation();
  const overview = useBaseUrl(coreModulePath);
  if (!isCore) return <Paginator />;
  const linkTo = (neighbor?: SidebarLesson) => ({
    title: neighbor?.title ?? 'Core module overview',
    permalink: neighbor?.href ?? overview,
  });
  return (
    <>
      <DocPaginator className="docusaurus-mt-lg" previous={linkTo(previous)} next={linkTo(next)} />
      <p className={styles.path}>
        <Link to={coreModulePath}>Core module</Link>, lesson {lessons.indexOf(lesson!) + 1} of{' '}
        {lessons.length}.{' '}
        <Button look="link" onClick={leaveCoreModule}>
          Follow the full course instead
        </Button>
      </p>
    </>
  );
}
