import { coreParts } from '../../../features/course/core-module.ts';
import { describePart, partEndingAt } from '../../../features/course/course-path.ts';
import styles from './CoreModuleProgress.module.css';

/** Marks the stopping point between two parts of the core module, if the page at `path` ends one. */
export function PartEnd({ path }: { readonly path: string }) {
  const part = partEndingAt(path);
  if (!part || part === coreParts.at(-1)) return null;
  return (
    <p className={styles.core} data-core-only>
      <b>{describePart(part)} ends here.</b> {part.outcome} This is a good place to take a break.
    </p>
  );
}
