import { useState, type Dispatch, type SetStateAction } from 'react';
import { PlayButtons, useStepPlayback } from '../inspector/PlayButtons.tsx';
import stage from '../inspector/figure-panel.module.css';
import { Checkbox } from '../../ui/Checkbox.tsx';
import { Panel } from '../../ui/Panel.tsx';
import { BalanceTable } from './BalanceTable.tsx';
import {
  changeSettings,
  faultKinds,
  isLogDelivered,
  initialState,
  deliverNextLogEntry,
  toggleFaultKind,
  buildVotingView,
  type FaultKind,
  type VotingState,
} from './model.ts';
import styles from './ReplicaVoting.module.css';

const stepMs = 900;

/** Replicas, the faults that the learner switches on, and what a voter concludes from the replicas' reports. */
export function ReplicaVoting() {
  const [voting, setVoting] = useState(initialState);
  const play = useStepPlayback({
    step: () => setVoting(deliverNextLogEntry),
    restart: () => setVoting((voting) => ({ ...voting, delivered: 0 })),
    isOver: isLogDelivered(voting),
    stepMs,
  });
  const { lanes, truth, sentence, truthSentence } = buildVotingView(voting);

  return (
    <Panel className={stage.stage} aria-label="Replicas and a voter">
      <Controls voting={voting} setVoting={setVoting} />
      <div className={styles.verdict}>
        {/* During playback, a screen reader would announce every step. */}
        <div className={styles.sentences} aria-live={play.playing ? 'off' : 'polite'}>
          <p className={stage.said}>{sentence}</p>
          <p className={stage.aside}>{truthSentence}</p>
        </div>
        <PlayButtons {...play} />
      </div>
      <BalanceTable lanes={lanes} truth={truth} delivered={voting.delivered} />
    </Panel>
  );
}

interface ControlsProps {
  readonly voting: VotingState;
  readonly setVoting: Dispatch<SetStateAction<VotingState>>;
}

function Controls({ voting: { settings }, setVoting }: ControlsProps) {
  const { replicas, faulty, kinds, commonBug } = settings;
  return (
    <div className={stage.settings}>
      <div className={styles.sliders}>
        <Slider
          name="Replicas"
          value={replicas}
          min={1}
          max={7}
          onChange={(replicas) => setVoting((voting) => changeSettings(voting, { replicas }))}
        />
        <Slider
          name="Affected replicas"
          value={faulty}
          min={0}
          max={replicas}
          onChange={(faulty) => setVoting((voting) => changeSettings(voting, { faulty }))}
        />
      </div>
      <fieldset className={styles.faults}>
        <legend>Faults</legend>
        <div className={styles.kinds}>
          {faultKinds.map((kind) => (
            <Checkbox
              key={kind}
              checked={kinds.includes(kind)}
              onChange={() => setVoting((voting) => toggleFaultKind(voting, kind))}
            >
              {kindNames[kind]}
            </Checkbox>
          ))}
          <Checkbox
            checked={commonBug}
            onChange={() => setVoting((voting) => changeSettings(voting, { commonBug: !commonBug }))}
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
