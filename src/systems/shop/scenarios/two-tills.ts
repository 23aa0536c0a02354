import { twoWritersSystem } from '../two-writers.ts';

export const system = twoWritersSystem(true);
