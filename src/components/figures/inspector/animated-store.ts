import { useSyncExternalStore } from 'react';
import type { Playhead } from '../../../figures/playhead.ts';

/**
 * A store for state that changes on every animation frame during playback. Only a few small components render
 * `now`. The rest render `settled`, which is updated much less often.
 */
export interface AnimatedStore<State> {
  now(): State;
  settled(): State;
  /** Sets only the current state. */
  animateTo(to: State): void;
  /** Sets both the current and the settled state. Without an argument, it settles the current one. */
  settle(to?: State): void;
  subscribe(listener: () => void): () => void;
}

/** The playhead that the figures of a run share. */
export type PlayheadStore = AnimatedStore<Playhead>;

export function createAnimatedStore<State>(initial: State): AnimatedStore<State> {
  let [now, settled] = [initial, initial];
  const listeners = new Set<() => void>();
  const notify = () => listeners.forEach((listener) => listener());
  return {
    now: () => now,
    settled: () => settled,
    animateTo(to) {
      now = to;
      notify();
    },
    settle(to = now) {
      now = settled = to;
      notify();
    },
    subscribe(listener) {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
  };
}

export const useSettledState = <State>({ settled, subscribe }: AnimatedStore<State>): State =>
  useSyncExternalStore(subscribe, settled, settled);
