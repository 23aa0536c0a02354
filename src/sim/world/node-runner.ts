import type { CrashPoint } from '../intervention.ts';
import type { Input, NodeId, StepResult } from '../program.ts';
import type { Time } from '../time.ts';
import type { EffectsDoneBeforeCrash, TraceEvent } from '../trace/trace.ts';
import type { SharedWorldState, ScheduledSyncCompletion } from './internal-types.ts';
import type { AnyEffect, createEffectExecutor } from './execute-effects.ts';
import {
  describeInput,
  invalidStepResultError,
  notPlainDataError,
  stepThrewError,
  initThrewError,
} from './errors.ts';
import type { Host } from './internal-types.ts';
import type { Network } from './network.ts';
import { freezeAndValidatePlainData } from '../../lib/data/validate-data.ts';

/** Feeds inputs to nodes, and starts, stops and crashes them. */
export function createNodeRunner(
  world: SharedWorldState,
  network: Network,
  perform: ReturnType<typeof createEffectExecutor>,
  nodes: readonly NodeId[],
  checks: boolean,
) {
  const { recorder } = world;

  /**
   * Runs a step of the node and executes its effects. `message` is the ID of the message or request, if the
   * input is one.
   */
  function handleInput(host: Host, input: Input<unknown>, message = 0): void {
    let step: StepResult<unknown, unknown> | undefined;
    let { state } = host;
    try {
      step = takeStep(host, input, checks);
      if (!waitsForDisk(host, step)) state = step.state;
    } finally {
      recorder?.push(inputEvent(world.now, host, input, message, state));
    }
    host.state = state;
    if (waitsForDisk(host, step)) holdUntilSynced(host, step);
    else executeEffects(host, step.effects);
  }

  function executeEffects(
    host: Host,
    effects: readonly AnyEffect[],
    isDone?: (effect: AnyEffect) => boolean,
  ): void {
    for (let done = 0; done < effects.length; done++) {
      if (crashesHere(host, effects, done)) return crash(host, { done, total: effects.length });
      if (!isDone?.(effects[done]!)) perform(host, effects[done]!);
    }
    if (crashesHere(host, effects, effects.length)) {
      crash(host, { done: effects.length, total: effects.length });
    }
  }

  /**
   * Executes a step's writes and timer effects. The other effects and the new state wait for the sync,
   * because a crash would undo them. All steps of the same instant share one sync.
   */
  function holdUntilSynced(host: Host, step: StepResult<unknown, unknown>): void {
    for (const effect of step.effects)
      if (isWrite(effect)) perform(host, { ...effect, sync: false });
      else if (isTimerEffect(effect)) perform(host, effect);
    if (host.syncing) return void host.syncing.steps.push(step);
    const until = world.now + host.diskFaults.syncLatency;
    recorder?.push({ at: world.now, kind: 'syncing', node: host.id, until });
    host.syncing = { at: 0, sequence: 0, kind: 'sync', host, since: world.now, steps: [step] };
    world.queue.push(host.syncing, until);
  }

  /** Completes the steps that waited for the sync, and then requeues the deferred events. */
  function endSync({ host, steps }: ScheduledSyncCompletion): void {
    host.disk.sync();
    host.syncing = null;
    const { state } = steps.at(-1)!;
    const { id: node, state: before } = host;
    recorder?.push({ at: world.now, kind: 'synced', node, ...(state !== before && { state }) });
    host.state = state;
    for (const { effects } of steps) if (host.status === 'up') executeEffects(host, effects, isDoneBefore);
    world.queue.pushFirst(host.waiting.splice(0), world.now);
  }

  function crash(host: Host, effects: EffectsDoneBeforeCrash | null): void {
    const lost = host.disk.crash(host.diskFaults);
    recorder?.push({ at: world.now, kind: 'crash', node: host.id, effects, lost });
    markDown(host);
  }

  function stop(host: Host): void {
    host.disk.sync();
    recorder?.push({ at: world.now, kind: 'stop', node: host.id });
    markDown(host);
  }

  /** Deletes the node's timers, and the messages that waited for it. Its last state remains visible until the node starts again. */
  function markDown(host: Host): void {
    host.status = 'down';
    host.crashPoint = null;
    host.syncing = null;
    for (const timer of host.timers.values()) timer.isActive = false;
    host.timers.clear();
    for (const entry of host.waiting.splice(0)) {
      if (entry.kind === 'message') network.lost(entry.link, entry.id, 'down');
    }
  }

  /** Sets the node's state to what it is before the first input. */
  function init(host: Host): void {
    try {
      host.state = host.program.init(host.id, nodes);
    } catch (error) {
      throw initThrewError(host.id, error);
    }
    const problem = checks ? freezeAndValidatePlainData(host.state, 'state') : undefined;
    if (problem !== undefined) throw notPlainDataError(host.id, 'in init', problem);
  }

  function start(host: Host): void {
    host.status = 'up';
    host.starts += 1;
    init(host);
    const disk = host.disk.read();
    if (checks) freezeAndValidatePlainData(disk, 'disk');
    handleInput(host, { kind: 'start', clock: host.clock.read(world.now), disk });
  }

  return { init, feed: handleInput, endSync, crash, stop, start };
}

function takeStep(
  { id, program, state: visibleState, syncing }: Host,
  input: Input<unknown>,
  checks: boolean,
): StepResult<unknown, unknown> {
  const state = syncing ? syncing.steps.at(-1)!.state : visibleState;
  let step: StepResult<unknown, unknown>;
  try {
    step = program.step(state, input);
  } catch (error) {
    throw stepThrewError(id, input, error);
  }
  if (typeof step !== 'object' || step === null || step.state === undefined || !Array.isArray(step.effects))
    throw invalidStepResultError(id, input, step);
  if (checks) {
    const problem =
      freezeAndValidatePlainData(step.state, 'state') ?? freezeAndValidatePlainData(step.effects, 'effects');
    if (problem !== undefined) throw notPlainDataError(id, `while handling ${describeInput(input)}`, problem);
  }
  return step;
}

/** Whether this step must stay invisible, because it or an earlier one is waiting for a slow sync. */
const waitsForDisk = ({ diskFaults, syncing }: Host, { effects }: StepResult<unknown, unknown>): boolean =>
  syncing !== null || (diskFaults.syncLatency > 0 && effects.some(isSynced));

const isWrite = (effect: AnyEffect) => effect?.kind === 'persist' || effect?.kind === 'append';
const isTimerEffect = (effect: AnyEffect) => effect?.kind === 'setTimer' || effect?.kind === 'cancelTimer';
const isSynced = (effect: AnyEffect) => effect?.kind === 'sync' || (isWrite(effect) && effect.sync !== false);
/** Whether the effect was already executed before or by the sync. */
const isDoneBefore = (effect: AnyEffect) =>
  isWrite(effect) || isTimerEffect(effect) || effect.kind === 'sync';

/** Whether the node crashes now, after `done` effects of this step. */
const crashesHere = ({ crashPoint }: Host, effects: readonly AnyEffect[], done: number): boolean =>
  crashPoint !== null && isReached(crashPoint, effects, done);

function isReached(point: CrashPoint, effects: readonly AnyEffect[], done: number): boolean {
  if ('before' in point)
    return (
      effects[done]?.kind === point.before &&
      effects.slice(0, done + 1).filter(({ kind }) => kind === point.before).length >= (point.nth ?? 1)
    );
  return typeof point.after === 'number' ? done === point.after : effects[done - 1]?.kind === point.after;
}

/** @param state the node's externally visible state from now on */
function inputEvent(
  at: Time,
  { id: node, state: before }: Host,
  input: Input<unknown>,
  id: number,
  state: unknown,
): TraceEvent {
  const unchanged = state === before;
  switch (input.kind) {
    case 'start':
      return { at, kind: 'start', node, disk: input.disk, state };
    case 'timer': {
      const { timer } = input;
      return unchanged ? { at, kind: 'timer', node, timer } : { at, kind: 'timer', node, timer, state };
    }
    case 'message':
    case 'request': {
      const from = input.kind === 'message' ? input.from : input.client;
      return unchanged
        ? { at, kind: 'deliver', node, from, id }
        : { at, kind: 'deliver', node, from, id, state };
    }
  }
}
