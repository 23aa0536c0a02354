import { Suspense, useEffect, useState } from 'react';
import { useLocation } from '@docusaurus/router';
import { late } from '../../ui/lazy.ts';
import { Notice } from '../../ui/Notice.tsx';
import type { SharedRun } from './link.ts';
import { runName } from './link-name.ts';

const Figure = late(() =>
  import(/* webpackChunkName: "lockstep-former-run" */ './ScenarioFigure.tsx').then(
    ({ ScenarioFigure }) => ScenarioFigure,
  ),
);

/** The run in a link to a figure that the lesson had in an earlier edition. What somebody has linked to still opens. */
export function FormerRun() {
  const { hash } = useLocation();
  const [found, setFound] = useState<SharedRun | { readonly problem: string }>();
  useEffect(() => {
    setFound(undefined);
    if (!hash.startsWith(runName)) return;
    let left = false;
    const figures = [...document.querySelectorAll<HTMLElement>('[data-run-figure]')];
    import(/* webpackChunkName: "lockstep-share" */ './link.ts')
      .then(({ readRunHash }) => readRunHash(hash))
      .then(
        (run) => !figures.some(({ dataset }) => dataset['runFigure'] === run.figure) && run,
        // The first figure tells it, if there is one.
        (error: unknown) => figures.length === 0 && { problem: (error as Error).message },
      )
      .then((found) => !left && found && setFound(found));
    return () => void (left = true);
  }, [hash]);
  if (!found) return null;
  if ('problem' in found) return <Notice role="status">{found.problem}</Notice>;
  return (
    <Suspense fallback={null}>
      <Figure title={found.figure} alt="The run in the link" source={found.text} />
    </Suspense>
  );
}
