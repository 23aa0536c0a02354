import Link from '@docusaurus/Link';
import { useDoc } from '@docusaurus/plugin-content-docs/client';
import DocPaginator from '@theme/DocPaginator';
import { useExercises } from '../../../components/progress/useCourseOverview.ts';
import { exercisePath } from '../../../features/course/catalogue-types-and-paths.ts';
import { PartEnd } from '../../../components/lessons/Core/PartEnd.tsx';
import { ContinueLink } from '../../../components/progress/ContinueLink.tsx';
import { useNextCoreStep, usePagePath, useToSitePath } from '../../../components/progress/usePath.ts';
import {
  coreFinishPath,
  coreModulePath,
  coreReviewPath,
} from '../../../features/course/core-module-constants.ts';
import { nextStep, type PathStep } from '../../../features/course/course-path.ts';
import { coreSteps, optionalLessons } from '../../../components/progress/course-data.ts';
import styles from './styles.module.css';

/** Previous and Next, for both paths. CSS shows those of the active one. The overview always leads into the core module. */
export default function DocItemPaginator() {
  const page = usePagePath();
  const next = useNextCoreStep();
  // The review and the completion page have their own buttons.
  if (!next || page === coreReviewPath || page === coreFinishPath) return <FullCoursePaginator page={page} />;
  return (
    <>
      {page !== coreModulePath && (
        <div data-not-core>
          <FullCoursePaginator page={page} />
        </div>
      )}
      <CorePaginator page={page} next={next} />
    </>
  );
}

/** Follows the sidebar. But once one of a lesson's exercises is solved, Next leads to the others first. */
function FullCoursePaginator({ page }: { readonly page: string }) {
  const [{ metadata }, toSitePath] = [useDoc(), useToSitePath()];
  const [previous, next] = [metadata.previous, metadata.next].map((link) =>
    link && optionalLessons.includes(toSitePath(link.permalink))
      ? { ...link, title: `${link.title} (optional)` }
      : link,
  );
  const exercises = useExercises().filter(({ lesson, isOptional }) => lesson === page && !isOptional);
  const unsolved = exercises.filter(({ status }) => status.kind !== 'solved');
  const exercise = unsolved.length < exercises.length ? unsolved[0] : undefined;
  return (
    <DocPaginator
      className="docusaurus-mt-lg"
      previous={previous}
      next={exercise ? { title: `Exercise: ${exercise.title}`, permalink: exercisePath(exercise.id) } : next}
    />
  );
}

function CorePaginator({ page, next }: { readonly page: string; readonly next: PathStep }) {
  const at = coreSteps.findIndex(({ path }) => path === page);
  const previous = coreSteps.slice(0, Math.max(0, at)).findLast(({ exercise }) => exercise === undefined);
  // The learner might solve the exercises later, or in the terminal.
  const afterExercises = nextStep(coreSteps, page, () => true);
  const lastStep = coreSteps[coreSteps.findIndex((step) => step === afterExercises) - 1];
  return (
    <nav
      className={styles.path}
      aria-label="Next in the core module"
      data-core-only={page !== coreModulePath || undefined}
    >
      {at < 0 && <p>This page isn’t part of the core module. Next takes you back to it.</p>}
      {lastStep && next === afterExercises && <PartEnd path={lastStep.path} />}
      <ContinueLink
        step={{
          kind: 'next',
          path: next.path,
          title: next.exercise ? `Exercise: ${next.title}` : next.title,
        }}
      />
      {previous && (
        <p className={styles.others}>
          <Link to={previous.path}>
            Previous: {previous.path === coreModulePath ? 'Overview' : previous.title}
          </Link>
          {afterExercises && next !== afterExercises && (
            <Link to={afterExercises.path}>Skip to {afterExercises.title}</Link>
          )}
        </p>
      )}
    </nav>
  );
}
