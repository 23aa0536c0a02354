import type { NodeId, Scenario } from '../../sim/index.ts';
import type { ClusterOptions } from './cluster.ts';
import { termAt } from './log.ts';
import { quorumValue } from './majority.ts';
import { figure2, type Rules } from './rules.ts';

/**
 * The initial members, and the decisions in which the servers differ from the paper. The name of a system contains all
 * of it.
 */
export interface Setup {
  /** The number of initial members, starting with n1, or null for all. The other servers wait until they are added. */
  readonly members: number | null;
  /** A leader counts only copies of entries from its own term (§5.4.2). */
  readonly commitRule: boolean;
  /** A server asks whether it could win before it starts a term (dissertation §9.6). */
  readonly preVote: boolean;
  readonly reads: Reads;
  /** The server writes its term, vote and log to the disk before it answers. */
  readonly disk: boolean;
  /** A leader commits an entry from its own term before it changes the members (Ongaro’s correction of 2015). */
  readonly changeRule: boolean;
  /** Each message contains only one entry, so that a reader can intervene between two entries. */
  readonly oneByOne: boolean;
}

/** How a leader answers reads: after it has asked a majority, through the log, or from its own state alone. */
export type Reads = 'read-index' | 'log' | 'leader-alone';

export const asInThePaper: Setup = {
  members: null,
  commitRule: true,
  preVote: true,
  reads: 'read-index',
  disk: true,
  changeRule: true,
  oneByOne: false,
};

export const fewestServers = 3;
export const mostServers = 7;

export const serversOf = (count: number): readonly NodeId[] =>
  Array.from({ length: count }, (_, index) => `n${index + 1}`);

/** For example, `raft-without-commit-rule-without-pre-vote`. */
export const systemName = (setup: Setup): string =>
  ['raft', ...parts.flatMap(({ word }) => word(setup) ?? [])].join('-');

interface Part {
  readonly word: (setup: Setup) => string | undefined;
  readonly pattern: RegExp;
  readonly read: (found: string) => Partial<Setup>;
}

const parts: readonly Part[] = [
  {
    word: ({ members }) => (members === null ? undefined : `of-${members}`),
    pattern: /^-of-(\d)/,
    read: (found) => ({ members: Number(found) }),
  },
  part('without-commit-rule', ({ commitRule }) => !commitRule, { commitRule: false }),
  part('without-pre-vote', ({ preVote }) => !preVote, { preVote: false }),
  part('reads-by-log', ({ reads }) => reads === 'log', { reads: 'log' }),
  part('reads-by-leader-alone', ({ reads }) => reads === 'leader-alone', { reads: 'leader-alone' }),
  part('without-disk', ({ disk }) => !disk, { disk: false }),
  part('without-change-rule', ({ changeRule }) => !changeRule, { changeRule: false }),
  part('one-by-one', ({ oneByOne }) => oneByOne, { oneByOne: true }),
];

function part(word: string, applies: (setup: Setup) => boolean, change: Partial<Setup>): Part {
  return {
    word: (setup) => (applies(setup) ? word : undefined),
    pattern: new RegExp(`^-${word}(?=-|$)`),
    read: () => change,
  };
}

/** The setup that the name of a system describes, or undefined if it is not a Raft system. */
export function readSystemName(name: string): Setup | undefined {
  if (!name.startsWith('raft')) return undefined;
  let setup = asInThePaper;
  let rest = name.slice('raft'.length);
  for (const { pattern, read } of parts) {
    const match = pattern.exec(rest);
    if (!match) continue;
    setup = { ...setup, ...read(match[1] ?? '') };
    rest = rest.slice(match[0].length);
  }
  return rest === '' ? setup : undefined;
}

/**
 * The options of the cluster that a scenario names. @throws Error that says what to write, if there is no system with
 * this name
 */
export function clusterFor({ system, nodes }: Pick<Scenario, 'system' | 'nodes'>): ClusterOptions {
  const setup = system === '' ? asInThePaper : readSystemName(system);
  if (setup === undefined)
    throw new Error(`There is no Raft system called “${system}”. Write: system raft, or leave the line out.`);
  const servers = nodes.length > 0 ? nodes : serversOf(fewestServers);
  const { members, preVote, reads, oneByOne } = setup;
  return {
    servers,
    ...(members !== null && { members: servers.slice(0, members) }),
    preVote,
    reads: reads === 'log' ? 'log' : 'read-index',
    ...(oneByOne && { entriesPerMessage: 1 }),
    rules: rulesOf(setup),
  };
}

/** Each setting removes one decision, and leaves the others unchanged. */
const rulesOf = ({ commitRule, reads, disk, changeRule }: Setup): Partial<Rules> => ({
  ...(!commitRule && {
    advanceCommit: (_log, commitIndex, _term, matchIndexes) =>
      Math.max(commitIndex, quorumValue(matchIndexes)),
  }),
  ...(reads === 'leader-alone' && {
    isReadReady: (read, _round, lastApplied) => figure2.isReadReady(read, Infinity, lastApplied),
    readIndex: (_log, commitIndex) => commitIndex,
  }),
  ...(!changeRule && {
    refuseChange: (log, commitIndex) => figure2.refuseChange(log, commitIndex, termAt(log, commitIndex)!),
  }),
  ...(!disk && { persistFirst: (_before, _after, effects) => effects }),
});

/** The part of a scenario that changes when the same run is repeated with another setup. */
export const withSetup = (setup: Setup, servers: number): Pick<Scenario, 'system' | 'nodes'> => ({
  system: systemName(setup),
  nodes: serversOf(servers),
});
