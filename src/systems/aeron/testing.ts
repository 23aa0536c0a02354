import { parseScenario, runScenario, type Effect, type Input, type NodeId } from '../../sim/index.ts';
import { clusterSystem, isMember, membersOf, type Application, type ClusterOptions } from './cluster.ts';
import type { AeronMemberState } from './consensus/state.ts';
import { initialState } from './consensus/starting.ts';
import { member } from './member.ts';
import type { ClusterMessage, ClusterMessageOf } from './messages.ts';
import { clusterInvariants } from './invariants.ts';
import { echo } from './services/echo.ts';
import { frameLength, type AeronLog, type AeronLogEntry, type LogEvent } from './log.ts';
import type { RecordingLogEntry, TermEntry } from './recording-log.ts';
import { defaultTimings } from './timings.ts';

/** Member 0 without a simulated world. A test drives it one step at a time. */
export interface TestMember {
  readonly state: AeronMemberState;
  /** The effects of the last step. */
  readonly effects: readonly Effect<ClusterMessage>[];
  /** The messages of the last step, each with its receiver. */
  readonly sent: readonly (readonly [NodeId, ClusterMessage])[];
  readonly notes: readonly string[];
  start(disk?: Readonly<Record<string, unknown>>, clock?: number): void;
  receive(from: NodeId, message: ClusterMessage, clock?: number): void;
  fire(timer: string, clock?: number): void;
}

export function createTestMember({ service }: Application = echo, options: ClusterOptions = {}): TestMember {
  const names = membersOf(options.members ?? 3);
  const program = member({
    members: names,
    memberId: 0,
    service,
    timings: defaultTimings,
    rejections: options.rejections,
  });
  let state = initialState('m0', names);
  let effects: readonly Effect<ClusterMessage>[] = [];
  let now = 0;
  const step = (input: Input<ClusterMessage, never>) => {
    now = input.clock;
    ({ state, effects } = program.step(state, input));
  };
  return {
    get state() {
      return state;
    },
    get effects() {
      return effects;
    },
    get sent() {
      return effects.flatMap((effect) =>
        effect.kind === 'send' ? [[effect.to, effect.message] as const] : [],
      );
    },
    get notes() {
      return effects.flatMap((effect) => (effect.kind === 'note' ? [effect.text] : []));
    },
    start: (disk = {}, clock = now) => step({ kind: 'start', disk, clock }),
    receive: (from, message, clock = now) => step({ kind: 'message', from, message, clock }),
    fire: (timer, clock = now) => step({ kind: 'timer', timer, clock }),
  };
}

/** A log of these events. Each event is in term 0 unless it names another. */
export function logOf(...events: readonly (LogEvent & { readonly term?: number })[]): AeronLog {
  let position = 0;
  return events.map(({ term = 0, ...event }, index): AeronLogEntry => {
    position += frameLength(event as LogEvent);
    return { position, leadershipTermId: term, timestamp: index, ...(event as LogEvent) };
  });
}

/** An event whose entry is 64 bytes long. */
export const timerEvent = (term = 0) => ({ kind: 'TimerEvent', correlationId: 0, term }) as const;

export const term = (leadershipTermId: number, termBaseLogPosition: number): TermEntry => ({
  type: 'TERM',
  leadershipTermId,
  termBaseLogPosition,
  timestamp: 0,
  isValid: true,
});

/** The contents of a member's disk. */
export const memberDiskWith = (
  log: AeronLog,
  recordingLog: readonly RecordingLogEntry[],
  candidateTermId = recordingLog.at(-1)?.leadershipTermId ?? -1,
) => ({ log, 'recording-log': recordingLog, 'node-state': { candidateTermId } });

/** Runs the lines of a scenario, by default with three members and a client. */
export function runCluster(application: Application, lines: readonly string[], options: ClusterOptions = {}) {
  const system = { ...clusterSystem(application, options), invariant: clusterInvariants() };
  const { world, trace, failure } = runScenario(
    system,
    parseScenario(['seed 15', 'latency 10ms', ...lines].join('\n'), system),
  );
  if (failure) throw new Error(failure.message);
  return {
    trace,
    members: world.nodes.map((node) => world.state(node)).filter(isMember),
    responses: trace.events.flatMap((event) => (event.kind === 'return' ? [String(event.reply)] : [])),
    notes: trace.events.flatMap((event) => (event.kind === 'note' ? [`${event.node}: ${event.text}`] : [])),
    sent: <Kind extends ClusterMessage['kind']>(kind: Kind) =>
      trace.events.flatMap((event) => {
        const message = event.kind === 'send' ? (event.message as ClusterMessage) : undefined;
        if (event.kind !== 'send' || message?.kind !== kind) return [];
        return [
          {
            at: event.at,
            from: event.node,
            to: event.to,
            message: message as ClusterMessageOf<Kind>,
          },
        ];
      }),
  };
}
