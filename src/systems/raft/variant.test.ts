import { describe, expect, it } from 'vitest';
import {
  standardVariant,
  parseVariantName,
  serverIdsForCount,
  systemName,
  type RaftVariant,
} from './variant.ts';
import { systemFor } from './systems.ts';

const variants: readonly RaftVariant[] = [2, 3, null].flatMap((members) =>
  [true, false].flatMap((commitRule) =>
    [true, false].flatMap((preVote) =>
      (['read-index', 'log', 'leader-alone'] as const).flatMap((reads) =>
        [true, false].flatMap((disk) =>
          [true, false].flatMap((singleEntry) =>
            [true, false].map((changeRule) => ({
              members,
              commitRule,
              preVote,
              reads,
              disk,
              changeRule,
              singleEntry,
            })),
          ),
        ),
      ),
    ),
  ),
);

describe('the name of a system', () => {
  it('says which rules apply, and can be parsed', () => {
    expect(systemName(standardVariant)).toBe('raft');
    expect(systemName({ ...standardVariant, commitRule: false, members: 3 })).toBe(
      'raft-of-3-without-commit-rule',
    );
    for (const variant of variants) expect(parseVariantName(systemName(variant))).toEqual(variant);
    expect(new Set(variants.map(systemName)).size).toBe(variants.length);
  });

  it.each(['quorum', 'raft2', 'raft-without', 'raft-without-commit-rules', 'raft-of-', 'raft-'])(
    'is not %s',
    (system) => {
      expect(parseVariantName(system)).toBeUndefined();
      expect(() => systemFor({ system, nodes: [] })).toThrow(`There is no Raft system called “${system}”.`);
    },
  );
});

describe('the system of a scenario', () => {
  it('has the servers of the scenario, or three by default', () => {
    expect(systemFor({ system: 'raft', nodes: [] }).nodes).toEqual(['n1', 'n2', 'n3']);
    expect(systemFor({ system: '', nodes: serverIdsForCount(5) }).nodes).toHaveLength(5);
  });
});
