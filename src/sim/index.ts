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
export type { ClockFaults, DiskFaults, Faults, LinkFaults, SomeFaults } from './faults.ts';
export type {
  CrashPoint,
  EffectKind,
  Intervention,
  Link,
  OneMessage,
  Script,
  ScriptLine,
  Storm,
} from './intervention.ts';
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
  /** @deprecated Use `StepResult`. */
  StepResult as Step,
} from './program.ts';
export { seededRandom } from './random.ts';
export type { Random } from './random.ts';
export {
  parseScenario,
  type ScenarioContext,
  /** @deprecated Use `ScenarioContext`. */
  type ScenarioContext as Known,
} from './scenario/parse.ts';
export { printIntervention, printScenario, printScript } from './scenario/print.ts';
export {
  runScenario,
  startScenario,
  type RunViolation,
  /** @deprecated Use `RunViolation`. */
  type RunViolation as Failure,
  type RunScenarioOptions,
  type ScenarioRun,
  type System,
} from './scenario/run.ts';
export {
  watchScenario,
  type StepMark,
  /** @deprecated Use `StepMark`. */
  type StepMark as Mark,
  type Recording,
  type IncrementalRun,
  /** @deprecated Use `IncrementalRun`. */
  type IncrementalRun as Watched,
} from './scenario/incremental-run.ts';
export {
  describeIntervention,
  /** @deprecated Use `describeIntervention`. */
  describeIntervention as tellIntervention,
} from './scenario/describe-intervention.ts';
export {
  formatRun,
  /** @deprecated Use `formatRun`. */
  formatRun as tellRun,
} from './scenario/format-run.ts';
export {
  ScenarioError,
  type ScenarioProblem,
  /** @deprecated Use `ScenarioProblem`. */
  type ScenarioProblem as Problem,
  type Scenario,
} from './scenario/scenario.ts';
export { withFakeGlobals, withReplaced } from './fake-globals.ts';
export type {
  Duration,
  /** @deprecated Use `Duration`. */
  Duration as Span,
  Time,
} from './time.ts';
export { hashTrace } from './trace/hash.ts';
export { messagesOf, type MessageEnd, type TracedMessage } from './trace/messages.ts';
export { isTrace, readTrace } from './trace/validate-trace.ts';
export { spansOf, type TraceSpan } from './trace/fault-spans.ts';
export { stateOf, statesAround, type StatesAround } from './trace/node-states.ts';
export {
  createEventFormatter,
  /** @deprecated Use `createEventFormatter`. */
  createEventFormatter as teller,
  formatTrace,
  /** @deprecated Use `formatTrace`. */
  formatTrace as tellTrace,
} from './trace/format.ts';
export {
  traceVersion,
  type LossReason,
  /** @deprecated Use `LossReason`. */
  type LossReason as Loss,
  type MessageRole,
  /** @deprecated Use `MessageRole`. */
  type MessageRole as Role,
  type Trace,
  type TraceEvent,
} from './trace/trace.ts';
export type { ClientOptions } from './world/clients.ts';
export { isTorn } from './world/disk.ts';
export { WorldError } from './world/errors.ts';
export type { MessageInTransit, NodeView, RunOptions, World, WorldOptions } from './world/api.ts';
export { createWorld } from './world/world.ts';
export {
  kept,
  keptUnless,
  formatCheckResult,
  /** @deprecated Use `formatCheckResult`. */
  formatCheckResult as tellJudgement,
  together,
  type CheckResult,
  /** @deprecated Use `CheckResult`. */
  type CheckResult as Judgement,
} from './check-result.ts';
export {
  checkLinearizable,
  type LinearizabilityOptions,
  /** @deprecated Use `LinearizabilityOptions`. */
  type LinearizabilityOptions as CheckOptions,
} from './linearizability/check.ts';
export type {
  LinearizabilityViolation,
  /** @deprecated Use `LinearizabilityViolation`. */
  LinearizabilityViolation as WrongAnswer,
} from './linearizability/explain.ts';
export { historyOf, nameOperation, type History, type Operation } from './linearizability/history.ts';
export { linearizable } from './linearizability/property.ts';
export type { SequentialModel } from './linearizability/search.ts';
export {
  checkSeeds,
  /** @deprecated Use `checkSeeds`. */
  checkSeeds as holdOverSeeds,
} from './shrink/check-seeds.ts';
export {
  shrink,
  shrinkInSteps,
  type ShrinkScenarioOptions,
  /** @deprecated Use `ShrinkScenarioOptions`. */
  type ShrinkScenarioOptions as ShrinkOptions,
  type ShrinkResult,
  /** @deprecated Use `ShrinkResult`. */
  type ShrinkResult as Shrunk,
} from './shrink/shrink.ts';
export {
  runToCompletion,
  /** @deprecated Use `runToCompletion`. */
  runToCompletion as atOnce,
  type Steps,
} from '../lib/data/generator-task.ts';
export {
  describeScript,
  /** @deprecated Use `describeScript`. */
  describeScript as tellScript,
  describeShrunk,
  /** @deprecated Use `describeShrunk`. */
  describeShrunk as tellShrunk,
  describeFailure,
  /** @deprecated Use `describeFailure`. */
  describeFailure as tellStory,
} from './shrink/describe-failure.ts';
