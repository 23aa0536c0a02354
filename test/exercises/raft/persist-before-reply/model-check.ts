import {
  effectsOf,
  entriesInCommon,
  restart,
  type Disk,
  type Effect,
  type Entry,
  type Envelope,
  type Server as Own,
} from '#solution/raft/persist-before-reply';
import { append, apply, persist, send } from '#course/sim';
import { withReferenceFallback } from '#systems/harness/reference-fallback';
import type { ExerciseModelCheck, ModelInstance, GlobalState } from '#systems/harness/model-spec';
import {
  withInitialState,
  logOf,
  raftServerWithRules,
  type KeyValueEntries,
  type KeyValueRaftMessage,
  type KeyValueRaftProgram,
  type ExerciseRaftServer,
} from '#systems/harness/raft/cluster';
import { findLostAcknowledgedEntry } from '#systems/harness/raft/commit-invariants';
import {
  electionHistory,
  electionSafetyViolation,
  electionRuleViolation,
} from '#systems/harness/raft/election-invariants';
import {
  requestSenderProgram,
  withMessageFilter,
  withRequestMessages,
  withInitialDisk,
} from '#systems/harness/model-adapters';

const reference = { effectsOf, entriesInCommon, restart };

const servers = ['n1', 'n2', 'n3'];

export const modelCheckSpec: ExerciseModelCheck = {
  of: 'two elections',
  within: 'three servers, one crash of the voter, also in the middle of a step',
  worlds(own, onFallback) {
    const program = persisting(withReferenceFallback(own, reference, onFallback));
    const voting = withMessageFilter(program, ({ kind }) => kind.startsWith('RequestVote'));
    const elections = (crashes: Readonly<Record<string, number>>): ModelInstance => ({
      nodes: { n1: voting, n2: voting, n3: voting },
      canCrashMidStep: true,
      faults: { timeouts: { 'n1 election': 1, 'n3 election': 1 }, crashes },
      past: electionHistory,
      broken: (at) => electionRuleViolation(at) ?? wrongStep(at),
      damage: electionSafetyViolation,
    });
    const only = (to: string, each: KeyValueRaftProgram) =>
      withMessageFilter(withRequestMessages(each, servers), (_, other) => other === to);
    const entries = [1, 2, 2].map((term) => ({ term, kind: 'command', command: `set x ${term}` }));
    return [
      elections({ n2: 1 }),
      {
        nodes: {
          n2: only(
            'n3',
            withInitialDisk(
              { vote: { currentTerm: 2, votedFor: null }, log: [{ kind: 'append', entries }] },
              program,
            ),
          ),
          n3: only('n2', withInitialState(raftServerWithRules({}, 1), { terms: [1, 3, 3], leads: {} })),
          Ana: requestSenderProgram('n3', 'set y 5'),
        },
        canCrashMidStep: true,
        faults: { timeouts: { 'n3 heartbeat': 1 }, crashes: { n2: 1 } },
        broken: (at) => findLostAcknowledgedEntry(at, 'n3', 'n2') ?? wrongStep(at),
        damage: (at) => findLostAcknowledgedEntry(at, 'n3', 'n2'),
      },
      {
        nodes: {
          n1: only('n2', program),
          n2: only('n1', program),
          n3: withMessageFilter(program, () => false),
          Ana: requestSenderProgram('n1', 'set y 5'),
        },
        canCrashMidStep: true,
        faults: { timeouts: { 'n1 election': 1, 'n1 heartbeat': 1 }, crashes: { n1: 1 } },
        broken: wrongStep,
        damage: unknownEntry,
      },
    ];
  },
};

interface Persisting extends ExerciseRaftServer {
  /** What the disk holds after the last step. */
  readonly written?: Disk;
  /** A violation in the last step, even if no crash has exposed it yet. */
  readonly flaw?: string;
}

type Written = Exclude<Effect, { readonly kind: 'send' | 'apply' | 'persist' }>;

/** The reference server, with its effects ordered by the learner's code. */
function persisting(solution: typeof reference): KeyValueRaftProgram {
  const server = raftServerWithRules({ persistFirst: (_before, _after, effects) => effects });
  return {
    init: server.init,
    step(before: Persisting, input) {
      if (input.kind === 'start') {
        const { vote, log = [] } = input.disk as {
          readonly vote?: Pick<Disk, 'currentTerm' | 'votedFor'>;
          readonly log?: readonly Written[];
        };
        const written = { currentTerm: 0, votedFor: null, ...vote, log: log.reduce(write, []) };
        const { log: entries, ...rest } = solution.restart(before.self, written);
        const assumesCommit = rest.commitIndex > 0 || rest.lastApplied > 0;
        const flaw = `${before.self} restarted with a commitIndex that it can’t know yet.`;
        const state = {
          ...before,
          ...rest,
          log: logOf(entries as unknown as KeyValueEntries),
          written,
          ...(assumesCommit && { flaw }),
        };
        return { state: state as ExerciseRaftServer, effects: server.step(before, input).effects };
      }
      const { state, effects } = server.step(before, input);
      const messages = effects.flatMap((effect) =>
        effect.kind === 'send' ? [effect as unknown as Envelope] : [],
      );
      const envelopes = messages.map(({ to, message }) => ({ to, message }));
      const ordered = solution.effectsOf(asExerciseServer(before), asExerciseServer(state), envelopes);
      const written = ordered.reduce(applyToDisk, before.written!);
      const flaw = checkEffects(
        asExerciseServer(before),
        asExerciseServer(state),
        before.written!,
        ordered,
        envelopes.length,
      );
      return {
        state: { ...state, written, ...(flaw !== undefined && { flaw }) } as ExerciseRaftServer,
        effects: [
          ...effects.filter(({ kind }) => kind === 'setTimer' || kind === 'cancelTimer'),
          ...ordered.map(asWorldEffect),
        ],
      };
    },
  };
}

const asExerciseServer = (server: ExerciseRaftServer): Own =>
  ({ ...server, log: server.log.entries }) as unknown as Own;

function asWorldEffect(effect: Effect) {
  switch (effect.kind) {
    case 'persist':
      return persist('vote', { currentTerm: effect.currentTerm, votedFor: effect.votedFor });
    case 'truncate':
    case 'append':
      return append('log', effect);
    case 'send':
      return send(effect.to, effect.message as unknown as KeyValueRaftMessage);
    case 'apply':
      return apply(effect.index, effect.command ?? 'no-op');
  }
}

const write = (log: readonly Entry[], record: Written): readonly Entry[] =>
  record.kind === 'truncate' ? log.slice(0, record.from - 1) : [...log, ...record.entries];

function applyToDisk(disk: Disk, effect: Effect): Disk {
  if (effect.kind === 'persist')
    return { ...disk, currentTerm: effect.currentTerm, votedFor: effect.votedFor };
  return effect.kind === 'truncate' || effect.kind === 'append'
    ? { ...disk, log: write(disk.log, effect) }
    : disk;
}

function checkEffects(
  { lastApplied }: Own,
  after: Own,
  disk: Disk,
  effects: readonly Effect[],
  messages: number,
): string | undefined {
  const { self, currentTerm, votedFor, log } = after;
  const written = effects.reduce(applyToDisk, disk);
  const isWritten =
    written.currentTerm === currentTerm &&
    written.votedFor === votedFor &&
    JSON.stringify(written.log) === JSON.stringify(log);
  if (!isWritten) return `${self} has persistent state that isn’t on its disk.`;
  const first = effects.findIndex(({ kind }) => kind === 'apply');
  if (
    first >= 0 &&
    JSON.stringify(effects.slice(0, first).reduce(applyToDisk, disk)) !== JSON.stringify(written)
  )
    return `${self} applies an entry before everything is on its disk.`;
  const sent = effects.filter(({ kind }) => kind === 'send').length;
  if (sent !== messages) return `${self} sends ${sent} of its ${messages} messages.`;
  const applied = effects.flatMap((effect) => (effect.kind === 'apply' ? [effect.index] : []));
  const expected = Array.from({ length: after.lastApplied - lastApplied }, (_, at) => lastApplied + at + 1);
  return `${applied}` === `${expected}`
    ? undefined
    : `Expected ${self} to apply entries ${expected.join(', ') || 'none'}, but it applied ${applied.join(', ') || 'none'}.`;
}

/**
 * Reports a server that sent a message based on state that it has since lost, or whose last step was invalid.
 */
function wrongStep({ nodes, packets }: GlobalState): string | null {
  for (const { from, message } of packets) {
    const { term } = message as KeyValueRaftMessage;
    const server = nodes[from]!.state as ExerciseRaftServer | null;
    if (server !== null && server.currentTerm < term)
      return `${from} has sent a message in term ${term}, but has lost that term.`;
  }
  const lost = unknownEntry({ nodes, packets });
  if (lost !== null) return lost;
  const violating = Object.values(nodes).find(
    ({ state }) => (state as Persisting | null)?.flaw !== undefined,
  );
  return (violating?.state as Persisting | undefined)?.flaw ?? null;
}

/** Reports a leader that sent an entry in its term, but no longer has it. */
function unknownEntry({ nodes, packets }: Pick<GlobalState, 'nodes' | 'packets'>): string | null {
  for (const { from, message } of packets) {
    const { kind, term, ...sent } = message as KeyValueRaftMessage;
    if (kind !== 'AppendEntries') continue;
    const { prevLogIndex, entries } = sent as KeyValueRaftMessage & { readonly kind: 'AppendEntries' };
    const { currentTerm, log } = nodes[from]!.state as ExerciseRaftServer;
    if (currentTerm === term && log.entries.length < prevLogIndex + entries.length)
      return `${from} has sent entry ${prevLogIndex + entries.length}, but no longer has it.`;
  }
  return null;
}
