import Head from '@docusaurus/Head';
import { useBaseUrlUtils } from '@docusaurus/useBaseUrl';
import lessons from '@generated/lockstep-exercises/default/lessons.json';
import type { LessonSummary } from '../../features/course/catalogue.ts';
import { forwardLoadErrors } from '../../grading/typecheck/worker-load-error.ts';
import { createIncidentSimulator } from '../../features/incident-night/worker-client.ts';
import { IncidentNight } from './IncidentNight.tsx';

const lives = createIncidentSimulator(() =>
  forwardLoadErrors(new Worker(new URL('../../features/incident-night/worker.entry.ts', import.meta.url))),
);

/** The nights as a page of the course. */
export function IncidentNightPage() {
  const { withBaseUrl } = useBaseUrlUtils();
  return (
    <>
      {/* The server has sent the start, which somebody who scanned a code must not see. */}
      <Head>
        <script>{`if (location.hash.length > 1) document.documentElement.dataset.nightFollows = ''`}</script>
      </Head>
      <IncidentNight
        lives={lives}
        lessons={lessons as readonly LessonSummary[]}
        course={withBaseUrl('/')}
        file={withBaseUrl('/one-file/incident-night.html')}
      />
    </>
  );
}
