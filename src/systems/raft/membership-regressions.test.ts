/** Bugs that a comparison with etcd/raft's source found. See test/conformance/README.md. */
import { describe, expect, it } from 'vitest';
import { historyOf, parseScenario, runScenario } from '../../sim/index.ts';
import { raftSystem, type RaftClusterOptions } from './cluster.ts';
import { observe } from './server-view.ts';

/** Runs a script in which n1 is elected first and every message takes 5 ms. */
function run(options: RaftClusterOptions, script: string) {
  const system = raftSystem(options);
  const scenario = parseScenario(`latency 5ms\nfire election of n1\n${script}`, system);
  const { world, trace, checkResult } = runScenario(system, scenario);
  expect(checkResult).toEqual({ kind: 'ok' });
  return {
    view: (node: string) => observe(world.state(node))!,
    state: (node: string) => world.state(node),
    responseTo: (client: string) =>
      historyOf(trace).findLast((call) => call.client === client)?.response?.reply,
  };
}

describe('a leader that was added earlier, and restarts before its own removal is committed', () => {
  // Only n2 has the removal. n1 needs n2's vote, but has the shorter log, so only n2 can win.
  it('still runs for election, although its commit index is back before its addition', () => {
    const { responseTo } = run(
      { servers: ['n1', 'n2'], members: ['n1'] },
      `at 50ms client admin sends add n2 to n1
       at 150ms client admin sends transfer to n2 to n1
       at 400ms cut n2 -> n1
       client admin sends remove n2 to n2
       at 420ms crash n2
       at 430ms restart n2
       heal everything
       at 500ms client c1 sends set x 1 to n1
       until 3s`,
    );
    expect(responseTo('c1')).toEqual({ kind: 'done', output: 1 });
  });
});

describe('a request for a membership that the leader already has', () => {
  const servers = ['n1', 'n2', 'n3', 'n4'];

  it('is not acknowledged by a deposed leader, whose configuration is stale', () => {
    const { responseTo, state } = run(
      { servers, members: ['n1', 'n2', 'n3'], preVote: false, electionTimeout: [500, 600] },
      `at 100ms cut n1 <-> n2
       cut n1 <-> n3
       at 260ms fire election of n2
       at 295ms client lea sends add n4 to n2
       at 350ms client max sends remove n4 to n1
       until 2s`,
    );
    expect(responseTo('lea')).toEqual({ kind: 'done', output: servers });
    expect(responseTo('max')).toEqual({ kind: 'done', output: ['n1', 'n2', 'n3'] });
    expect(state('n2')).toMatchObject({ members: ['n1', 'n2', 'n3'] });
  });
});

describe('a quorum check right after a server is added', () => {
  it('does not depose the leader before the new server could respond', () => {
    const { view } = run(
      { servers: ['n1', 'n2'], members: ['n1'] },
      `at 100ms client admin sends add n2 to n1
       at 107ms fire election of n1
       until 1s`,
    );
    expect(view('n1')).toMatchObject({ role: 'leader', currentTerm: 1 });
  });

  it('is the only one that the leader passes if the new server never responds', () => {
    const { view } = run(
      { servers: ['n1', 'n2'], members: ['n1'] },
      `crash n2
       at 100ms client admin sends add n2 to n1
       at 107ms fire election of n1
       until 410ms`,
    );
    expect(view('n1').role).not.toBe('leader');
  });
});
