import { useSyncExternalStore } from 'react';
import type { Playhead } from '../../../figures/playhead.ts';

/** An observable value. */
export interface ReadableStore<State> {
  now(): State;
  subscribe(listener: () => void): () => void;
}

/**
 * A store for state that changes on every animation frame during playback. Only a few small components render
 * `now`. The rest render `settled`, which is updated much less often.
 */
export interface AnimatedStore<State> extends ReadableStore<State> {
  settled(): State;
  /** Sets only the current state. */
  animateTo(to: State): void;
  /** Sets both the current and the settled state. Without an argument, it settles the current one. */
  settle(to?: State): void;
  /** Like `settle`, but it doesn't notify listeners, so it can be called during rendering. */
  setSilently(to: State): void;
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
    setSilently(to) {
      now = settled = to;
    },
    subscribe(listener) {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
  };
}

export const useSettledState = <State>({ settled, subscribe }: AnimatedStore<State>): State =>
  useSyncExternalStore(subscribe, settled, settled);
