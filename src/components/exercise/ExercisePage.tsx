import { PageMetadata } from '@docusaurus/theme-common';
import LayoutProvider from '@theme/Layout/Provider';
import * as client from '../../grading/sandbox/client.ts';
import { visibleCodeElements } from '../../grading/sandbox/visible-code-elements.ts';
import type { ExercisePageData } from '../../features/exercise/page-data-types.ts';
import { ExerciseWorkspace } from './ExerciseWorkspace.tsx';

/** Hydration takes about 100 ms, so start loading the sandbox now. */
if (typeof document !== 'undefined')
  for (const { textContent } of visibleCodeElements('grade')) client.warmUp(textContent);

/** An exercise's route. It fills the window, without the navbar or the sidebar. */
export default function ExercisePage({ exercise }: { exercise: ExercisePageData }) {
  return (
    <>
      <PageMetadata title={exercise.title} description={exercise.summary} />
      <LayoutProvider>
        <ExerciseWorkspace key={exercise.id} exercise={exercise} />
      </LayoutProvider>
    </>
  );
}
