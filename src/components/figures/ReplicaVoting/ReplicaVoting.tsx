import { useEffect, useState } from 'react';
import { Checkbox } from '../../ui/Checkbox.tsx';
import { Panel } from '../../ui/Panel.tsx';
import { BalanceTable } from './BalanceTable.tsx';
import {
  type VotingSettings,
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
import { Button, ButtonRow } from '../../ui/Button.tsx';
import styles from './ReplicaVoting.module.css';

const stepMs = 900;

/** Replicas, the faults that the learner switches on, and what a voter concludes from the replicas' reports. */
export function ReplicaVoting() {
  const [voting, setVoting] = useState(initialState);
  const [isWanted, setWanted] = useState(false);
  const isOver = isLogDelivered(voting);
  const isPlaying = isWanted && !isOver;
  useEffect(() => {
    if (!isPlaying) return;
    const timer = setTimeout(() => setVoting(deliverNextLogEntry), stepMs);
    return () => clearTimeout(timer);
  });
  function go(to: VotingState, play = false) {
    setVoting(to);
    setWanted(play);
  }
  const start = { ...voting, delivered: 0 };
  const { lanes, correctBalances, description, correctnessNote } = buildVotingView(voting);

  return (
    <Panel id="figure-voting" data-interactive className={styles.stage} aria-label="Replicas and a voter">
      <Controls voting={voting} onChange={setVoting} />
      <div className={styles.verdict}>
        {/* During playback, a screen reader would announce every step. */}
        <div className={styles.sentences} aria-live={isPlaying ? 'off' : 'polite'}>
          <p className={styles.said}>{description}</p>
          <p className={styles.aside}>{correctnessNote}</p>
        </div>
        <ButtonRow className={styles.controls}>
          <Button onClick={() => go(deliverNextLogEntry(voting))} aria-disabled={isOver}>
            Step
          </Button>
          <Button onClick={() => go(isOver ? start : voting, !isPlaying)}>
            {isPlaying ? 'Pause' : 'Play'}
          </Button>
          <Button onClick={() => go(start)}>Reset</Button>
        </ButtonRow>
      </div>
      <BalanceTable lanes={lanes} correctBalances={correctBalances} delivered={voting.delivered} />
    </Panel>
  );
}

function Controls({ voting, onChange }: { voting: VotingState; onChange: (to: VotingState) => void }) {
  const { replicas, faulty, kinds, commonBug } = voting.settings;
  const change = (to: Partial<VotingSettings>) => onChange(changeSettings(voting, to));
  return (
    <div className={styles.settings}>
      <div className={styles.sliders}>
        <Slider
          name="Replicas"
          value={replicas}
          min={1}
          max={7}
          onChange={(replicas) => change({ replicas })}
        />
        <Slider
          name="Affected replicas"
          value={faulty}
          min={0}
          max={replicas}
          onChange={(faulty) => change({ faulty })}
        />
      </div>
      <fieldset className={styles.faults}>
        <legend>Faults</legend>
        <div className={styles.kinds}>
          {faultKinds.map((kind) => (
            <Checkbox
              key={kind}
              checked={kinds.includes(kind)}
              onChange={() => onChange(toggleFaultKind(voting, kind))}
            >
              {kindNames[kind]}
            </Checkbox>
          ))}
          <Checkbox checked={commonBug} onChange={(commonBug) => change({ commonBug })}>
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

function Slider({ name, onChange, ...range }: SliderProps) {
  return (
    <label className={styles.setting}>
      <span className={styles.name}>
        {name} <b aria-hidden>{range.value}</b>
      </span>
      <input
        type="range"
        autoComplete="off"
        {...range}
        onChange={(event) => onChange(event.currentTarget.valueAsNumber)}
      />
    </label>
  );
}
