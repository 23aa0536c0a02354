import type { Faults } from '../faults.ts';
import type { NodeId } from '../program.ts';
import { randomStream } from '../random-streams.ts';
import { createClock } from './clock.ts';
import type { AnyProgram, Host } from './internal-types.ts';
import { createDisk } from './disk.ts';

export const createHost = (id: NodeId, program: AnyProgram, seed: number, faults: Faults): Host => ({
  id,
  program,
  status: 'down',
  starts: 0,
  state: null,
  disk: createDisk(randomStream(seed, `disk ${id}`)),
  diskFaults: faults.disk,
  clock: createClock(),
  timers: new Map(),
  random: randomStream(seed, `timers ${id}`),
  links: new Map(),
  waiting: [],
  syncing: null,
  crashPoint: null,
});
