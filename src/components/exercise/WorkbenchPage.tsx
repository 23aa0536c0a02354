import { HtmlClassNameProvider, PageMetadata } from '@docusaurus/theme-common';
import LayoutProvider from '@theme/Layout/Provider';
import * as client from '../../grading/sandbox/client.ts';
import { willInView } from '../../grading/sandbox/in-view.ts';
import type { ExerciseSource } from '../../features/exercise/page-data.ts';
import { Workbench } from './ExerciseWorkspace.tsx';

/** The server has drawn the page, and React needs a tenth of a second to hydrate it. The grader can load in that time. */
if (typeof document !== 'undefined')
  for (const { textContent } of willInView('grade')) client.warmUp(textContent);

/** The page of an exercise. It fills the whole window, without the site's bar and list of lessons. */
export default function WorkbenchPage({ exercise }: { exercise: ExerciseSource }) {
  return (
    <HtmlClassNameProvider className="workbench-page">
      <PageMetadata title={exercise.title} description={exercise.summary} />
      <LayoutProvider>
        <Workbench key={exercise.id} exercise={exercise} />
      </LayoutProvider>
    </HtmlClassNameProvider>
  );
}
