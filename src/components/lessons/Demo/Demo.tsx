import { useRef, useState } from 'react';
import { useLocation } from '@docusaurus/router';
import { demos } from '@generated/lockstep-figures/default/loaders';
import { lessonKeyFromPath } from '../../../features/progress/read-progress.ts';
import { useLazyLoad } from '../../ui/useLazyLoad.ts';
import { ServerRenderedFigure } from '../ScenarioFigure/ServerRenderedFigure.tsx';
import styles from './Demo.module.css';

/** Loads the view and only this demo, with the systems that it imports. */
const load = (name: string) => () =>
  Promise.all([import(/* webpackChunkName: "lockstep-demo" */ './DemoView.tsx'), demos[name]!()]).then(
    ([{ DemoView }, demo]) => ({ DemoView, demo }),
  );

/** The width of a demo with its border, in pixels (Demo.module.css). */
const maxWidth = 758;

/** An interactive failure defined in `<name>.demo.ts`. The server renders its first frame, and the rest loads on demand. */
export function Demo({ name }: { readonly name: string }) {
  const { pathname } = useLocation();
  const container = useRef<HTMLDivElement>(null);
  const [loadDemo] = useState(() => load(name));
  const lesson = lessonKeyFromPath(pathname);
  const loaded = useLazyLoad(container, loadDemo);
  return (
    <div ref={container} id={`demo-${name}`} data-interactive data-scene>
      {loaded ? (
        // An early click is replayed before the view has measured itself, so pass the width in.
        <loaded.DemoView
          demo={loaded.demo}
          lesson={lesson}
          width={Math.min(maxWidth, container.current!.clientWidth) - 2}
        />
      ) : (
        <ServerRenderedFigure figure={{ demo: name }} className={styles.placeholder} />
      )}
    </div>
  );
}
