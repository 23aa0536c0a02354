import Link from '@theme-original/DocSidebarItem/Link';
import type { Props } from '@theme/DocSidebarItem/Link';
import { isInChapter, optionalLessons } from '../../../components/progress/course-data.ts';
import { useCourseOverview } from '../../../components/progress/useCourseOverview.ts';
import { useActivePath, useToSitePath } from '../../../components/progress/usePath.ts';
import { exercisesOnPath, isOptionalPage } from '../../../features/course/course-path.ts';
import {
  describeExerciseStatus,
  combinedExerciseStatus,
} from '../../../features/course/progress-overview.ts';

/**
 * A lesson in the sidebar, with a mark for its exercises. Space for the mark is reserved from the first
 * paint.
 */
export default function DocSidebarItemLink(props: Props) {
  const path = useActivePath();
  const page = useToSitePath()(props.item.href);
  const chapters = useCourseOverview();
  // A nested page can have a `slug` outside its chapter.
  const isOptional = (props.level > 1 || isInChapter(page)) && isOptionalPage(page);
  const all = chapters.flatMap((chapter) => chapter.exercises).filter(({ lesson }) => lesson === page);
  const exercises = isOptional ? all : exercisesOnPath(path, all);
  const status = combinedExerciseStatus(exercises);
  const mark = exercises.length > 0 && {
    'data-standing': status.kind,
    // This is the link's description, so that its name remains the lesson's title.
    title: `${exercises.length === 1 ? 'Exercise' : 'Exercises'}: ${describeExerciseStatus(status)}`,
  };
  const optional = optionalLessons.includes(page) ? 'always' : isOptional ? '' : undefined;
  return <Link {...props} {...mark} data-optional={optional} />;
}
