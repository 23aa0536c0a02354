import { ButtonLink } from '../ui/ButtonLink.tsx';

/** Leads from the home page's game to the lesson on the same subject. */
export const IdempotencyLessonLink = () => (
  <ButtonLink look="primary" data-next to="/state-machines/idempotent-commands/">
    Next: idempotent commands
  </ButtonLink>
);
