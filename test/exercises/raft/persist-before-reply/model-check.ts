import { finishStep, type Entry, type PersistentState } from '#solution/raft/persist-before-reply';
import { append, persist, type Effect } from '#course/sim';
import { withReferenceFallback } from '#systems/harness/reference-fallback';
import type { ExerciseModelCheck, ModelInstance, GlobalState } from '#systems/harness/model-spec';
import {
  withInitialState,
  fromExerciseEntry,
  logOf,
  toExerciseEntries,
  raftServerWithRules,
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
import { raftDescription } from '#systems/raft/description/index';
import { entryLabel } from '#systems/raft/description/server-state';
import { effectsOf, wrong } from '../../../../src/sim/trace/description.ts';

const reference = { finishStep };

const servers = ['n1', 'n2', 'n3'];

/** Adds what a server writes, because its disk is otherwise seen only after a crash. */
const description: typeof raftDescription = {
  ...raftDescription,
  caption(step, who) {
    // One model's leader is the course's server, which has other keys and records.
    const writes = effectsOf(step, 'write').flatMap(({ key, value }) => {
      const [vote, record] = [value as PersistentState, value as LogWrite];
      if (key === 'vote') return `writeTermAndVote(${vote.currentTerm}, ${vote.votedFor})`;
      if (record?.kind === 'truncate') return `truncateFrom(${record.from})`;
      if (record?.kind !== 'append') return [];
      return `append(${record.entries.map((entry) => entryLabel(fromExerciseEntry(entry))).join(', ')})`;
    });
    const [before, after] = [step.before as Persisting, step.after as Persisting];
    return [
      raftDescription.caption(step, who),
      writes.length > 0 && `${who.name} ${who.verb('writes')} to disk: ${writes.join(', then ')}.`,
      after.flaw === diskDiffers(step.node) &&
        before.flaw === undefined &&
        wrong(
          'disk differs',
          `${writes.length > 0 ? 'Its' : 'It writes nothing, so its'} disk now differs from its state in memory.`,
        ),
    ];
  },
};

const diskDiffers = (server: string) => `${server} has persistent state that isn’t on its disk.`;

export const modelCheckSpec: ExerciseModelCheck = {
  subject: 'two elections',
  description,
  bounds: 'three servers, one crash of the voter, also in the middle of a step',
  models(own, onFallback) {
    const program = persisting(withReferenceFallback(own, reference, onFallback, { canMutate: true }));
    const voting = withMessageFilter(program, ({ kind }) => kind.startsWith('RequestVote'));
    const elections = (crashes: Readonly<Record<string, number>>): ModelInstance => ({
      nodes: { n1: voting, n2: voting, n3: voting },
      canCrashMidStep: true,
      faults: { timeouts: { 'n1 election': 1, 'n3 election': 1 }, crashes },
      history: electionHistory,
      violation: (at) => electionRuleViolation(at) ?? wrongStep(at),
      consequence: electionSafetyViolation,
    });
    const only = (to: string, each: KeyValueRaftProgram) =>
      withMessageFilter(withRequestMessages(each, servers), (_, other) => other === to);
    const entries = toExerciseEntries(
      [1, 2, 2].map((term, at) => ({
        term,
        kind: 'command',
        client: 'Ana',
        request: at + 1,
        command: `set x ${term}`,
      })),
    );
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
          n3: only(
            'n2',
            withInitialState(raftServerWithRules({}, 1), { terms: [1, 3, 3], leaderMatchIndex: {} }),
          ),
          Ana: requestSenderProgram('n3', 'set y 5'),
        },
        canCrashMidStep: true,
        faults: { timeouts: { 'n3 heartbeat': 1 }, crashes: { n2: 1 } },
        violation: (at) => findLostAcknowledgedEntry(at, 'n3', 'n2') ?? wrongStep(at),
        consequence: (at) => findLostAcknowledgedEntry(at, 'n3', 'n2'),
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
        violation: wrongStep,
        consequence: unknownEntry,
      },
    ];
  },
};

interface Persisting extends ExerciseRaftServer {
  /** A violation in the last step, even if no crash has exposed it yet. */
  readonly flaw?: string;
}

type LogWrite =
  | { readonly kind: 'truncate'; readonly from: number }
  | { readonly kind: 'append'; readonly entries: readonly Entry[] };

const write = (log: Entry[], record: LogWrite): Entry[] =>
  record.kind === 'truncate' ? log.slice(0, record.from - 1) : [...log, ...record.entries];

const persistentStateOf = ({ currentTerm, votedFor, log }: ExerciseRaftServer): PersistentState => ({
  currentTerm,
  votedFor,
  log: toExerciseEntries(log.entries),
});

/** The reference server, whose disk is written by the learner's code. */
function persisting(solution: typeof reference): KeyValueRaftProgram {
  const server = raftServerWithRules({ persistFirst: (_before, _after, effects) => effects });
  return {
    init: server.init,
    step(before, input) {
      if (input.kind === 'start') {
        const { vote, log = [] } = input.disk as {
          readonly vote?: Omit<PersistentState, 'log'>;
          readonly log?: readonly LogWrite[];
        };
        const state = { ...before, ...vote, log: logOf(log.reduce(write, []).map(fromExerciseEntry)) };
        return { state, effects: server.step(before, { ...input, disk: {} }).effects };
      }
      const { state, effects } = server.step(before, input);
      const ordered: (typeof effects)[number][] = [];
      // A write takes effect as late as it can: at the next sync, or else after the step.
      const unsynced: Effect<never, never>[] = [];
      const fsync = () => void ordered.push(...unsynced.splice(0));
      const written = persistentStateOf(before);
      const writeLog = (record: LogWrite) => {
        written.log = write(written.log, record);
        unsynced.push(append('log', record));
      };
      let replies = 0;
      solution.finishStep(
        persistentStateOf(before),
        persistentStateOf(state),
        {
          writeTermAndVote(currentTerm, votedFor) {
            Object.assign(written, { currentTerm, votedFor });
            unsynced.push(persist('vote', { currentTerm, votedFor }));
          },
          truncateFrom: (from) => writeLog({ kind: 'truncate', from }),
          append: (entries) =>
            writeLog({ kind: 'append', entries: entries.map(({ term, command }) => ({ term, command })) }),
          fsync,
        },
        () => {
          ordered.push(...effects);
          replies++;
        },
      );
      fsync();
      const flaw =
        JSON.stringify(written) !== JSON.stringify(persistentStateOf(state))
          ? diskDiffers(state.self)
          : replies !== 1 && `${state.self} sends its replies ${replies} times.`;
      return { state: { ...state, ...(flaw && { flaw }) }, effects: ordered };
    },
  };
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
