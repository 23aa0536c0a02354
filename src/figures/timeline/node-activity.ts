import type { NodeId, Time, TraceEvent } from '../../sim/index.ts';
import { abbreviateCommand, type SummaryCell } from '../../sim/trace/node-summary.ts';
import { playheadAfterEvents, type Playhead } from '../playhead.ts';
import { stepIndexOfEvent, type IndexedTrace } from '../trace-index.ts';
import { summarizeNode, type NodeSummaryWithDigest } from '../node-summaries.ts';

/** What happened on each node's and client's row, collected in one pass through the trace. */
export interface NodeActivity {
  /** Periods in which a node's status, role and term stayed the same. */
  readonly statusIntervals: readonly StatusInterval[];
  /** Entries that a node wrote or discarded. */
  readonly entryChanges: readonly LogEntryChange[];
  /** Faults and recoveries of nodes and links. */
  readonly faults: readonly FaultMark[];
  /** Periods in which a node waited for a disk sync. */
  readonly syncs: readonly DiskSyncInterval[];
  readonly requests: readonly RequestInterval[];
  readonly timerIntervals: readonly TimerInterval[];
  /** The indexes of the steps that changed a node's summary. */
  readonly changes: ReadonlySet<number>;
}

/**
 * `from` and `until` are step indexes rather than times, because several steps can happen in the same
 * millisecond.
 */
export interface StatusInterval {
  readonly node: NodeId;
  readonly from: number;
  /** The first step after the interval, or Infinity. */
  readonly until: number;
  readonly status: 'up' | 'down' | 'paused';
  readonly head: NodeSummaryWithDigest;
}

export interface LogEntryChange {
  readonly node: NodeId;
  readonly step: number;
  readonly cells: readonly SummaryCell[];
  /** True if the node discarded the cells, and false if it wrote them. */
  readonly isDiscarded: boolean;
}

export interface FaultMark {
  /** Null for a change to the links, which involves several nodes. */
  readonly node: NodeId | null;
  readonly step: number;
  /** `crashes`, `n1 n2 | n3` */
  readonly words: string;
  readonly isFailure: boolean;
}

export interface DiskSyncInterval {
  readonly node: NodeId;
  readonly from: number;
  /** The step in which the sync completes or the node goes down, or Infinity. */
  readonly until: number;
}

/** One period of a follower's election timer: from when it's set until it's reset, is canceled or fires. */
export interface TimerInterval {
  readonly node: NodeId;
  readonly from: Playhead;
  readonly until: Playhead;
  /** The time at which it would fire. */
  readonly due: Time;
  /** The term of the leader or candidate whose message reset the timer. Absent if no message did. */
  readonly hue?: string;
}

/**
 * The names of election timers: `election` in Raft and Aeron, `leader` in Aeron, and `patience` in the quorum
 * system.
 */
const electionTimerName = /^(?:election|leader|patience)$/;

export interface RequestInterval {
  readonly client: NodeId;
  readonly request: number;
  readonly words: string;
  readonly step: number;
  /** The step in which the client receives the response, or Infinity. */
  readonly responseStep: number;
  /** The outcome in the response. */
  readonly end: 'done' | 'refused';
}

/** Raft's replies say `refused`, and the shop's say `rejected`. */
function outcomeOf(reply: unknown): RequestInterval['end'] {
  const kind = (reply as { readonly kind?: unknown } | null | undefined)?.kind;
  return kind === 'refused' || kind === 'rejected' ? 'refused' : 'done';
}

const faultLabels: Partial<Readonly<Record<TraceEvent['kind'], Omit<FaultMark, 'node' | 'step'>>>> = {
  crash: { words: 'crashes', isFailure: true },
  stop: { words: 'is shut down', isFailure: true },
  pause: { words: 'pauses', isFailure: true },
  resume: { words: 'resumes', isFailure: false },
  start: { words: 'restarts', isFailure: false },
  broke: { words: 'violates an invariant', isFailure: true },
};

const unimplementedLabel = { words: 'needs your code', isFailure: false };

const statusAfter: Partial<Readonly<Record<TraceEvent['kind'], StatusInterval['status']>>> = {
  crash: 'down',
  stop: 'down',
  pause: 'paused',
  resume: 'up',
  start: 'up',
};

export function nodeActivityOf(indexedTrace: IndexedTrace): NodeActivity {
  const { trace, steps, until } = indexedTrace;
  const statusIntervals: StatusInterval[] = [];
  const entryChanges: LogEntryChange[] = [];
  const faults: FaultMark[] = [];
  const syncs: DiskSyncInterval[] = [];
  const requests: RequestInterval[] = [];
  const timerIntervals: TimerInterval[] = [];
  const changes = new Set<number>();
  const current = new Map<NodeId, StatusInterval>();

  const enterStatus = (next: StatusInterval) => {
    const before = current.get(next.node);
    if (before && isSameStatus(before, next))
      return void current.set(next.node, { ...next, from: before.from });
    if (before && before.from < next.from) statusIntervals.push({ ...before, until: next.from });
    current.set(next.node, next);
  };

  const runningTimers = new Map<NodeId, TimerInterval>();
  /** Ends the node's current timer interval, and starts a new one if `due` is given. */
  const resetTimer = (node: NodeId, at: number, due?: Time) => {
    const [before, moment] = [runningTimers.get(node), playheadAfterEvents(indexedTrace, at + 1)];
    if (before) timerIntervals.push({ ...before, until: moment });
    runningTimers.delete(node);
    const { role, term } = current.get(node)?.head ?? {};
    if (due === undefined || role !== 'follows') return;
    const isResetByMessage = trace.events[steps[stepIndexOfEvent(steps, at)]!.start]!.kind === 'deliver';
    const hue = isResetByMessage && term !== undefined ? { hue: `term ${term}` } : {};
    runningTimers.set(node, { node, due, from: moment, until: { event: Infinity, time: until }, ...hue });
  };

  trace.events.forEach((event, at) => {
    if (!('node' in event)) return;
    const { node, kind } = event;
    if (kind === 'crash' || kind === 'stop') resetTimer(node, at);
    if ('timer' in event && electionTimerName.test(event.timer))
      resetTimer(node, at, kind === 'set-timer' ? event.due : undefined);
    const step = stepIndexOfEvent(steps, at);
    const isUnwritten = kind === 'broke' && event.isUnwritten;
    const faultLabel =
      kind === 'start' && event.at === 0 ? undefined : isUnwritten ? unimplementedLabel : faultLabels[kind];
    if (faultLabel) faults.push({ ...faultLabel, node, step });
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
        responseStep: Infinity,
        end: 'done',
      });
    if (kind === 'return') {
      const requestIndex = requests.findLastIndex(
        (each) => each.client === node && each.request === event.request,
      );
      if (requestIndex >= 0)
        requests[requestIndex] = {
          ...requests[requestIndex]!,
          responseStep: step,
          end: outcomeOf(event.reply),
        };
    }
    const before = current.get(node);
    const status = statusAfter[kind] ?? before?.status;
    const head = 'state' in event && event.state !== undefined ? summarizeNode(event.state) : before?.head;
    if (!status || !head) return;
    if (before && before.head.digest !== head.digest) {
      changes.add(step);
      entryChanges.push(...entryChangesBetween(before.head, head).map((note) => ({ ...note, node, step })));
    }
    enterStatus({ node, from: step, until: Infinity, status, head });
  });
  return {
    statusIntervals: [...statusIntervals, ...current.values()],
    entryChanges,
    faults: [...faults, ...linkFaults(trace.events, steps)],
    syncs,
    requests,
    timerIntervals: [...timerIntervals, ...runningTimers.values()],
    changes,
  };
}

const isSameStatus = (one: StatusInterval, other: StatusInterval): boolean =>
  one.status === other.status &&
  one.head.says === other.head.says &&
  one.head.role === other.head.role &&
  one.head.term === other.head.term;

/**
 * The cells that were written and discarded between two summaries. Only log entries count as discarded,
 * because table rows are updated in place.
 */
function entryChangesBetween(
  before: NodeSummaryWithDigest,
  after: NodeSummaryWithDigest,
): Pick<LogEntryChange, 'cells' | 'isDiscarded'>[] {
  return after.rows.flatMap(({ cells }, row) => {
    const old = before.rows[row]?.cells ?? [];
    const differs = cells.findIndex((cell, at) => old[at]?.words !== cell.words || old[at]?.hue !== cell.hue);
    const same = differs < 0 ? cells.length : differs;
    const [lost, written] = [old.slice(same), cells.slice(same)];
    return [
      ...(lost[0]?.hue?.startsWith('term ') ? [{ cells: lost, isDiscarded: true }] : []),
      // Four or more cells at once usually replace a whole table, which isn't worth labeling.
      ...(written.length > 0 && written.length < 4 ? [{ cells: written, isDiscarded: false }] : []),
    ];
  });
}

/**
 * The trace cuts and heals links one at a time. This merges simultaneous changes into one mark that names the
 * resulting partitions.
 */
function linkFaults(events: readonly TraceEvent[], steps: IndexedTrace['steps']): readonly FaultMark[] {
  const faults: FaultMark[] = [];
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
    const isFailure = cuts.size > 0;
    faults.push({
      node: null,
      step: stepIndexOfEvent(steps, at),
      words: isFailure ? formatPartition([...names], cuts) : 'all links healed',
      isFailure,
    });
  });
  return faults;
}

/**
 * Above this many nodes, the groups are unreadable and too slow to compute after each of thousands of cuts.
 */
const maxGroupedNodes = 15;

/** Formats a partition as `n1 n2 | n3 n4 n5`. The nodes in a group can all reach each other. */
function formatPartition(names: readonly NodeId[], cuts: ReadonlySet<string>): string {
  const [only] = cuts;
  if (cuts.size === 1 && only) return `${only.replace(' ', ' → ')} is cut`;
  if (names.length > maxGroupedNodes) return `${cuts.size} links are cut`;
  const groups: NodeId[][] = [];
  const areConnected = (one: NodeId, other: NodeId) =>
    !cuts.has(`${one} ${other}`) && !cuts.has(`${other} ${one}`);
  for (const name of names.toSorted()) {
    const group = groups.find((each) => each.every((member) => areConnected(member, name)));
    if (group) group.push(name);
    else groups.push([name]);
  }
  return groups.map((group) => group.join(' ')).join(' | ');
}
