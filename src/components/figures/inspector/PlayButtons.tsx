import { useEffect, useState } from 'react';
import { Button, ButtonRow } from '../../ui/Button.tsx';
import styles from './figure-panel.module.css';

interface StepperOptions {
  readonly step: () => void;
  readonly restart: () => void;
  readonly isOver: boolean;
  /** The time between two steps during playback. */
  readonly stepMs: number;
}

/** Calls `step` at regular intervals during playback, until `isOver`. */
export function useStepPlayback({ step, restart, isOver, stepMs }: StepperOptions) {
  const [wanted, setWanted] = useState(false);
  const playing = wanted && !isOver;
  useEffect(() => {
    if (!playing) return;
    const timer = setTimeout(step, stepMs);
    return () => clearTimeout(timer);
  });
  const paused = (act: () => void) => () => {
    setWanted(false);
    act();
  };
  return {
    playing,
    isOver,
    step: paused(step),
    restart: paused(restart),
    toggle() {
      if (isOver) restart();
      setWanted(!playing);
    },
  };
}

export const PlayButtons = ({
  playing,
  isOver,
  step,
  restart,
  toggle,
}: ReturnType<typeof useStepPlayback>) => (
  <ButtonRow className={styles.controls}>
    <Button onClick={step} aria-disabled={isOver}>
      Step
    </Button>
    <Button onClick={toggle}>{playing ? 'Pause' : 'Play'}</Button>
    <Button onClick={restart}>Reset</Button>
  </ButtonRow>
);
