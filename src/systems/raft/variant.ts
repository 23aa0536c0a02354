import type { NodeId, Scenario } from '../../sim/index.ts';
import type { RaftClusterOptions } from './cluster.ts';
import { termAt } from './log.ts';
import { quorumValue } from './majority.ts';
import { standardRules, type Rules } from './rules.ts';

/**
 * A variant of the Raft cluster: its initial members, and which rules are turned off. A scenario's system
 * name encodes all of it.
 */
export interface RaftVariant {
  /** The number of initial members, starting with n1, or null for all. The other servers wait until they are added. */
  readonly members: number | null;
  /** A leader counts only copies of entries from its own term (§5.4.2). */
  readonly commitRule: boolean;
  /** A server holds a pre-vote before it starts a term (dissertation §9.6). */
  readonly preVote: boolean;
  readonly reads: ReadMode;
  /** A server persists its term, vote and log before it replies. */
  readonly disk: boolean;
  /** A leader commits an entry from its own term before it changes the members (Ongaro’s correction of 2015). */
  readonly changeRule: boolean;
  /** Each message contains only one entry, so that a reader can intervene between two entries. */
  readonly singleEntry: boolean;
}

/** How a leader serves reads: with ReadIndex, through the log, or from its own state without any check. */
export type ReadMode = 'read-index' | 'log' | 'leader-alone';

export const standardVariant: RaftVariant = {
  members: null,
  commitRule: true,
  preVote: true,
  reads: 'read-index',
  disk: true,
  changeRule: true,
  singleEntry: false,
};

export const minServers = 3;
export const maxServers = 7;

export const serverIdsForCount = (count: number): readonly NodeId[] =>
  Array.from({ length: count }, (_, index) => `n${index + 1}`);

/** The suffixes of a system name, in order, each with the setting that it stands for. */
const suffixes = [
  ['-without-commit-rule', 'commitRule', false],
  ['-without-pre-vote', 'preVote', false],
  ['-reads-by-log', 'reads', 'log'],
  ['-reads-by-leader-alone', 'reads', 'leader-alone'],
  ['-without-disk', 'disk', false],
  ['-without-change-rule', 'changeRule', false],
  ['-one-by-one', 'singleEntry', true],
] as const;

/** For example, `raft-without-commit-rule-without-pre-vote`. */
export function systemName(variant: RaftVariant): string {
  let name = variant.members === null ? 'raft' : `raft-of-${variant.members}`;
  for (const [suffix, setting, value] of suffixes) if (variant[setting] === value) name += suffix;
  return name;
}

/** Parses a system name. Returns undefined if it isn't the name of a Raft system. */
export function parseVariantName(name: string): RaftVariant | undefined {
  const [prefix, members] = /^raft(?:-of-(\d))?/.exec(name) ?? [];
  if (!prefix) return undefined;
  let variant = members ? { ...standardVariant, members: Number(members) } : standardVariant;
  let rest = name.slice(prefix.length);
  for (const [suffix, setting, value] of suffixes) {
    if (!rest.startsWith(suffix)) continue;
    variant = { ...variant, [setting]: value };
    rest = rest.slice(suffix.length);
  }
  return rest === '' ? variant : undefined;
}

/**
 * The options of the cluster that a scenario names.
 *
 * @throws Error if there's no system with this name
 */
export function clusterOptionsFor({ system, nodes }: Pick<Scenario, 'system' | 'nodes'>): RaftClusterOptions {
  const variant = system === '' ? standardVariant : parseVariantName(system);
  if (variant === undefined)
    throw new Error(`There is no Raft system called “${system}”. Write: system raft, or leave the line out.`);
  const servers = nodes.length > 0 ? nodes : serverIdsForCount(minServers);
  const { members, preVote, reads, singleEntry } = variant;
  return {
    servers,
    ...(members !== null && { members: servers.slice(0, members) }),
    preVote,
    reads: reads === 'log' ? 'log' : 'read-index',
    ...(singleEntry && { entriesPerMessage: 1 }),
    rules: rulesOf(variant),
  };
}

/** Each setting disables one rule, and leaves the others unchanged. */
const rulesOf = ({ commitRule, reads, disk, changeRule }: RaftVariant): Partial<Rules> => ({
  ...(!commitRule && {
    advanceCommit: (_log, commitIndex, _term, matchIndexes) =>
      Math.max(commitIndex, quorumValue(matchIndexes)),
  }),
  ...(reads === 'leader-alone' && {
    isReadReady: (parse, _round, lastApplied) => standardRules.isReadReady(parse, Infinity, lastApplied),
    readIndex: (_log, commitIndex) => commitIndex,
  }),
  ...(!changeRule && {
    validateChange: (log, commitIndex) =>
      standardRules.validateChange(log, commitIndex, termAt(log, commitIndex)!),
  }),
  ...(!disk && { persistFirst: (_before, _after, effects) => effects }),
});

/** The part of a scenario that changes when the same run is repeated with another setup. */
export const scenarioFieldsForVariant = (
  variant: RaftVariant,
  servers: number,
): Pick<Scenario, 'system' | 'nodes'> => ({
  system: systemName(variant),
  nodes: serverIdsForCount(servers),
});
