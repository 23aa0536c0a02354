import { lazy, type ComponentType } from 'react';

/**
 * A component that loads with its first use. If that fails, the rest of the page stays as it is, and
 * src/features/bootstrap/chunk-load-recovery.ts says what to do.
 *
 * @param instead takes its place then
 */
export const late = <Props extends object>(
  load: () => Promise<ComponentType<Props>>,
  instead: ComponentType<Props> = () => null,
) =>
  lazy(() =>
    load()
      .catch(() => instead)
      .then((component) => ({ default: component })),
  );
