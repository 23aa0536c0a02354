import Link from '@docusaurus/Link';
import { useLocation } from '@docusaurus/router';
import { diagrams } from '@generated/lockstep-figures/default/loaders';
import { useLayoutEffect, useMemo, useRef } from 'react';
import { solutionDiagramAnchor } from '../../features/course/catalogue-types-and-paths.ts';
import styles from '../figures/LiveDiagram/DiagramView.module.css';
import type { DiagramHostServices } from '../figures/LiveDiagram/useSolutionRun.ts';
import { useLazyLoad } from '../ui/useLazyLoad.ts';
import { ServerRenderedFigure } from './ScenarioFigure/ServerRenderedFigure.tsx';

/** Loads the view and only these diagrams, with the systems that they import. */
const load = (names: readonly string[]) =>
  Promise.all([
    import(/* webpackChunkName: "lockstep-diagram" */ '../figures/LiveDiagram/DiagramView.tsx'),
    ...names.map((name) => diagrams[name]!()),
  ]).then(([{ SideBySideDiagrams }, ...diagrams]) => ({ SideBySideDiagrams, diagrams }));

const services: DiagramHostServices = {
  Link,
  loadRunner: () =>
    import(
      /* webpackChunkName: "lockstep-saved-solution" */ '../../features/exercise/run-saved-in-diagram.ts'
    ),
};

const buttonsIn = (container: HTMLElement | null) => [...(container?.querySelectorAll('button') ?? [])];

/**
 * An architecture diagram from `<name>.diagram.ts` that the reader steps through. The server renders its first frame.
 *
 * @param name one name, or two with a space between them to show the diagrams side by side
 */
export function LiveDiagram({ name }: { readonly name: string }) {
  const container = useRef<HTMLDivElement>(null);
  const focused = useRef(-1);
  const names = useMemo(() => name.trim().split(/\s+/), [name]);
  const anchor = solutionDiagramAnchor(names.join('-'));
  const startsWithSolution = useLocation().hash === `#${anchor}`;
  const site = useMemo(() => ({ ...services, startsWithSolution }), [startsWithSolution]);
  const loadParts = useMemo(
    () => () =>
      load(names).finally(() => {
        focused.current = buttonsIn(container.current).findIndex(
          (button) => button === document.activeElement,
        );
      }),
    [names],
  );
  const loaded = useLazyLoad(container, loadParts);
  // The live diagram replaces the server's buttons, and one of them may have had the focus.
  useLayoutEffect(
    () => void buttonsIn(container.current)[focused.current]?.focus({ preventScroll: true }),
    [loaded],
  );
  return (
    // A link to the inner anchor also runs the learner's solution.
    <div id={`diagram-${names.join('-')}`} data-interactive>
      <div ref={container} id={anchor} className={styles.anchor} data-live-diagram={name}>
        {loaded ? (
          <loaded.SideBySideDiagrams diagrams={loaded.diagrams} site={site} />
        ) : (
          <ServerRenderedFigure figure={{ diagrams: names }} className={styles.loading} />
        )}
      </div>
    </div>
  );
}
