import Category from '@theme-original/DocSidebarItem/Category';
import type { Props } from '@theme/DocSidebarItem/Category';
import { isInChapter } from '../../../components/progress/course-data.ts';
import { useChapterOnPath, useToSitePath } from '../../../components/progress/usePath.ts';
import { isOptionalPage } from '../../../features/course/course-path.ts';
import { countSolved, describeSolvedCount } from '../../../features/course/progress-overview.ts';

/** A chapter in the sidebar, with the number of its exercises on the active path that are solved. */
export default function DocSidebarItemCategory(props: Props) {
  const page = useToSitePath()(props.item.href ?? '');
  const exercises = useChapterOnPath(props.item.href)?.exercises ?? [];
  const solved = countSolved(exercises);
  const marks = {
    ...(solved > 0 && { 'data-solved': `${solved} of ${exercises.length}` }),
    ...(isInChapter(page) && isOptionalPage(page) && { 'data-optional': '' }),
    ...(exercises.length > 0 && { title: describeSolvedCount(exercises) }),
  };
  return <Category {...props} {...marks} />;
}
