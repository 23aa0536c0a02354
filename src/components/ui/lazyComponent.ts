import { createElement, lazy, Suspense, type ComponentType } from 'react';
import { whenServerRestarts } from '../../features/bootstrap/server-restart.ts';

/**
 * Like `React.lazy`, but a failed download doesn't crash the page.
 * src/features/bootstrap/chunk-load-recovery.ts then offers a reload. After a restart of `npm start`, it tries again.
 *
 * @param fallback the component to render if loading fails
 */
export const lazyComponent = <Props extends object>(
  load: () => Promise<{ default: ComponentType<Props> }>,
  fallback: ComponentType<Props> = () => null,
): ComponentType<Props> =>
  lazy(() =>
    load().catch(() => {
      const restarted = whenServerRestarts();
      const retried = lazyComponent<Props>(() => restarted.then(load), fallback);
      return {
        default: (props: Props) =>
          createElement(
            Suspense,
            { fallback: createElement(fallback, props) },
            createElement(retried, props),
          ),
      };
    }),
  );
