import { createRoot } from 'react-dom/client';
import type { LessonSummary } from '../../features/course/catalogue.ts';
import { createIncidentSimulator } from '../../features/incident-night/worker-client.ts';
import '../../css/colours.css';
import { IncidentNight } from './IncidentNight.tsx';
import './one-file.css';

// Both come from src/plugins/incident-night-bundle.ts.
declare const WORKER: string;
declare const LESSONS: readonly LessonSummary[];

const isDark = matchMedia('(prefers-color-scheme: dark)');
const paint = () => (document.documentElement.dataset['theme'] = isDark.matches ? 'dark' : 'light');
isDark.addEventListener('change', paint);
paint();

const lives = createIncidentSimulator(
  () => new Worker(URL.createObjectURL(new Blob([WORKER], { type: 'text/javascript' }))),
);
createRoot(document.getElementById('page')!).render(
  <IncidentNight lives={lives} lessons={LESSONS} course={undefined} />,
);
