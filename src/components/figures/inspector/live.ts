import { useSyncExternalStore } from 'react';
import type { Moment } from '../../../figures/playhead.ts';
import type { Time } from '../../../sim/index.ts';

/** Something that changes, and tells its listeners. */
export interface Source<State> {
  now(): State;
  subscribe(listener: () => void): () => void;
}

/**
 * State that changes with every frame while a run plays. Only a few things on the page move that often. The rest
 * renders the settled state, which follows at the speed of a reader.
 */
export interface Live<State> extends Source<State> {
  settled(): State;
  glide(to: State): void;
  /** Lets the whole page show a state or, without one, the current one. */
  settle(to?: State): void;
  /** The same while the page renders, so that nobody has to be told. */
  become(to: State): void;
}

/** The moment of a run that its pictures show. */
export type Clock = Live<Moment>;

export function createLive<State>(opening: State): Live<State> {
  let [now, settled] = [opening, opening];
  const listeners = new Set<() => void>();
  const tell = () => listeners.forEach((listener) => listener());
  return {
    now: () => now,
    settled: () => settled,
    glide(to) {
      now = to;
      tell();
    },
    settle(to = now) {
      now = settled = to;
      tell();
    },
    become(to) {
      now = settled = to;
    },
    subscribe(listener) {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
  };
}

export const useSettled = <State>({ settled, subscribe }: Live<State>): State =>
  useSyncExternalStore(subscribe, settled, settled);

/** The time. In a playing run, it changes with every frame, so the component must be small. */
export const useTime = ({ now, subscribe }: Source<Moment>): Time =>
  useSyncExternalStore(
    subscribe,
    () => now().time,
    () => now().time,
  );
