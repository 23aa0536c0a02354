import { useRef } from 'react';
import { Still } from '../ScenarioFigure/StaticFigure.tsx';
import { useLate } from '../../ui/useLazyLoad.ts';
import styles from './Scene.module.css';

const load = () => import(/* webpackChunkName: "lockstep-scenes" */ './allScenes.ts');

interface SceneProps {
  readonly name: string;
}

/** What opens a lesson or a chapter: one of src/scenes, which the reader can touch. */
export function Scene({ name }: SceneProps) {
  const place = useRef<HTMLDivElement>(null);
  const parts = useLate(place, load);
  return (
    <div ref={place} data-scene>
      {parts ? (
        <parts.SceneView scene={parts.scenes[name]!} />
      ) : (
        <Still of={{ scene: name }} className={styles.late} />
      )}
    </div>
  );
}
