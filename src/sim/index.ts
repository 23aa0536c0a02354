/**
 * `#course/sim`: a deterministic discrete-event simulator with fault injection, a scenario language, a
 * linearizability checker and a shrinker.
 */

export {
  append,
  apply,
  cancelTimer,
  note,
  persist,
  reply,
  send,
  sendAll,
  setTimer,
  sync,
} from './effects.ts';
export type { Faults, LinkFaults, PartialFaults } from './faults.ts';
export type { Intervention, Link, MessageRef, Script, ScriptLine, RandomFaults } from './intervention.ts';
export type { Latency } from './latency.ts';
export type {
  Append,
  Disk,
  Effect,
  Input,
  NodeId,
  Persist,
  Program,
  Request,
  SetTimer,
  StepResult,
} from './program.ts';
export { seededRandom } from './random.ts';
export type { Random } from './random.ts';
export { parseScenario, type ScenarioContext } from './scenario/parse.ts';
export { printIntervention, printScenario, printScript } from './scenario/print.ts';
export {
  runScenario,
  startScenario,
  type RunViolation,
  type ScenarioRun,
  type System,
} from './scenario/run.ts';
export {
  watchScenario,
  type StepMark,
  type Recording,
  type IncrementalRun,
} from './scenario/incremental-run.ts';
export { describeIntervention } from './scenario/describe-intervention.ts';
export { formatRun } from './scenario/format-run.ts';
export { ScenarioError, type ScenarioProblem, type Scenario } from './scenario/scenario.ts';
export { withFakeGlobals, withReplaced } from './fake-globals.ts';
export type { Duration, Time } from './time.ts';
export { formatTrace } from './trace/format.ts';
export { hashTrace } from './trace/hash.ts';
export { messagesOf, type TracedMessage } from './trace/messages.ts';
export { readTrace } from './trace/validate-trace.ts';
export { spansOf } from './trace/fault-spans.ts';
export { stateOf, statesAround } from './trace/node-states.ts';
export { type LossReason, type MessageRole, type Trace, type TraceEvent } from './trace/trace.ts';
export type { ClientOptions } from './world/clients.ts';
export { isTorn } from './world/disk.ts';
export { NotPlainDataError, stepThrewError, WorldError } from './world/errors.ts';
export type { RunOptions, World, WorldOptions } from './world/api.ts';
export { createWorld } from './world/world.ts';
export { ok, toCheckResult, formatCheckResult, combineResults, type CheckResult } from './check-result.ts';
export { checkLinearizable } from './linearizability/check.ts';
export type { LinearizabilityViolation } from './linearizability/explain.ts';
export { historyOf, type History, type Operation } from './linearizability/history.ts';
export { linearizable } from './linearizability/property.ts';
export type { SequentialModel } from './linearizability/search.ts';
export { shrink, shrinkInSteps, type ShrinkResult } from './shrink/shrink.ts';
export { runToCompletion, type Steps } from '../lib/data/generator-task.ts';
export { describeScript, describeShrunk, describeFailure } from './shrink/describe-failure.ts';
