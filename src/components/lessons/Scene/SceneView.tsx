import { useRef, useState } from 'react';
import {
  initialHandleValues,
  type SceneHandle,
  type SceneDiagram,
  type Scene,
} from '../../../scenes/scene.ts';
import { useElementSize } from '../../figures/inspector/useElementSize.ts';
import { Button, ButtonRow } from '../../ui/Button.tsx';
import { SequenceDiagram, layOutScene } from './SequenceDiagram.tsx';
import { TimeSliders } from './TimeSliders.tsx';
import styles from './Scene.module.css';

interface SceneProps {
  readonly scene: Scene;
  /** In pixels, until the page has measured it. */
  readonly width?: number;
}

/** A scene's description, goal, controls, sequence diagram and outcome. */
export function SceneView({ scene, width: assumedWidth = 758 }: SceneProps) {
  const place = useRef<HTMLDivElement>(null);
  const width = useElementSize(place)?.width ?? assumedWidth;
  const [at, setAt] = useState(() => initialHandleValues(scene));
  const picture = scene.play(at);
  const move = (name: string, value: number) => setAt({ ...at, [name]: value });
  return (
    <section className={styles.scene} aria-label={scene.goal} data-reached={picture.isReached || undefined}>
      <p className={styles.story}>{scene.description}</p>
      <p className={styles.goal}>{scene.goal}</p>
      <Choices handles={scene.handles} at={at} onMove={move} />
      <div ref={place} className={styles.picture}>
        <p className={styles.time}>time ↓</p>
        <Row {...{ picture, width }} of="name" />
        <div className={styles.drawing}>
          <SequenceDiagram {...{ picture, width }} />
          <TimeSliders {...{ picture, width, at }} handles={scene.handles} onMove={move} />
        </div>
        <Row {...{ picture, width }} of="result" />
      </div>
      <p className={styles.outcome} role="status">
        <b>{picture.headline}</b> {picture.sentence}
      </p>
    </section>
  );
}

interface RowProps {
  readonly picture: SceneDiagram;
  readonly width: number;
  readonly of: 'name' | 'result';
}

/** The actors' names above their lifelines, or their results below. */
function Row({ picture, width, of }: RowProps) {
  const { x } = layOutScene(picture, width);
  return (
    <div className={styles.row} data-of={of}>
      {picture.actors.map(({ name, result, unit, is }) => (
        <span key={name} data-is={is} style={{ left: x(name) }}>
          {of === 'name' && name}
          {of === 'result' && result && <strong>{result}</strong>}
          {of === 'result' && unit && <small>{unit}</small>}
        </span>
      ))}
    </div>
  );
}

interface ChoicesProps {
  readonly handles: Readonly<Record<string, SceneHandle>>;
  readonly at: Readonly<Record<string, number>>;
  readonly onMove: (name: string, value: number) => void;
}

const Choices = ({ handles, at, onMove }: ChoicesProps) =>
  Object.entries(handles).map(
    ([name, handle]) =>
      'options' in handle && (
        <ButtonRow key={name} className={styles.choice} role="group" aria-label={handle.label}>
          <span aria-hidden="true">{handle.label}</span>
          {handle.options.map((option, place) => (
            <Button key={option} aria-pressed={at[name] === place} onClick={() => onMove(name, place)}>
              {option}
            </Button>
          ))}
        </ButtonRow>
      ),
  );
