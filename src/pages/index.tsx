import type { ComponentType } from 'react';
import Link from '@docusaurus/Link';
import useDocusaurusContext from '@docusaurus/useDocusaurusContext';
import data from '@generated/lockstep-exercises/default/hours.json';
import { MDXProvider } from '@mdx-js/react';
import * as home from '@site/docs/core-module/_home.mdx';
import Layout from '@theme/Layout';
import { Syllabus } from '../components/home/Syllabus.tsx';
import { LiveDiagram } from '../components/lessons/LiveDiagram.tsx';
import { LiveExample } from '../components/lessons/LiveExample/LiveExample.tsx';
import { ReviewReminder } from '../components/progress/ReviewReminder.tsx';
import { ContinueLink } from '../components/progress/ContinueLink.tsx';
import { useCourseOverview, useSuggestedCourseStep } from '../components/progress/useCourseOverview.ts';
import { useActivePath, useSuggestedCoreStep } from '../components/progress/usePath.ts';
import { courseFinishPath, type CourseHours } from '../features/course/catalogue-types-and-paths.ts';
import { coreSubjects } from '../features/course/core-module.ts';
import type { SuggestedCourseStep } from '../features/course/progress-overview.ts';
import { formatCount } from '../lib/text/format-count.ts';
import styles from './index.module.css';
import { isOptionalPage } from '../features/course/course-path.ts';

const hours = data as CourseHours;
const { default: Content, subjects = {} } = home as unknown as {
  default: ComponentType<Record<string, unknown>>;
  subjects?: Record<string, string>;
};
const coreSubjectNames = Object.entries(subjects).flatMap(([id, name]) =>
  isOptionalPage(`/${id}/`) ? [] : name,
);
const subjectList = new Intl.ListFormat('en-GB').format(
  coreSubjectNames.length > 0 ? coreSubjectNames : coreSubjects.map(({ title }) => title),
);

export default function Home() {
  const { siteConfig } = useDocusaurusContext();
  const chapters = useCourseOverview();
  const [path, courseStep, coreStep] = [
    useActivePath(),
    useSuggestedCourseStep(chapters),
    useSuggestedCoreStep(),
  ];
  return (
    <Layout title={siteConfig.tagline}>
      <main className={styles.page}>
        <div className={styles.top}>
          {path === 'core' ? <ContinueLink step={coreStep} /> : <Resume step={courseStep} />}
          <ReviewReminder map={chapters} />
        </div>
        <MDXProvider components={{ a: Link, LiveDiagram, LiveExample }}>
          <Content
            subjects={subjectList}
            coreTime={hours.core}
            courseTime={formatCount(hours.course, 'hour')}
            syllabus={<Syllabus chapters={chapters} />}
          />
        </MDXProvider>
      </main>
    </Layout>
  );
}

/** The first line: the course's subject for a new reader, and where to continue for a returning one. */
function Resume({ step }: { readonly step: SuggestedCourseStep }) {
  const { siteConfig } = useDocusaurusContext();
  switch (step.kind) {
    case 'begin':
      return <span>{siteConfig.tagline}</span>;
    case 'done':
      return <Link to={courseFinishPath}>You’ve solved every required exercise in the course.</Link>;
    default:
      return <ContinueLink step={step} />;
  }
}
