import { useEffect, useState } from 'react';
import { Button, ButtonRow } from '../../ui/Button.tsx';
import styles from './stage.module.css';

interface Scene {
  readonly step: () => void;
  readonly restart: () => void;
  readonly isOver: boolean;
  /** The time between two steps while it plays. */
  readonly beatMs: number;
}

/** Plays a scene step by step. It stops by itself at the end. */
export function usePlay({ step, restart, isOver, beatMs }: Scene) {
  const [wanted, setWanted] = useState(false);
  const playing = wanted && !isOver;
  useEffect(() => {
    if (!playing) return;
    const timer = setTimeout(step, beatMs);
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

export const PlayButtons = ({ playing, isOver, step, restart, toggle }: ReturnType<typeof usePlay>) => (
  <ButtonRow className={styles.controls}>
    <Button onClick={step} aria-disabled={isOver}>
      Step
    </Button>
    <Button onClick={toggle}>{playing ? 'Pause' : 'Play'}</Button>
    <Button onClick={restart}>Reset</Button>
  </ButtonRow>
);
