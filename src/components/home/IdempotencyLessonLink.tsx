import { coreModulePath } from '../../features/course/core-module-constants.ts';
import { isChapterEnabled } from '../../features/course/enabled-chapters.ts';
import { ButtonLink } from '../ui/ButtonLink.tsx';

/** Leads from the home page's game to the lesson on the same subject. */
export const IdempotencyLessonLink = () =>
  isChapterEnabled('state-machines') ? (
    <ButtonLink variant="primary" data-next to="/state-machines/idempotent-commands/">
      Next: idempotent commands
    </ButtonLink>
  ) : (
    <ButtonLink variant="primary" data-next to={coreModulePath}>
      Start the course
    </ButtonLink>
  );
