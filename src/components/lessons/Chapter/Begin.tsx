import { useCurrentSidebarCategory } from '@docusaurus/plugin-content-docs/client';
import { GoOn } from '../../progress/ContinueLink.tsx';
import { useMap, useNextStep } from '../../progress/useMap.ts';

/** Leads from a chapter's page into the chapter: to its first lesson, or to where the learner has stopped. */
export function Begin() {
  const { items, href } = useCurrentSidebarCategory();
  const here = useMap().filter(({ id }) => href?.endsWith(`/${id}/`));
  const step = useNextStep(here, `/${here[0]?.id}/`);
  const first = items.find((item) => item.type === 'link');
  if (step.kind === 'done' || !first) return null;
  return (
    <p>
      <GoOn step={step.kind === 'begin' ? { ...step, title: first.label, path: first.href } : step} />
    </p>
  );
}
