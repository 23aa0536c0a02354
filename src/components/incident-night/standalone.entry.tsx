import { createRoot } from 'react-dom/client';
import type { LessonSummary } from '../../features/course/catalogue-types-and-paths.ts';
import { createIncidentSimulator } from '../../features/incident-night/worker-client.ts';
import '../../css/colors.css';
import { IncidentNight } from './IncidentNight.tsx';
import './standalone.css';

// Both come from src/plugins/incident-night-bundle.ts.
declare const WORKER: string;
declare const LESSONS: readonly LessonSummary[];

const isDark = matchMedia('(prefers-color-scheme: dark)');
const applyTheme = () => (document.documentElement.dataset['theme'] = isDark.matches ? 'dark' : 'light');
isDark.addEventListener('change', applyTheme);
applyTheme();

const simulator = createIncidentSimulator(
  () => new Worker(URL.createObjectURL(new Blob([WORKER], { type: 'text/javascript' }))),
);
createRoot(document.getElementById('page')!).render(
  <IncidentNight simulator={simulator} lessons={LESSONS} courseUrl={undefined} />,
);
