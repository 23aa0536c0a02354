import Link from '@theme-original/DocSidebarItem/Link';
import type { Props } from '@theme/DocSidebarItem/Link';
import { useCourseOverview } from '../../../components/progress/useCourseOverview.ts';
import {
  describeExerciseStatus,
  combinedExerciseStatus,
} from '../../../features/course/progress-overview.ts';

/**
 * A lesson in the sidebar, with a mark for its exercises. Space for the mark is reserved from the first
 * paint.
 */
export default function DocSidebarItemLink(props: Props) {
  const exercises = useCourseOverview()
    .flatMap((chapter) => chapter.exercises)
    .filter(({ lesson }) => props.item.href.endsWith(lesson));
  const status = combinedExerciseStatus(exercises);
  const mark = exercises.length > 0 && {
    'data-standing': status.kind,
    // This is the link's description, so that its name remains the lesson's title.
    title: `${exercises.length === 1 ? 'Exercise' : 'Exercises'}: ${describeExerciseStatus(status)}`,
  };
  return <Link {...props} {...mark} />;
}
