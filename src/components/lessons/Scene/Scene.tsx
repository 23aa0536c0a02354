import { useRef, useState } from 'react';
import { scenes } from '@generated/lockstep-figures/default/loaders';
import { ServerRenderedFigure } from '../ScenarioFigure/ServerRenderedFigure.tsx';
import { useLazyLoad } from '../../ui/useLazyLoad.ts';
import styles from './Scene.module.css';

const load = (name: string) => () =>
  Promise.all([import(/* webpackChunkName: "lockstep-scene" */ './SceneView.tsx'), scenes[name]!()]).then(
    ([{ SceneView }, scene]) => ({ SceneView, scene }),
  );

interface SceneProps {
  readonly name: string;
}

/**
 * An interactive sequence diagram from `<name>.scene.ts`. The server renders its first frame, and the rest loads on
 * demand.
 */
export function Scene({ name }: SceneProps) {
  const container = useRef<HTMLDivElement>(null);
  const [loadScene] = useState(() => load(name));
  const loaded = useLazyLoad(container, loadScene);
  return (
    <div ref={container} id={`scene-${name}`} data-interactive data-scene>
      {loaded ? (
        <loaded.SceneView scene={loaded.scene} />
      ) : (
        <ServerRenderedFigure figure={{ scene: name }} className={styles.placeholder} />
      )}
    </div>
  );
}
