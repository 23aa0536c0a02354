/** The part of Docusaurus' sidebar that is needed here. */
type SidebarItem =
  | SidebarLink
  | { readonly type: 'category'; readonly label: string; readonly items: readonly SidebarItem[] }
  | { readonly type: 'html' };

interface SidebarLink {
  readonly type: 'link';
  readonly label: string;
  readonly href: string;
  readonly docId?: string;
}

export interface SidebarLesson {
  readonly title: string;
  /** Includes the base path; begins and ends with a slash. */
  readonly href: string;
}

/** The lessons in order, without the chapters' own pages. Their titles begin with their numbers. */
export const lessonsInSidebar = (sidebar: readonly SidebarItem[]): SidebarLesson[] =>
  sidebar.flatMap((item) =>
    item.type !== 'category'
      ? []
      : item.items.flatMap((inside) =>
          inside.type === 'link' && inside.docId !== undefined
            ? [{ title: inside.label, href: inside.href }]
            : lessonsInSidebar([inside]),
        ),
  );

/**
 * The lesson at `href` and its neighbors, which can be in another chapter. All are undefined if `href` isn't
 * a lesson.
 */
export function findLessonWithNeighbors(
  lessons: readonly SidebarLesson[],
  href: string,
): { readonly lesson?: SidebarLesson; readonly previous?: SidebarLesson; readonly next?: SidebarLesson } {
  const at = lessons.findIndex((lesson) => trimmed(lesson.href) === trimmed(href));
  return at < 0 ? {} : { lesson: lessons[at]!, previous: lessons[at - 1], next: lessons[at + 1] };
}

const trimmed = (href: string) => href.replace(/\/+$/, '');
