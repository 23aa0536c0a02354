import { reading } from './read-progress.ts';

/** Calls the listener when this page or another tab has stored anything. @returns a function that unsubscribes */
export const onStored = (listener: () => void): (() => void) => reading().subscribe(listener);
