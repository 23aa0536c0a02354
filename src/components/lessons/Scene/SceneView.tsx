import { useRef, useState } from 'react';
import { initialHandleValues, type SceneDiagram, type Scene } from '../../../figures/scenes/scene.ts';
import { handlePositions, sceneScales } from '../../../figures/scenes/layout.ts';
import { useElementWidth } from '../../ui/useElementWidth.ts';
import { Button, ButtonRow } from '../../ui/Button.tsx';
import { SceneDrawing } from './SceneDrawing.tsx';
import { TimeSliders, type TimeSlidersProps } from './TimeSliders.tsx';
import styles from './Scene.module.css';

interface SceneProps {
  readonly scene: Scene;
  /** In pixels, until the page has measured it. */
  readonly width?: number;
}

/** A scene's description, goal, controls, sequence diagram and outcome. */
export function SceneView({ scene, width: assumedWidth = 758 }: SceneProps) {
  const container = useRef<HTMLDivElement>(null);
  const width = useElementWidth(container) ?? assumedWidth;
  const [values, setAt] = useState(() => initialHandleValues(scene));
  const diagram = scene.play(values);
  const move = (name: string, value: number) => setAt({ ...values, [name]: value });
  return (
    <section className={styles.scene} aria-label={scene.goal} data-reached={diagram.isReached || undefined}>
      <p className={styles.story}>{scene.description}</p>
      <p className={styles.goal}>{scene.goal}</p>
      <Choices handles={scene.handles} values={values} onMove={move} />
      <div ref={container} className={`ls-figure-frame ${styles.picture}`}>
        <p className={styles.time}>time ↓</p>
        <Names {...{ diagram, width }} />
        <div className={styles.drawing}>
          <SceneDrawing {...{ diagram, width }} handles={handlePositions(scene, values)} />
          <TimeSliders {...{ diagram, width, values }} handles={scene.handles} onMove={move} />
        </div>
        <Results {...{ diagram, width }} />
      </div>
      <p className={styles.outcome} role="status">
        <b>{diagram.headline}</b> {diagram.sentence}
      </p>
    </section>
  );
}

interface RowProps {
  readonly diagram: SceneDiagram;
  readonly width: number;
}

/** The actors, above their lifelines, in the roles that they start in. */
function Names({ diagram, width }: RowProps) {
  const { x } = sceneScales(diagram, width);
  return (
    <div className={styles.names}>
      {diagram.actors.map(({ name, role, note }) => (
        <span key={name} className="ls-server" data-role={role} style={{ left: x(name) }}>
          {name} {note && <small>{note}</small>}
        </span>
      ))}
    </div>
  );
}

/** The actors' final values, below their lifelines. */
function Results({ diagram, width }: RowProps) {
  const { x } = sceneScales(diagram, width);
  return (
    <div className={styles.results}>
      {diagram.actors.map(({ name, result, unit, is }) => (
        <span key={name} data-is={is} style={{ left: x(name) }}>
          <strong>
            {is && <span>{is === 'good' ? '✓' : '✗'} </span>}
            {result}
          </strong>
          <small>{unit}</small>
        </span>
      ))}
    </div>
  );
}

const Choices = ({ handles, values, onMove }: Omit<TimeSlidersProps, keyof RowProps>) =>
  Object.entries(handles).map(
    ([name, handle]) =>
      'options' in handle && (
        <ButtonRow key={name} className={styles.choice} role="group" aria-label={handle.label}>
          <span aria-hidden="true">{handle.label}</span>
          {handle.options.map((option, optionIndex) => (
            <Button
              key={option}
              aria-pressed={values[name] === optionIndex}
              onClick={() => onMove(name, optionIndex)}
            >
              {option}
            </Button>
          ))}
        </ButtonRow>
      ),
  );
