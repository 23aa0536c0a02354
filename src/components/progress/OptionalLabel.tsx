import { isOptionalPage } from '../../features/course/course-path.ts';

/** On the core path, follows the title of a chapter, lesson or exercise that's outside the module. */
export const OptionalLabel = ({ path }: { readonly path: string }) =>
  isOptionalPage(path) && (
    <span data-core-only data-optional-label>
      {' '}
      (optional)
    </span>
  );
