import { lazy, type ComponentType } from 'react';

/**
 * Like `React.lazy`, but a failed download doesn't crash the page.
 * src/features/bootstrap/chunk-load-recovery.ts then offers a reload.
 *
 * @param fallback the component to render if loading fails
 */
export const lazyComponent = <Props extends object>(
  load: () => Promise<{ default: ComponentType<Props> }>,
  fallback: ComponentType<Props> = () => null,
) => lazy(() => load().catch(() => ({ default: fallback })));
