import { useState, type Dispatch, type SetStateAction } from 'react';
import { PlayButtons, usePlay } from '../inspector/PlayButtons.tsx';
import stage from '../inspector/stage.module.css';
import { Checkbox } from '../../ui/Checkbox.tsx';
import { Panel } from '../../ui/Panel.tsx';
import { Lanes } from './Lanes.tsx';
import {
  change,
  faultKinds,
  isOver,
  opening,
  step,
  toggleKind,
  view,
  type FaultKind,
  type Scene,
} from './model.ts';
import styles from './ReplicaStage.module.css';

const BEAT_MS = 900;

/** Replicas, the faults that the learner switches on, and what a voter concludes from the replicas' reports. */
export function ReplicaStage() {
  const [scene, setScene] = useState(opening);
  const play = usePlay({
    step: () => setScene(step),
    restart: () => setScene((scene) => ({ ...scene, delivered: 0 })),
    isOver: isOver(scene),
    beatMs: BEAT_MS,
  });
  const { lanes, truth, sentence, truthSentence } = view(scene);

  return (
    <Panel className={stage.stage} aria-label="Replicas and a voter">
      <Controls scene={scene} setScene={setScene} />
      <div className={styles.verdict}>
        {/* While it plays, a screen reader would get a new sentence at every beat. */}
        <div className={styles.sentences} aria-live={play.playing ? 'off' : 'polite'}>
          <p className={stage.said}>{sentence}</p>
          <p className={stage.aside}>{truthSentence}</p>
        </div>
        <PlayButtons {...play} />
      </div>
      <Lanes lanes={lanes} truth={truth} delivered={scene.delivered} />
    </Panel>
  );
}

interface ControlsProps {
  readonly scene: Scene;
  readonly setScene: Dispatch<SetStateAction<Scene>>;
}

function Controls({ scene: { settings }, setScene }: ControlsProps) {
  const { replicas, faulty, kinds, commonBug } = settings;
  return (
    <div className={stage.settings}>
      <div className={styles.sliders}>
        <Slider
          name="Replicas"
          value={replicas}
          min={1}
          max={7}
          onChange={(replicas) => setScene((scene) => change(scene, { replicas }))}
        />
        <Slider
          name="Affected replicas"
          value={faulty}
          min={0}
          max={replicas}
          onChange={(faulty) => setScene((scene) => change(scene, { faulty }))}
        />
      </div>
      <fieldset className={styles.faults}>
        <legend>Faults</legend>
        <div className={styles.kinds}>
          {faultKinds.map((kind) => (
            <Checkbox
              key={kind}
              checked={kinds.includes(kind)}
              onChange={() => setScene((scene) => toggleKind(scene, kind))}
            >
              {kindNames[kind]}
            </Checkbox>
          ))}
          <Checkbox
            checked={commonBug}
            onChange={() => setScene((scene) => change(scene, { commonBug: !commonBug }))}
          >
            same bug in all
          </Checkbox>
        </div>
      </fieldset>
    </div>
  );
}

const kindNames: Readonly<Record<FaultKind, string>> = {
  'wrong-value': 'wrong value',
  'skipped-input': 'skipped command',
  lagging: 'lagging',
};

interface SliderProps {
  readonly name: string;
  readonly value: number;
  readonly min: number;
  readonly max: number;
  readonly onChange: (value: number) => void;
}

function Slider({ name, value, min, max, onChange }: SliderProps) {
  return (
    <label className={stage.setting}>
      <span className={stage.name}>
        {name} <b aria-hidden>{value}</b>
      </span>
      <input
        type="range"
        min={min}
        max={max}
        value={value}
        onChange={(event) => onChange(event.currentTarget.valueAsNumber)}
      />
    </label>
  );
}
