import Head from '@docusaurus/Head';
import { useBaseUrlUtils } from '@docusaurus/useBaseUrl';
import lessons from '@generated/lockstep-exercises/default/lessons.json';
import type { LessonSummary } from '../../features/course/catalogue-types-and-paths.ts';
import { forwardLoadErrors } from '../../grading/typecheck/worker-load-error.ts';
import { createIncidentSimulator } from '../../features/incident-night/worker-client.ts';
import { IncidentNight } from './IncidentNight.tsx';

const simulator = createIncidentSimulator(() =>
  forwardLoadErrors(new Worker(new URL('../../features/incident-night/worker.entry.ts', import.meta.url))),
);

/** The incident drill as a page of the site. */
export function IncidentNightPage() {
  const { withBaseUrl } = useBaseUrlUtils();
  return (
    <>
      {/* The static HTML shows the start page. Hide it from someone who arrives by QR code. */}
      <Head>
        <script>{`if (location.hash.length > 1) document.documentElement.dataset.nightFollows = ''`}</script>
      </Head>
      <IncidentNight
        simulator={simulator}
        lessons={lessons as readonly LessonSummary[]}
        courseUrl={withBaseUrl('/')}
        standaloneUrl={withBaseUrl('/one-file/incident-night.html')}
      />
    </>
  );
}
