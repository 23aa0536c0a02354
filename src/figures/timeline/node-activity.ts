import type { NodeId, Time, TraceEvent } from '../../sim/index.ts';
import { abbreviateCommand, type Cell } from '../../sim/trace/node-summary.ts';
import { momentAfter, type Moment } from '../playhead.ts';
import { stepOf, type IndexedTrace } from '../trace-index.ts';
import { headOf, type Read } from './node-summaries.ts';

/** What happened to each node and each client: the marks on the rows, from one pass through the trace. */
export interface NodeActivity {
  /** The times during which a node was the same. */
  readonly spells: readonly StatusInterval[];
  /** The moments at which a node came to hold something, or lost it. */
  readonly notes: readonly Note[];
  /** What was done to the nodes and the links. */
  readonly turns: readonly FaultMark[];
  /** The times during which a node waited for its disk. */
  readonly syncs: readonly Sync[];
  readonly requests: readonly Request[];
  readonly sands: readonly TimerInterval[];
  /** The steps after which the head of a node is another one. */
  readonly changes: ReadonlySet<number>;
}

/** Moments are numbers of steps: several steps can happen in the same millisecond. */
export interface StatusInterval {
  readonly node: NodeId;
  readonly from: number;
  /** The first step after it, or Infinity. */
  readonly until: number;
  readonly status: 'up' | 'down' | 'paused';
  readonly head: Read;
}

export interface Note {
  readonly node: NodeId;
  readonly step: number;
  readonly cells: readonly Cell[];
  /** Whether the node has lost them. */
  readonly isGone: boolean;
}

export interface FaultMark {
  /** Null for links, which belong to several nodes. */
  readonly node: NodeId | null;
  readonly step: number;
  /** `crashes`, `n1 n2 | n3` */
  readonly words: string;
  readonly isBad: boolean;
}

export interface Sync {
  readonly node: NodeId;
  readonly from: number;
  /** The step in which the node goes on, or goes down; Infinity if neither happens. */
  readonly until: number;
}

/** The patience of a node that follows. When it runs out, the node wants to lead; a message of the leader turns the hourglass in time. */
export interface TimerInterval {
  readonly node: NodeId;
  readonly from: Moment;
  readonly until: Moment;
  /** When it runs out. */
  readonly due: Time;
  /** The term of the leader, or of the candidate, whose message has turned it; absent if the node did so itself. */
  readonly hue?: string;
}

/** The timers that are an hourglass: `election` of Raft and of Aeron, `leader` of Aeron, `patience` of a quorum. */
const hourglass = /^(?:election|leader|patience)$/;

export interface Request {
  readonly client: NodeId;
  readonly request: number;
  readonly words: string;
  readonly step: number;
  /** The step in which the client gets its answer; Infinity if it never does. */
  readonly answered: number;
  /** What the answer says. */
  readonly end: 'done' | 'refused';
}

const endOf = (reply: unknown): Request['end'] =>
  (reply as { readonly kind?: unknown } | null | undefined)?.kind === 'refused' ? 'refused' : 'done';

const fates: Partial<Readonly<Record<TraceEvent['kind'], Omit<FaultMark, 'node' | 'step'>>>> = {
  crash: { words: 'crashes', isBad: true },
  stop: { words: 'is shut down', isBad: true },
  pause: { words: 'pauses', isBad: true },
  resume: { words: 'resumes', isBad: false },
  start: { words: 'restarts', isBad: false },
  broke: { words: 'violates an invariant', isBad: true },
};

const yourTurn = { words: 'needs your code', isBad: false };

const statusAfter: Partial<Readonly<Record<TraceEvent['kind'], StatusInterval['status']>>> = {
  crash: 'down',
  stop: 'down',
  pause: 'paused',
  resume: 'up',
  start: 'up',
};

export function livesOf(frames: IndexedTrace): NodeActivity {
  const { trace, steps, until } = frames;
  const spells: StatusInterval[] = [];
  const notes: Note[] = [];
  const turns: FaultMark[] = [];
  const syncs: Sync[] = [];
  const requests: Request[] = [];
  const sands: TimerInterval[] = [];
  const changes = new Set<number>();
  const now = new Map<NodeId, StatusInterval>();

  const become = (next: StatusInterval) => {
    const before = now.get(next.node);
    if (before && isAlike(before, next)) return void now.set(next.node, { ...next, from: before.from });
    if (before && before.from < next.from) spells.push({ ...before, until: next.from });
    now.set(next.node, next);
  };

  const turned = new Map<NodeId, TimerInterval>();
  /** Whatever happens to an hourglass ends what was in it. */
  const turn = (node: NodeId, at: number, due?: Time) => {
    const [before, moment] = [turned.get(node), momentAfter(frames, at + 1)];
    if (before) sands.push({ ...before, until: moment });
    turned.delete(node);
    const { role, term } = now.get(node)?.head ?? {};
    if (due === undefined || role !== 'follows') return;
    const isTold = trace.events[steps[stepOf(steps, at)]!.start]!.kind === 'deliver';
    const hue = isTold && term !== undefined ? { hue: `term ${term}` } : {};
    turned.set(node, { node, due, from: moment, until: { event: Infinity, time: until }, ...hue });
  };

  trace.events.forEach((event, at) => {
    if (!('node' in event)) return;
    const { node, kind } = event;
    if (kind === 'crash' || kind === 'stop') turn(node, at);
    if ('timer' in event && hourglass.test(event.timer))
      turn(node, at, kind === 'set-timer' ? event.due : undefined);
    const step = stepOf(steps, at);
    const isUnwritten = kind === 'broke' && event.isUnwritten;
    const fate = kind === 'start' && event.at === 0 ? undefined : isUnwritten ? yourTurn : fates[kind];
    if (fate) turns.push({ ...fate, node, step });
    if (kind === 'syncing') syncs.push({ node, from: step, until: Infinity });
    if (kind === 'synced' || kind === 'crash' || kind === 'stop') {
      const last = syncs.findLastIndex((sync) => sync.node === node && sync.until === Infinity);
      if (last >= 0) syncs[last] = { ...syncs[last]!, until: step };
    }
    if (kind === 'invoke')
      requests.push({
        client: node,
        request: event.request,
        words: abbreviateCommand(event.command),
        step,
        answered: Infinity,
        end: 'done',
      });
    if (kind === 'return') {
      const asked = requests.findLastIndex((each) => each.client === node && each.request === event.request);
      if (asked >= 0) requests[asked] = { ...requests[asked]!, answered: step, end: endOf(event.reply) };
    }
    const before = now.get(node);
    const status = statusAfter[kind] ?? before?.status;
    const head = 'state' in event && event.state !== undefined ? headOf(event.state) : before?.head;
    if (!status || !head) return;
    if (before && before.head.digest !== head.digest) {
      changes.add(step);
      notes.push(...notesBetween(before.head, head).map((note) => ({ ...note, node, step })));
    }
    become({ node, from: step, until: Infinity, status, head });
  });
  return {
    spells: [...spells, ...now.values()],
    notes,
    turns: [...turns, ...linkTurns(trace.events, steps)],
    syncs,
    requests,
    sands: [...sands, ...turned.values()],
    changes,
  };
}

const isAlike = (one: StatusInterval, other: StatusInterval): boolean =>
  one.status === other.status &&
  one.head.says === other.head.says &&
  one.head.role === other.head.role &&
  one.head.term === other.head.term;

/** What a node has written since, and what it has thrown away. Only a log loses entries: the rows of a table change. */
function notesBetween(before: Read, after: Read): Pick<Note, 'cells' | 'isGone'>[] {
  return after.rows.flatMap(({ cells }, row) => {
    const old = before.rows[row]?.cells ?? [];
    const differs = cells.findIndex((cell, at) => old[at]?.words !== cell.words || old[at]?.hue !== cell.hue);
    const same = differs < 0 ? cells.length : differs;
    const [lost, written] = [old.slice(same), cells.slice(same)];
    return [
      ...(lost[0]?.hue?.startsWith('term ') ? [{ cells: lost, isGone: true }] : []),
      // Whatever replaces a whole table says nothing by itself.
      ...(written.length > 0 && written.length < 4 ? [{ cells: written, isGone: false }] : []),
    ];
  });
}

/** Links are cut and healed one by one, and mostly at the same time: the groups that remain say more. */
function linkTurns(events: readonly TraceEvent[], steps: IndexedTrace['steps']): readonly FaultMark[] {
  const turns: FaultMark[] = [];
  const cuts = new Set<string>();
  const names = new Set<NodeId>();
  events.forEach((event, at) => {
    if (event.kind !== 'cut' && event.kind !== 'heal') return;
    const link = `${event.node} ${event.to}`;
    names.add(event.node).add(event.to);
    if (event.kind === 'cut') cuts.add(link);
    else cuts.delete(link);
    const next = events[at + 1];
    if ((next?.kind === 'cut' || next?.kind === 'heal') && next.at === event.at) return;
    const isBad = cuts.size > 0;
    turns.push({
      node: null,
      step: stepOf(steps, at),
      words: isBad ? groupsOf([...names], cuts) : 'all links healed',
      isBad,
    });
  });
  return turns;
}

/** More names than a reader can compare, or a page can group after each of thousands of cuts. */
const mostGrouped = 15;

/** `n1 n2 | n3 n4 n5`: nodes in a group hear each other. */
function groupsOf(names: readonly NodeId[], cuts: ReadonlySet<string>): string {
  const [only] = cuts;
  if (cuts.size === 1 && only) return `${only.replace(' ', ' → ')} is cut`;
  if (names.length > mostGrouped) return `${cuts.size} links are cut`;
  const groups: NodeId[][] = [];
  const hear = (one: NodeId, other: NodeId) => !cuts.has(`${one} ${other}`) && !cuts.has(`${other} ${one}`);
  for (const name of names.toSorted()) {
    const group = groups.find((each) => each.every((member) => hear(member, name)));
    if (group) group.push(name);
    else groups.push([name]);
  }
  return groups.map((group) => group.join(' ')).join(' | ');
}
