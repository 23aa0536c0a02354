import { useRef, useState } from 'react';
import { useLocation } from '@docusaurus/router';
import type { Demo as AnyDemo } from '../../../demos/demo.ts';
import { lessonOf } from '../../../features/progress/read-progress.ts';
import { namesIn } from '../../../features/team/vote.ts';
import { useLate } from '../../ui/useLazyLoad.ts';
import { Still } from '../ScenarioFigure/StaticFigure.tsx';
import styles from './Demo.module.css';

/** The view, and only the one demo with its systems. */
const load = (name: string) => () =>
  Promise.all([
    import(/* webpackChunkName: "lockstep-demo" */ './DemoView.tsx'),
    import(
      /* webpackChunkName: "lockstep-demo-[request]", webpackExclude: /(demo|index|nights|tell|\.test)\.ts$/ */
      `../../../demos/${name}.ts`
    ) as Promise<{ readonly default: AnyDemo }>,
  ]).then(([{ DemoView }, { default: demo }]) => ({ DemoView, demo }));

/** The width of a demo with its border, in pixels (Demo.module.css). */
const widest = 758;

/** An interactive failure from src/demos. The server renders its first frame, and the rest loads on demand. */
export function Demo({ name }: { readonly name: string }) {
  const { pathname, hash } = useLocation();
  const place = useRef<HTMLDivElement>(null);
  const [loadDemo] = useState(() => load(name));
  const here = lessonOf(pathname);
  // A team may be asked here, and must not have to look for the question.
  const parts = useLate(place, loadDemo, namesIn(hash)[0]?.startsWith(`${here}#`));
  return (
    <div ref={place} data-scene>
      {parts ? (
        // A first press is repeated before the view has measured itself.
        <parts.DemoView
          demo={parts.demo}
          lesson={here}
          hash={hash}
          width={Math.min(widest, place.current!.clientWidth) - 2}
        />
      ) : (
        <Still of={{ demo: name }} className={styles.late} />
      )}
    </div>
  );
}
