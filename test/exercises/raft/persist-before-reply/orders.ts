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
import { withReference } from '#systems/harness/reference-fallback';
import type { ExerciseOrders, ModelInstance, GlobalState } from '#systems/harness/model-spec';
import {
  beginningWith,
  logOf,
  serverWith,
  type Entries,
  type Message,
  type Program,
  type Server,
} from '#systems/harness/raft/cluster';
import { lostEntry } from '#systems/harness/raft/commits';
import { elected, twoLeaders, wrongElection } from '#systems/harness/raft/elections';
import { client, muted, served, startingFrom } from '#systems/harness/small-model';

const reference = { effectsOf, entriesInCommon, restart };

const servers = ['n1', 'n2', 'n3'];

export const orders: ExerciseOrders = {
  of: 'two elections',
  within: 'three servers, one crash of the voter, also in the middle of a step',
  worlds(own, lent) {
    const program = persisting(withReference(own, reference, lent));
    const voting = muted(program, ({ kind }) => kind.startsWith('RequestVote'));
    const elections = (crashes: Readonly<Record<string, number>>): ModelInstance => ({
      nodes: { n1: voting, n2: voting, n3: voting },
      isTorn: true,
      faults: { timeouts: { 'n1 election': 1, 'n3 election': 1 }, crashes },
      past: elected,
      broken: (at) => wrongElection(at) ?? wrongStep(at),
      damage: twoLeaders,
    });
    const only = (to: string, each: Program) => muted(served(each, servers), (_, other) => other === to);
    const entries = [1, 2, 2].map((term) => ({ term, kind: 'command', command: `set x ${term}` }));
    return [
      elections({ n2: 1 }),
      {
        nodes: {
          n2: only(
            'n3',
            startingFrom(
              { vote: { currentTerm: 2, votedFor: null }, log: [{ kind: 'append', entries }] },
              program,
            ),
          ),
          n3: only('n2', beginningWith(serverWith({}, 1), { terms: [1, 3, 3], leads: {} })),
          Ana: client('n3', 'set y 5'),
        },
        isTorn: true,
        faults: { timeouts: { 'n3 heartbeat': 1 }, crashes: { n2: 1 } },
        broken: (at) => lostEntry(at, 'n3', 'n2') ?? wrongStep(at),
        damage: (at) => lostEntry(at, 'n3', 'n2'),
      },
      {
        nodes: {
          n1: only('n2', program),
          n2: only('n1', program),
          n3: muted(program, () => false),
          Ana: client('n1', 'set y 5'),
        },
        isTorn: true,
        faults: { timeouts: { 'n1 election': 1, 'n1 heartbeat': 1 }, crashes: { n1: 1 } },
        broken: wrongStep,
        damage: unknownEntry,
      },
    ];
  },
};

interface Persisting extends Server {
  /** What the disk holds after the last step. */
  readonly written?: Disk;
  /** What was wrong in the last step, even if no crash has shown it yet. */
  readonly flaw?: string;
}

type Written = Exclude<Effect, { readonly kind: 'send' | 'apply' | 'persist' }>;

/** A server of the course whose effects the answer puts into their order. */
function persisting(answer: typeof reference): Program {
  const server = serverWith({ persistFirst: (_before, _after, effects) => effects });
  return {
    init: server.init,
    step(before: Persisting, input) {
      if (input.kind === 'start') {
        const { vote, log = [] } = input.disk as {
          readonly vote?: Pick<Disk, 'currentTerm' | 'votedFor'>;
          readonly log?: readonly Written[];
        };
        const written = { currentTerm: 0, votedFor: null, ...vote, log: log.reduce(write, []) };
        const { log: entries, ...rest } = answer.restart(before.self, written);
        const isSure = rest.commitIndex > 0 || rest.lastApplied > 0;
        const flaw = `${before.self} restarted with a commitIndex that it can’t know yet.`;
        const state = {
          ...before,
          ...rest,
          log: logOf(entries as unknown as Entries),
          written,
          ...(isSure && { flaw }),
        };
        return { state: state as Server, effects: server.step(before, input).effects };
      }
      const { state, effects } = server.step(before, input);
      const messages = effects.flatMap((effect) =>
        effect.kind === 'send' ? [effect as unknown as Envelope] : [],
      );
      const envelopes = messages.map(({ to, message }) => ({ to, message }));
      const ordered = answer.effectsOf(asOwn(before), asOwn(state), envelopes);
      const written = ordered.reduce(carryOut, before.written!);
      const flaw = flawOf(asOwn(before), asOwn(state), before.written!, ordered, envelopes.length);
      return {
        state: { ...state, written, ...(flaw !== undefined && { flaw }) } as Server,
        effects: [
          ...effects.filter(({ kind }) => kind === 'setTimer' || kind === 'cancelTimer'),
          ...ordered.map(asWorldEffect),
        ],
      };
    },
  };
}

const asOwn = (server: Server): Own => ({ ...server, log: server.log.entries }) as unknown as Own;

function asWorldEffect(effect: Effect) {
  switch (effect.kind) {
    case 'persist':
      return persist('vote', { currentTerm: effect.currentTerm, votedFor: effect.votedFor });
    case 'truncate':
    case 'append':
      return append('log', effect);
    case 'send':
      return send(effect.to, effect.message as unknown as Message);
    case 'apply':
      return apply(effect.index, effect.command ?? 'no-op');
  }
}

const write = (log: readonly Entry[], record: Written): readonly Entry[] =>
  record.kind === 'truncate' ? log.slice(0, record.from - 1) : [...log, ...record.entries];

function carryOut(disk: Disk, effect: Effect): Disk {
  if (effect.kind === 'persist')
    return { ...disk, currentTerm: effect.currentTerm, votedFor: effect.votedFor };
  return effect.kind === 'truncate' || effect.kind === 'append'
    ? { ...disk, log: write(disk.log, effect) }
    : disk;
}

function flawOf(
  { lastApplied }: Own,
  after: Own,
  disk: Disk,
  effects: readonly Effect[],
  messages: number,
): string | undefined {
  const { self, currentTerm, votedFor, log } = after;
  const written = effects.reduce(carryOut, disk);
  const isWritten =
    written.currentTerm === currentTerm &&
    written.votedFor === votedFor &&
    JSON.stringify(written.log) === JSON.stringify(log);
  if (!isWritten) return `${self} has persistent state that isn’t on its disk.`;
  const first = effects.findIndex(({ kind }) => kind === 'apply');
  if (
    first >= 0 &&
    JSON.stringify(effects.slice(0, first).reduce(carryOut, disk)) !== JSON.stringify(written)
  )
    return `${self} applies an entry before everything is on its disk.`;
  const sent = effects.filter(({ kind }) => kind === 'send').length;
  if (sent !== messages) return `${self} sends ${sent} of its ${messages} messages.`;
  const applied = effects.flatMap((effect) => (effect.kind === 'apply' ? [effect.index] : []));
  const due = Array.from({ length: after.lastApplied - lastApplied }, (_, at) => lastApplied + at + 1);
  return `${applied}` === `${due}`
    ? undefined
    : `Expected ${self} to apply entries ${due.join(', ') || 'none'}, but it applied ${applied.join(', ') || 'none'}.`;
}

/** Whether a server has said something that its disk does not remember, or was wrong in another way. */
function wrongStep({ nodes, packets }: GlobalState): string | null {
  for (const { from, message } of packets) {
    const { term } = message as Message;
    const server = nodes[from]!.state as Server | null;
    if (server !== null && server.currentTerm < term)
      return `${from} has sent a message in term ${term}, but has lost that term.`;
  }
  const lost = unknownEntry({ nodes, packets });
  if (lost !== null) return lost;
  const flawed = Object.values(nodes).find(({ state }) => (state as Persisting | null)?.flaw !== undefined);
  return (flawed?.state as Persisting | undefined)?.flaw ?? null;
}

/** Whether a leader has sent an entry in its term, but no longer has it. */
function unknownEntry({ nodes, packets }: Pick<GlobalState, 'nodes' | 'packets'>): string | null {
  for (const { from, message } of packets) {
    const { kind, term, ...sent } = message as Message;
    if (kind !== 'AppendEntries') continue;
    const { prevLogIndex, entries } = sent as Message & { readonly kind: 'AppendEntries' };
    const { currentTerm, log } = nodes[from]!.state as Server;
    if (currentTerm === term && log.entries.length < prevLogIndex + entries.length)
      return `${from} has sent entry ${prevLogIndex + entries.length}, but no longer has it.`;
  }
  return null;
}
