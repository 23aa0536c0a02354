import * as sim from '../../../sim/effects.ts';
import type { Effect, Input, NodeId, Program } from '../../../sim/index.ts';
import { applyOnce, type ReplicatedState } from '../sessions.ts';
import type { ClientRequest, StateMachine } from '../staged-server/types.ts';
import type { Reply } from '../types.ts';
import type { Host, ServerClass } from './host.ts';

export type HostCall = Effect<unknown, Reply>;

/** A tombstone: the simulated disk can't remove a key, and `null` is a value, as in `votedFor`. */
const tombstone = '(deleted)';

/** What the host has observed of a server. */
export interface HostedState {
  readonly role: { readonly kind: 'leader' | 'follower' };
  readonly currentTerm: number;
  readonly lastApplied: number;
  /** The last index of the latest snapshot that it has restored since it started, or 0. */
  readonly lastRestored: number;
  readonly machine: unknown;
  /** The calls of the last step. The `command` of an `apply` is an `AppliedEntry`. */
  readonly calls: readonly HostCall[];
}

export interface AppliedEntry {
  readonly request: ClientRequest | null;
  readonly result: Reply;
}

/** The mutable part of a server, from one start to the next. */
export interface ServerProcess {
  readonly host: Host;
  readonly disk: Map<string, unknown>;
  server?: InstanceType<ServerClass>;
  /** The calls of the current step, which stay here if it throws. */
  readonly calls: HostCall[];
  lastApplied: number;
  lastRestored: number;
  replicated: ReplicatedState<unknown>;
}

/**
 * Runs a class as a program, which is deterministic but not pure: it keeps each node's current instance in `processes`,
 * so a state can't be stepped twice. Replaying and shrinking work, because they start again from `init`.
 */
export function hostedProgram(
  loadClass: () => ServerClass,
  machine: StateMachine,
  snapshotEvery: number,
  processes = new Map<NodeId, ServerProcess>(),
): Program<HostedState & { readonly id: NodeId }, unknown, string, Reply> {
  function stateOf({ host, server, lastApplied, lastRestored, replicated, calls }: ServerProcess) {
    const status = server ? server.status() : { term: 0, isLeader: false };
    if (!Number.isInteger(status?.term))
      throw new Error(
        `status() must return { term, isLeader } with a whole number, but the term is ${status?.term}.`,
      );
    const role = { kind: status.isLeader ? 'leader' : 'follower' } as const;
    return {
      id: host.id,
      role,
      currentTerm: status.term,
      lastApplied,
      lastRestored,
      machine: replicated.machine,
      calls: calls.splice(0),
    };
  }
  return {
    init: (id, nodes) =>
      stateOf(processes.set(id, createProcess(id, nodes, machine, snapshotEvery)).get(id)!),
    step({ id }, input) {
      const instance = processes.get(id)!;
      if (input.kind === 'start') {
        for (const [key, value] of Object.entries(input.disk))
          if (value !== tombstone) instance.disk.set(key, value);
        instance.server = new (loadClass())(instance.host);
      } else if (handle(instance.server!, input) instanceof Promise)
        throw new Error('A handler can’t be async. Handle the reply to a message in onMessage.');
      const state = stateOf(instance);
      // Crash points count effects, so a note among them would let logging change the run.
      return { state, effects: state.calls.filter(({ kind }) => kind !== 'note') };
    },
  };
}

function handle(
  server: InstanceType<ServerClass>,
  input: Exclude<Input<unknown, string>, { kind: 'start' }>,
): unknown {
  if (input.kind === 'timer') return server.onTimer(input.timer);
  if (input.kind === 'message') return server.onMessage(input.from, copy(input.message) as never);
  return server.onRequest({ clientId: input.client, seq: input.request, command: input.command });
}

/** The host validates each call immediately, so that the error's stack has the learner's line. */
function createProcess(id: NodeId, nodes: readonly NodeId[], machine: StateMachine, snapshotEvery: number) {
  const emit = (call: HostCall) => void instance.calls.push(call);
  const host: Host = {
    id,
    peers: nodes.filter((node) => node !== id),
    snapshotEvery,
    send(to, message) {
      if (!nodes.includes(to))
        throw new Error(`host.send needs one of ${nodes.join(', ')}, but received ${to}.`);
      emit(sim.send(to, copy(message ?? null)));
    },
    setTimer(name, ms, maxMs = ms) {
      if (!(ms >= 0 && maxMs >= ms && maxMs < 2 ** 31))
        throw new Error(`host.setTimer needs 0 ≤ ms ≤ maxMs, but received ${ms} and ${maxMs}.`);
      emit(sim.setTimer(name, maxMs === ms ? Math.ceil(ms) : [Math.ceil(ms), Math.ceil(maxMs)]));
    },
    cancelTimer: (name) => emit(sim.cancelTimer(name)),
    save(key, value) {
      const saved = copy(value);
      if (saved === undefined) instance.disk.delete(key);
      else instance.disk.set(key, saved);
      emit(sim.persist(key, saved === undefined ? tombstone : saved));
    },
    load: (key) => copy(instance.disk.get(key)) as never,
    apply(index, rawRequest) {
      if (index !== instance.lastApplied + 1)
        throw new Error(
          `${id} applied entry ${index}, but its state machine needs entry ${instance.lastApplied + 1}.`,
        );
      const request = rawRequest ? validateRequest('apply', rawRequest) : null;
      let result: Reply = { kind: 'done', output: null };
      if (request) {
        const after = applyOnce(machine, instance.replicated, entryOf(request), Infinity);
        instance.replicated = { machine: after.machine, sessions: after.sessions };
        result = after.reply;
      }
      emit(sim.apply(++instance.lastApplied, { request, result } satisfies AppliedEntry));
      return { ...result };
    },
    read: ({ command }) => ({
      kind: 'done',
      output: machine.apply(instance.replicated.machine, command).output,
    }),
    respond(request, result) {
      const { clientId, seq } = validateRequest('respond', request);
      if (!result?.kind) throw new Error('host.respond needs the result of host.apply or host.read.');
      emit(sim.reply({ client: clientId, request: seq }, copy(result) as Reply));
    },
    redirect: (request, leader) => host.respond(request, { kind: 'not-leader', leader: leader ?? null }),
    snapshot() {
      host.log(`host.snapshot() covers entries up to ${instance.lastApplied}`);
      return JSON.stringify([instance.lastApplied, instance.replicated]);
    },
    restore(snapshot) {
      if (!/^\[\d+,\{.*\}\]$/s.test(snapshot))
        throw new Error('host.restore needs exactly the string that host.snapshot returned.');
      const [index, replicated] = JSON.parse(snapshot) as [number, ReplicatedState<unknown>];
      if (index < instance.lastApplied)
        throw new Error(
          `${id} restored a snapshot up to entry ${index} after applying entry ${instance.lastApplied}.`,
        );
      Object.assign(instance, { lastApplied: index, lastRestored: index, replicated });
      host.log(`host.restore() loads entries up to ${index}`);
    },
    log: (text) => emit(sim.note(String(text))),
  };
  const replicated = { machine: machine.initial, sessions: [] };
  const instance: ServerProcess = {
    host,
    disk: new Map(),
    calls: [],
    lastApplied: 0,
    lastRestored: 0,
    replicated,
  };
  return instance;
}

function validateRequest(method: string, request: ClientRequest): ClientRequest {
  if (typeof request?.command !== 'string' || !request.clientId || request.seq === undefined)
    throw new Error(
      `host.${method} needs a request as onRequest received it, with clientId, seq and command.`,
    );
  return { clientId: request.clientId, seq: request.seq, command: request.command };
}

export const entryOf = ({ clientId: client, seq: request, command }: ClientRequest) =>
  ({ term: 0, kind: 'command', client, request, command }) as const;

/** Copies as JSON would, but several times as fast, and rejects what JSON would silently lose. */
function copy(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) {
    if (
      typeof value === 'number'
        ? Number.isFinite(value)
        : typeof value !== 'function' && typeof value !== 'bigint'
    )
      return value;
    throw new Error(
      `Only JSON data can be sent or saved, not ${typeof value === 'number' ? value : `a ${typeof value}`}.`,
    );
  }
  if (Array.isArray(value)) {
    const items = [];
    for (const item of value) items.push(copy(item ?? null));
    return items;
  }
  if (value instanceof Map || value instanceof Set)
    throw new Error('A Map or Set can’t be sent or saved. Convert it to an array.');
  const fields: Record<string, unknown> = { ...value };
  for (const key in fields) {
    if (fields[key] === undefined) delete fields[key];
    else if (typeof fields[key] !== 'string') fields[key] = copy(fields[key]);
  }
  return fields;
}
