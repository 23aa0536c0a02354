import { Suspense, useEffect, useState } from 'react';
import { useLocation } from '@docusaurus/router';
import { lazyComponent } from '../../ui/lazyComponent.ts';
import { Notice } from '../../ui/Notice.tsx';
import type { SharedFigureRun } from './run-link.ts';
import { runHashPrefix } from './run-link-prefix.ts';

const Figure = lazyComponent(() =>
  import(/* webpackChunkName: "lockstep-former-run" */ './ScenarioFigure.tsx').then(
    ({ ScenarioFigure }) => ScenarioFigure,
  ),
);

/**
 * Shows the run from a link whose figure has since been removed from the lesson, so that old links keep
 * working.
 */
export function RemovedFigureFallback() {
  const { hash } = useLocation();
  const [found, setFound] = useState<SharedFigureRun | { readonly problem: string }>();
  useEffect(() => {
    setFound(undefined);
    if (!hash.startsWith(runHashPrefix)) return;
    let isCanceled = false;
    const figures = [...document.querySelectorAll<HTMLElement>('[data-run-figure]')];
    import(/* webpackChunkName: "lockstep-share" */ './run-link.ts')
      .then(({ readRunHash }) => readRunHash(hash))
      .then(
        (run) => !figures.some(({ dataset }) => dataset['runFigure'] === run.figure) && run,
        // If the page has a figure, the first one reports the error.
        (error: unknown) => figures.length === 0 && { problem: (error as Error).message },
      )
      .then((found) => !isCanceled && found && setFound(found));
    return () => void (isCanceled = true);
  }, [hash]);
  if (!found) return null;
  if ('problem' in found) return <Notice role="status">{found.problem}</Notice>;
  return (
    <Suspense fallback={null}>
      <Figure title={found.figure} alt="The run in the link" source={found.text} />
    </Suspense>
  );
}
