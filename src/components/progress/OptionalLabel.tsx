import { isOptionalPage } from '../../features/course/course-path.ts';
import { isAlwaysOptional } from './course-data.ts';

/** Follows the title of a chapter, lesson or exercise that's outside the active path. */
export const OptionalLabel = ({ path }: { readonly path: string }) =>
  isOptionalPage(path) && (
    <span data-core-only={!isAlwaysOptional(path) || undefined} data-optional-label>
      {' '}
      (optional)
    </span>
  );
