import Category from '@theme-original/DocSidebarItem/Category';
import type { Props } from '@theme/DocSidebarItem/Category';
import { useChapterOnPath } from '../../../components/progress/usePath.ts';
import { isOptionalPage } from '../../../features/course/course-path.ts';
import { countSolved, describeSolvedCount } from '../../../features/course/progress-overview.ts';

/** A chapter in the sidebar, with the number of its exercises on the active path that are solved. */
export default function DocSidebarItemCategory(props: Props) {
  const chapter = useChapterOnPath(props.item.href);
  if (!chapter) return <Category {...props} />;
  const { exercises } = chapter;
  const solved = countSolved(exercises);
  const marks = {
    ...(solved > 0 && { 'data-solved': `${solved} of ${exercises.length}` }),
    ...(isOptionalPage(`/${chapter.id}/`) && { 'data-optional': '' }),
    title: describeSolvedCount(exercises),
  };
  return <Category {...props} {...marks} />;
}
