import { summarizeAeronNode } from '../systems/aeron/node-summary.ts';
import { summarizeOrderingNode } from '../systems/ordering/node-summary.ts';
import { summarizeShopNode } from '../systems/shop/node-summary.ts';
import { abbreviateCommand, type SummaryCell, type NodeSummary } from '../sim/trace/node-summary.ts';
import type { Entry } from '../systems/raft/types.ts';
import { nodeRole, readRaftState, type RaftServerState } from './raft-state.ts';

/** A node summary with a digest for comparisons: summaries with equal digests look the same. */
export interface NodeSummaryWithDigest extends NodeSummary {
  readonly digest: string;
}

/** Each function summarizes the states of one system, and returns undefined for any other. */
const summarizers: readonly ((state: object) => NodeSummary | undefined)[] = [
  raftSummary,
  summarizeAeronNode,
  summarizeOrderingNode,
  summarizeShopNode,
  engineSummary,
];

/** States are immutable, so their summaries are cached. */
const cache = new WeakMap<object, NodeSummaryWithDigest>();

const emptyNodeSummary: NodeSummaryWithDigest = { rows: [], digest: '' };

/**
 * Summarizes any node's state for a figure: role, status text, and log or table rows. Null and
 * undefined give an empty summary.
 */
export function summarizeNode(state: unknown): NodeSummaryWithDigest {
  if (typeof state !== 'object' || state === null)
    return state == null ? emptyNodeSummary : withDigest(genericSummary(state));
  let summary = cache.get(state);
  if (!summary) cache.set(state, (summary = withDigest(computeSummary(state))));
  return summary;
}

function computeSummary(state: object): NodeSummary {
  for (const summarizer of summarizers) {
    try {
      const summary = summarizer(state);
      if (summary) return summary;
    } catch {
      // A learner's state can have the same field names as one of the course's systems, but different
      // contents.
    }
  }
  return genericSummary(state);
}

/**
 * The digest ignores whether entries are committed, so that messages that only advance the commit index stay
 * hidden.
 */
const withDigest = (summary: NodeSummary): NodeSummaryWithDigest => {
  const contents = summary.rows.map(({ cells }) => cells.map(({ words }) => words));
  return {
    ...summary,
    digest: JSON.stringify([summary.role, summary.says, contents, summary.knows]),
  };
};

let unknownStateCount = 0;

/**
 * The fallback for unknown states: shows the first few short fields, and treats every new state as a change.
 */
function genericSummary(state: unknown): NodeSummary {
  const fields = typeof state === 'object' && state !== null ? shortFields([state]) : [String(state)];
  const cells = fields.slice(0, 3).map((words) => ({ words }));
  return { rows: cells.length > 0 ? [{ cells }] : [], knows: ++unknownStateCount };
}

/** Text such as `next 4` for each short primitive field, at the outermost of three levels that has any. */
function shortFields(objects: readonly object[], depth = 2): readonly string[] {
  const inner: object[] = [];
  const fields: string[] = [];
  for (const object of objects)
    // A state can be large.
    for (const [name, value] of Object.entries(object).slice(0, 20)) {
      if (value === null) continue;
      if (typeof value === 'object') inner.push(value);
      else if (String(value).length <= 10)
        fields.push(Array.isArray(object) ? String(value) : `${name} ${String(value)}`);
    }
  return fields.length > 0 || depth === 0 ? fields : shortFields(inner, depth - 1);
}

/** For a server of a real consensus engine, the labs only know whether it's the leader. */
function engineSummary(state: object): NodeSummary | undefined {
  const role = Object.keys(state).length === 1 ? nodeRole(state) : null;
  if (role === null) return undefined;
  return role === 'leader' ? { role: 'leads', says: 'leader', rows: [] } : { role: 'follows', rows: [] };
}

function raftSummary(state: object): NodeSummary | undefined {
  const server = readRaftState(state);
  if (!server) return undefined;
  const { role, log, commitIndex } = server;
  const cells = log.entries.map((entry, at): SummaryCell => ({
    words: entryLabel(entry),
    isUnsure: log.after.index + at + 1 > commitIndex,
  }));
  const snapshot = log.after.index > 0 ? [{ words: `1–${log.after.index}` }] : [];
  const isCandidate = role === 'candidate' || role === 'pre-candidate';
  return {
    role: isCandidate ? 'stands' : role === 'leader' ? 'leads' : 'follows',
    ...statusOf(server),
    rows: [{ cells: [...snapshot, ...cells] }],
  };
}

const statusOf = ({ role, currentTerm }: RaftServerState): Pick<NodeSummary, 'says'> => {
  if (role === 'leader') return { says: `leader, term ${currentTerm}` };
  if (role === 'candidate') return { says: 'candidate' };
  return role === 'pre-candidate' ? { says: 'pre-candidate' } : {};
};

function entryLabel(entry: Entry<unknown>): string {
  // A leader's no-op entry has no command, so show the term that it starts.
  if (entry.kind === 'no-op') return `term ${entry.term}`;
  return entry.kind === 'configuration' ? entry.members.join(' ') : abbreviateCommand(entry.command ?? entry);
}
