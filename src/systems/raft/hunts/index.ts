/**
 * Bug hunts: clusters that each have a hidden bug. The learner writes a scenario in which the cluster
 * violates a guarantee, and a correct cluster doesn't. The fuzzer must find the same bugs
 * (`test/course/raft/planted-bugs`).
 */
export {
  isSolved,
  runHunt,
  /** @deprecated Use `runHunt`. */
  runHunt as judge,
  createHuntTests,
  /** @deprecated Use `createHuntTests`. */
  createHuntTests as questionsAbout,
  type HuntRuns,
  /** @deprecated Use `HuntRuns`. */
  type HuntRuns as Judged,
  type HuntTests,
  /** @deprecated Use `HuntTests`. */
  type HuntTests as Questions,
} from './judge.ts';
export type {
  HuntProblem,
  /** @deprecated Use `HuntProblem`. */
  HuntProblem as Flaw,
} from './parse-scenario.ts';
export type { Hunt } from './hunt.ts';
export {
  huntNamed,
  hunts,
  huntSystem,
  huntSystemName,
  maxHuntClients,
  /** @deprecated Use `maxHuntClients`. */
  maxHuntClients as mostClients,
} from './hunts.ts';
