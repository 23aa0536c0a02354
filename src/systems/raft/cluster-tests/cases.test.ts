import { describe, expect, it } from 'vitest';
import { send } from '../../../sim/index.ts';
import { isRead, keyValueStore, raftServer } from '../index.ts';
import { standardRules, type Rules } from '../rules.ts';
import { checkCluster, type AnyServer } from './check-cluster.ts';
import { firstFailureMessage } from './testing.ts';
import { clusterTestRandom, clusterTestCases } from './cases.ts';

const createServer = (rules: Partial<Rules> = {}): AnyServer =>
  raftServer(keyValueStore, { isRead, preVote: false, rules });

describe('the cluster tests find', () => {
  it.each<[bug: string, found: RegExp, rules: Partial<Rules>]>([
    ['two votes of one server', /whichever minority/, { grantVote: () => true }],
    [
      'a leader that backs up one by one',
      /one term at a time/,
      {
        progressAfter: (log, before, outcome) =>
          outcome.success
            ? standardRules.progressAfter(log, before, outcome)
            : { ...before, nextIndex: Math.max(before.matchIndex + 1, before.nextIndex - 1) },
      },
    ],
    ['a reply before the write', /power fails/, { persistFirst: (_before, _after, effects) => effects }],
  ])('%s', (_, title, rules) => {
    expect(firstFailureMessage(clusterTestCases, title, createServer(rules))).not.toBe('');
  });
});

it('a run that the linearizability check can’t decide is reported as unknown', () => {
  // A single server appends, commits and compacts an entry in one step, so the checker never sees its log. On
  // this server, each read adds 1.
  const countingServer: AnyServer = raftServer(
    {
      ...keyValueStore,
      apply(values, command) {
        const { state, output } = keyValueStore.apply(values, command);
        return { state: isRead(command) ? keyValueStore.apply(state, 'add x 1').state : state, output };
      },
    },
    { snapshotAfter: 1 },
  );
  const checkResult = checkCluster(countingServer, { servers: 1, seed: 1, rerunHint: '' }, (trial) => {
    const submitEach = (command: (index: number) => string, count: number) =>
      Array.from({ length: count }, (_, index) => trial.submit(command(index), { client: `c${index}` }));
    trial.awaitResponses(submitEach((index) => `set x ${index * 10}`, 12));
    trial.awaitResponses(submitEach(() => 'get x', 2));
  });
  expect(checkResult).toEqual({
    kind: 'unknown',
    message: expect.stringContaining('Send fewer concurrent commands'),
  });
});

describe('a failure message', () => {
  it('contains the shortest run that fails in the same way, and a link to it', () => {
    const message = firstFailureMessage(
      clusterTestCases,
      /repeated server failures$/,
      createServer({ grantVote: () => true }),
      40,
    );
    expect(message).toMatch(
      /^With seed \d+: .+\nMinimal reproduction \(\d+ of \d+ lines, found in \d+ runs\):\n( +\d+ms .+\n)+(At the end, n\d .+\n)+Again\.\nOpen in the cluster lab: \/lab\/#lab=0\.\S+$/,
    );
  });

  it('contains the original script if something did not happen, and none if the script is empty', () => {
    const message = firstFailureMessage(
      clusterTestCases,
      /keeps it while/,
      createServer({ hasWon: () => false }),
    );
    expect(message).toMatch(
      /^With seed 1: After 2000 ms there is no leader, although a majority is connected\.\n(At the end, n\d is a \w+ in term \d+, with commitIndex 0\. Log: empty\n){3}Again\.\nOpen in/,
    );
  });

  it('appears before a flood of messages takes too long', () => {
    const server = createServer();
    const echoing: AnyServer = {
      ...server,
      step(state, input) {
        const { state: after, effects } = server.step(state, input);
        const echo = input.kind === 'message' ? [send(input.from, input.message)] : [];
        return { state: after, effects: [...effects, ...echo, ...echo] };
      },
    };
    expect(firstFailureMessage(clusterTestCases, /keeps it while/, echoing)).toMatch(
      /^With seed 1: The run exceeded 10000 events by \d+ ms/,
    );
  });

  it('contains the error that the program threw', () => {
    const faulty: AnyServer = {
      init: () => ({ role: 'follower', currentTerm: 0, log: [], commitIndex: 0 }),
      step() {
        throw new RangeError('no such term');
      },
    };
    const { drive, ...trial } = clusterTestCases[0]!;
    const run = () =>
      checkCluster(faulty, { ...trial, seed: 3, rerunHint: '' }, (it) => drive(it, clusterTestRandom(3)));
    expect(run).toThrow(/^With seed 3: n\d threw while handling its start event: RangeError: no such term/);
    expect(run).toThrow(expect.objectContaining({ cause: expect.anything() }));
  });
});
