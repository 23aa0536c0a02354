import { aeronHead } from '../../systems/aeron/head.ts';
import { orderingHead } from '../../systems/ordering/head.ts';
import { shopHead } from '../../systems/shop/head.ts';
import { abbreviateCommand, type Cell, type NodeSummary } from '../../sim/trace/node-summary.ts';
import type { Entry } from '../../systems/raft/types.ts';
import { nodeRole, serverOf, type ServerFrame } from '../raft-state.ts';

/** A head, and the same as a text: two equal digests show the reader the same. */
export interface Read extends NodeSummary {
  readonly digest: string;
}

/** Each reads the states of one system, and returns undefined for others. */
const readers: readonly ((state: object) => NodeSummary | undefined)[] = [
  raftHead,
  aeronHead,
  orderingHead,
  shopHead,
  engineHead,
];

/** States are immutable, so each is read only once. */
const read = new WeakMap<object, Read>();

export const blank: Read = { rows: [], digest: '' };

export function headOf(state: unknown): Read {
  if (typeof state !== 'object' || state === null)
    return state == null ? blank : withDigest(plainHead(state));
  let head = read.get(state);
  if (!head) read.set(state, (head = withDigest(readHead(state))));
  return head;
}

function readHead(state: object): NodeSummary {
  for (const reader of readers) {
    try {
      const head = reader(state);
      if (head) return head;
    } catch {
      // The state of a learner's program can have the names of one of the course's, and hold something else.
    }
  }
  return plainHead(state);
}

/** Whether an entry is committed shows in its cell, but nobody needs to see the message that says so. */
const withDigest = (head: NodeSummary): Read => {
  const held = head.rows.map(({ cells }) => cells.map(({ words, hue }) => [words, hue]));
  return { ...head, digest: JSON.stringify([head.role, head.says, head.votes, held, head.knows]) };
};

let states = 0;

/** A state that no system has described: what is short in it is shown, and every change counts. */
function plainHead(state: unknown): NodeSummary {
  const parts = typeof state === 'object' && state !== null ? shortParts(state, 2) : [String(state)];
  const cells: Cell[] = [];
  // A state can be large, and only its first parts have room.
  for (const words of parts) if (cells.push({ words }) === 4) break;
  return { rows: cells.length > 0 ? [{ cells }] : [], knows: ++states };
}

/** `next 4`, for each field that is a number, a word or yes and no. */
function* shortParts(state: object, deep: number): Generator<string> {
  for (const [name, value] of Object.entries(state)) {
    if (typeof value === 'object' && value !== null && deep > 0) yield* shortParts(value, deep - 1);
    else if (value !== null && String(value).length <= 10 && typeof value !== 'object')
      yield Array.isArray(state) ? String(value) : `${name} ${String(value)}`;
  }
}

/** Of a server of a real engine, a lab knows only whether it leads. */
function engineHead(state: object): NodeSummary | undefined {
  const role = Object.keys(state).length === 1 ? nodeRole(state) : null;
  if (role === null) return undefined;
  return role === 'leader' ? { role: 'leads', says: 'leader', rows: [] } : { role: 'follows', rows: [] };
}

function raftHead(state: object): NodeSummary | undefined {
  const server = serverOf(state);
  if (!server) return undefined;
  const { role, currentTerm: term, leader, log, commitIndex, votes, votedFor, matchIndex } = server;
  const cells = log.entries.map((entry, at): Cell => ({
    words: wordsOf(entry),
    isUnsure: log.after.index + at + 1 > commitIndex,
    hue: `term ${entry.term}`,
  }));
  const gone = log.after.index > 0 ? [{ words: `1–${log.after.index}`, hue: `term ${log.after.term}` }] : [];
  const isCandidate = role === 'candidate' || role === 'pre-candidate';
  return {
    role: isCandidate ? 'stands' : role === 'leader' ? 'leads' : 'follows',
    ...said(server),
    ...(term > 0 && { term }),
    ...(leader !== null && { leader }),
    ...(isCandidate && { votes: Math.max(1, votes.length) }),
    rows: [{ cells: [...gone, ...cells] }],
    knows: [matchIndex, role === 'follower' && votedFor],
  };
}

const said = ({ role, currentTerm }: ServerFrame): Pick<NodeSummary, 'says'> => {
  if (role === 'leader') return { says: `leader, term ${currentTerm}` };
  if (role === 'candidate') return { says: 'candidate' };
  return role === 'pre-candidate' ? { says: 'pre-candidate' } : {};
};

function wordsOf(entry: Entry<unknown>): string {
  // The first entry of a leader holds no command. It says that the term has begun.
  if (entry.kind === 'no-op') return `term ${entry.term}`;
  return entry.kind === 'configuration' ? entry.members.join(' ') : abbreviateCommand(entry.command ?? entry);
}
