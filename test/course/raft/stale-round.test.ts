import { describe, expect, it } from 'vitest';
import { repoRoot } from '../../../src/lib/node/repo-root.ts';
import { readText } from '../../../src/lib/node/read-text.ts';
import { parseScenario, runScenario } from '../../../src/sim/index.ts';
import { clusterWithBug } from '../../../src/systems/raft/hunts/inject-bug.ts';
import { clusterOptionsFor } from '../../../src/systems/raft/variant.ts';
import { echoesEveryRound } from './planted-bugs/clients.ts';

const text = readText(`${repoRoot}/src/systems/raft/scenarios/round-of-an-earlier-term.scenario`);
const options = clusterOptionsFor(parseScenario(text));

describe('a heartbeat that is delayed until its sender leads a later term', () => {
  it.each(Array.from({ length: 20 }, (_, nth) => nth + 1))('confirms no read with seed %i', (seed) => {
    const system = clusterWithBug(options);
    expect(runScenario(system, { ...parseScenario(text, system), seed }).checkResult.kind).toBe('ok');
  });

  const buggy = clusterWithBug(options, { wrap: echoesEveryRound });

  it('violates an invariant if the follower echoes its round', () => {
    expect(runScenario(buggy, parseScenario(text, buggy)).failure?.message).toContain(
      'n1 counts round 20 as acknowledged by n2',
    );
  });

  it('then causes a stale read, if the invariant does not stop the run', () => {
    const unchecked = { ...buggy, invariant: undefined };
    expect(runScenario(unchecked, parseScenario(text, buggy)).failure?.message).toMatch(/c3’s “get x”.* 1,/);
  });
});
