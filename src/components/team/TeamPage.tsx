import hours from '@generated/lockstep-exercises/default/hours.json';
import data from '@generated/lockstep-exercises/default/lessons.json';
import type { CourseHours, LessonSummary } from '../../features/course/catalogue-types-and-paths.ts';
import { coreModulePath } from '../../features/course/core-module-constants.ts';
import { paymentsLearningPath } from '../../features/team/learning-path.ts';
import { ButtonRow } from '../ui/Button.tsx';
import { ButtonLink } from '../ui/ButtonLink.tsx';
import { QuizLinks } from './QuizLinks.tsx';
import { SessionPlanner } from './SessionPlanner.tsx';
import { LearningPathEditor } from './LearningPathEditor.tsx';
import styles from './Team.module.css';

const lessons = data as readonly LessonSummary[];
const hoursOf = (some: readonly LessonSummary[]) =>
  Math.round(some.reduce((sum, { minutes }) => sum + minutes, 0) / 60);

/** The team guide: an overview for team leads, and tools for studying together. */
export const TeamPage = () => (
  <main className={styles.page}>
    <h1>Team guide</h1>
    <p className={styles.lead}>
      Start each new hire on the core module, a one-day path through state machines, total ordering, Raft,
      Aeron Cluster and event-driven architectures. To learn as a team, read on your own and meet for an hour
      a week. An incident drill makes a good first meeting, because it needs no preparation.
    </p>
    <ButtonRow className={styles.begin}>
      <ButtonLink look="primary" to={coreModulePath}>
        New hires: start the core module
      </ButtonLink>
      <ButtonLink to="/incident-night/">Run an incident drill</ButtonLink>
      <ButtonLink to="#hour">Plan a study session</ButtonLink>
    </ButtonRow>
    <dl className={styles.facts}>
      <dt>How long does it take?</dt>
      <dd>
        The core module takes about {(hours as CourseHours).core} hours. The path for payments teams, below,
        takes {hoursOf(lessons.filter(({ path }) => paymentsLearningPath.includes(path.slice(1, -1))))} hours
        of reading and exercises. The whole course takes {(hours as CourseHours).course} hours.
      </dd>
      <dt>Who is it for?</dt>
      <dd>
        Backend engineers who can read TypeScript. Your own services can be in any language: the tester that
        checks them for duplicate payments only needs to know how to start them.
      </dd>
      <dt>What will you learn?</dt>
      <dd>
        How to tell which failures an acknowledged write survives, find out why a customer was charged twice,
        and resolve a cluster incident without making it worse.
      </dd>
      <dt>Where is your data stored?</dt>
      <dd>
        In your browser. There’s no account and no server, and your team sees only the files that you send
        them. Safari deletes site data after seven days without a visit, so export your progress if you use
        it. The course is free.
      </dd>
    </dl>
    <SessionPlanner lessons={lessons} />
    <LearningPathEditor lessons={lessons} />
    <QuizLinks />
  </main>
);
