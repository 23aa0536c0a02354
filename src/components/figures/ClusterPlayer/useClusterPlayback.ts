import { useCallback, useEffect, useMemo, useRef, useState, type RefObject } from 'react';
import {
  playheadAfterMove,
  playheadAfterPlaying,
  type PlayheadMove,
} from '../../../figures/cluster/playback.ts';
import { isAtEndOfRun, startOfRun, type Playhead } from '../../../figures/playhead.ts';
import { buildSequence } from '../../../figures/sequence/build-sequence.ts';
import type { IndexedTrace } from '../../../figures/trace-index.ts';
import { useAnimationFrames } from '../../ui/useAnimationFrames.ts';
import { useInView } from '../../ui/useInView.ts';
import { useSettledState, type PlayheadStore } from '../inspector/animated-store.ts';
import { useReducedMotion } from '../inspector/useReducedMotion.ts';
import { raftDescription } from '../../../systems/raft/description/index.ts';

/** During playback, only the messages move on every frame. Everything that React renders is updated this often. */
const settleMs = 250;
/** How long each step is shown with reduced motion. */
const stepMs = 900;

const movesByKey: Readonly<Record<string, PlayheadMove>> = {
  ArrowRight: 'next',
  ArrowDown: 'next',
  ArrowLeft: 'back',
  ArrowUp: 'back',
  Home: 'start',
  End: 'end',
  PageDown: 'next-fault',
};

/**
 * Plays a cluster's run, smoothly or with reduced motion step by step, and moves through it.
 *
 * @param element the run plays only while this element is in view
 * @param isEndless whether the run is extended as it plays
 */
export function useClusterPlayback(
  run: IndexedTrace,
  clock: PlayheadStore,
  element: RefObject<Element | null>,
  isEndless: boolean,
) {
  const sequence = useMemo(() => buildSequence(run, raftDescription), [run]);
  const { rows } = sequence;
  const now = useSettledState(clock);
  const [isWanted, setIsWanted] = useState(false);
  const isOver = !isEndless && isAtEndOfRun(run, now);
  const isPlaying = isWanted && !isOver;
  const isRunning = useInView(element) && isPlaying;
  const isMotionReduced = useReducedMotion();

  useEffect(() => {
    if (!isRunning || !isMotionReduced) return;
    const timer = setInterval(() => clock.settle(playheadAfterMove(run, rows, clock.now(), 'next')), stepMs);
    return () => clearInterval(timer);
  }, [isRunning, isMotionReduced, run, rows, clock]);

  const sinceSettled = useRef(0);
  useAnimationFrames(isRunning && !isMotionReduced, (elapsedMs) => {
    const to = playheadAfterPlaying(run, rows, clock.now(), elapsedMs);
    sinceSettled.current += elapsedMs;
    if (sinceSettled.current < settleMs) return clock.animateTo(to);
    sinceSettled.current = 0;
    clock.settle(to);
  });

  /** Pauses at a position, or at the current one. */
  const seek = useCallback(
    (to?: Playhead) => {
      setIsWanted(false);
      clock.settle(to);
    },
    [clock],
  );
  const move = (how: PlayheadMove) => seek(playheadAfterMove(run, rows, clock.now(), how));
  function toggle() {
    clock.settle(isOver ? startOfRun : undefined);
    setIsWanted(!isPlaying);
  }
  /** Handles the space key and the navigation keys. Returns false for any other. */
  function pressKey(key: string): boolean {
    const how = movesByKey[key];
    if (how) move(how);
    else if (key === ' ') toggle();
    return how !== undefined || key === ' ';
  }
  return { run, clock, sequence, now, isPlaying, seek, move, toggle, pressKey };
}

export type ClusterPlayback = ReturnType<typeof useClusterPlayback>;
