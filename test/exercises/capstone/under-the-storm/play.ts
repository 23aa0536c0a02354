import type { StatefulTest } from '#suite';
import type * as Answer from './solution.ts';

/** The storms are the game. */
export const play: StatefulTest<typeof Answer> = { hasPureCallbacks: true };
