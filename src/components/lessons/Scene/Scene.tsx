import { useRef } from 'react';
import { ServerRenderedFigure } from '../ScenarioFigure/ServerRenderedFigure.tsx';
import { useLazyLoad } from '../../ui/useLazyLoad.ts';
import styles from './Scene.module.css';

const load = () => import(/* webpackChunkName: "lockstep-scenes" */ './lazy-chunk.ts');

interface SceneProps {
  readonly name: string;
}

/**
 * An interactive sequence diagram from src/scenes. The server renders its first frame, and the rest loads on
 * demand.
 */
export function Scene({ name }: SceneProps) {
  const container = useRef<HTMLDivElement>(null);
  const loaded = useLazyLoad(container, load);
  return (
    <div ref={container} data-scene>
      {loaded ? (
        <loaded.SceneView scene={loaded.scenes[name]!} />
      ) : (
        <ServerRenderedFigure of={{ scene: name }} className={styles.late} />
      )}
    </div>
  );
}
