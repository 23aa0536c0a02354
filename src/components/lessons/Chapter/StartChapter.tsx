import { useCurrentSidebarCategory } from '@docusaurus/plugin-content-docs/client';
import { ContinueLink } from '../../progress/ContinueLink.tsx';
import { useCourseOverview, useSuggestedCourseStep } from '../../progress/useCourseOverview.ts';

/** Links from a chapter's page to its first lesson, or to where the learner left off. */
export function StartChapter() {
  const { items, href } = useCurrentSidebarCategory();
  const chapters = useCourseOverview().filter(({ id }) => href?.endsWith(`/${id}/`));
  const step = useSuggestedCourseStep(chapters, `/${chapters[0]?.id}/`);
  const first = items.find((item) => item.type === 'link');
  if (step.kind === 'done' || !first) return null;
  return (
    <p>
      <ContinueLink step={step.kind === 'begin' ? { ...step, title: first.label, path: first.href } : step} />
    </p>
  );
}
