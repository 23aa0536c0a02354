import { useCurrentSidebarCategory } from '@docusaurus/plugin-content-docs/client';
import { ContinueLink } from '../../progress/ContinueLink.tsx';
import { useCourseOverview, useSuggestedCourseStep } from '../../progress/useCourseOverview.ts';
import { useActivePath, useSuggestedCoreStep } from '../../progress/usePath.ts';
import { coreSteps } from '../../progress/course-data.ts';

/** Links from a chapter's page to its first lesson on the active path, or to where the learner left off. */
export function StartChapter() {
  const { items, href } = useCurrentSidebarCategory();
  const chapters = useCourseOverview().filter(({ id }) => href?.endsWith(`/${id}/`));
  const step = useSuggestedCourseStep(chapters, `/${chapters[0]?.id}/`);
  const first = items.find((item) => item.type === 'link');
  const [path, coreStep] = [useActivePath(), useSuggestedCoreStep()];
  const coreLessons = coreSteps.filter(({ path }) => path.startsWith(`/${chapters[0]?.id}/`));
  if (path === 'core' && coreLessons[0]) {
    const isInChapter = coreStep.path.includes(`/${chapters[0]!.id}/`);
    return (
      <p>
        <ContinueLink step={isInChapter ? coreStep : { ...coreLessons[0], kind: 'begin' }} />
      </p>
    );
  }
  if (step.kind === 'done' || !first) return null;
  return (
    <p>
      <ContinueLink step={step.kind === 'begin' ? { ...step, title: first.label, path: first.href } : step} />
    </p>
  );
}
