/**
 * Bug hunts: clusters that each have a hidden bug. The learner writes a scenario in which the cluster
 * violates a guarantee, and a correct cluster doesn't. The fuzzer must find the same bugs
 * (`test/course/raft/planted-bugs`).
 */
export { isSolved, runHunt, createHuntTests } from './run-hunt.ts';
export type { Hunt } from './hunt.ts';
export { huntNamed, hunts, huntSystemName } from './hunts.ts';
