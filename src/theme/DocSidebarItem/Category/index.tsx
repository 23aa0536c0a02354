import Category from '@theme-original/DocSidebarItem/Category';
import type { Props } from '@theme/DocSidebarItem/Category';
import { useCourseOverview } from '../../../components/progress/useCourseOverview.ts';
import { countSolved, describeSolvedCount } from '../../../features/course/progress-overview.ts';

/** A chapter in the sidebar, with the number of its exercises that are solved. */
export default function DocSidebarItemCategory(props: Props) {
  const chapter = useCourseOverview().find(({ id }) => props.item.href?.endsWith(`/${id}/`));
  if (!chapter) return <Category {...props} />;
  const { exercises } = chapter;
  const solved = countSolved(exercises);
  const count = {
    ...(solved > 0 && { 'data-solved': `${solved} of ${exercises.length}` }),
    title: describeSolvedCount(exercises),
  };
  return <Category {...props} {...count} />;
}
