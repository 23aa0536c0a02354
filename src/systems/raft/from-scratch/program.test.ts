import { expect, it } from 'vitest';
import { createWorld } from '../../../sim/index.ts';
import { keyValueStore } from '../key-value.ts';
import { formatData } from './format.ts';
import type { Host } from './host.ts';
import { hostedProgram } from './program.ts';

/** Runs `act` in a step of n1, which can crash before its `nth` save. Returns n1's host after a restart. */
function restartAfter(act: (host: Host) => unknown, nth?: number): Host {
  let latest: Host;
  class Server {
    constructor(host: Host) {
      latest = host;
    }
    status = () => ({ term: 0, isLeader: false });
    onTimer = () => act(latest);
    onMessage() {}
    onRequest() {}
  }
  const world = createWorld({ seed: 1, nodes: { n1: hostedProgram(() => Server, keyValueStore, 10) } });
  world.run();
  if (nth) world.do({ kind: 'crash', node: 'n1', point: { before: 'persist', nth } });
  world.do({ kind: 'fire', node: 'n1', timer: 'test' });
  world.run();
  for (const kind of ['crash', 'restart'] as const) world.do({ kind, node: 'n1' });
  return latest!;
}

const request = { clientId: 'Ana', seq: 1, command: 'add x 5' };

it('saves copies, keeps null, and deletes a key for undefined', () => {
  const { load } = restartAfter(({ save }) => {
    const log = [{ term: 1 }];
    save('log', log);
    log[0]!.term = 2;
    save('vote', null);
    save('old', 1);
    save('old', undefined);
  });
  expect(['log', 'vote', 'old'].map(load)).toEqual([[{ term: 1 }], null, undefined]);
});

it('keeps only the saves before a power failure', () => {
  const keys = ['a', 'b', 'c'];
  const { load } = restartAfter(({ save }) => keys.forEach((key) => save(key, 1)), 3);
  expect(keys.map(load)).toEqual([1, 1, undefined]);
});

it('restarts with an empty state machine, and restores sessions from a snapshot', () => {
  const host = restartAfter(({ apply, save, snapshot }) => [apply(1, request), save('snapshot', snapshot())]);
  expect(host.read({ ...request, command: 'get x' })).toEqual({ kind: 'done', output: null });
  host.restore(host.load('snapshot')!);
  expect(host.apply(2, request)).toEqual({ kind: 'done', output: 5 });
  expect(() => host.restore(host.load('snapshot')!)).toThrow('up to entry 1 after applying entry 2');
});

it.each<[string, (host: Host) => unknown]>([
  ['needs entry 1', (host) => host.apply(2, request)],
  ['as onRequest received it', (host) => host.apply(1, 'add x 5' as never)],
  ['received n9', (host) => host.send('n9', {})],
  ['not NaN', (host) => host.send('n1', { index: NaN })],
  ['Map or Set', (host) => host.save('votes', { votes: new Set() })],
  ['received 300 and 150', (host) => host.setTimer('election', 300, 150)],
  ['host.snapshot returned', (host) => host.restore('')],
  ['can’t be async', async () => {}],
])('explains a wrong call: %s', (message, act) => {
  expect(() => restartAfter(act)).toThrow(message);
});

it('prints maps, circular objects and the fields after a long list', () => {
  const role = { next: new Map([['n2', 1]]), log: [1, 2, 3, 4, 5].map((term) => ({ term })), commit: 2 };
  expect(formatData(Object.assign(role, { role }), 2)).toBe(
    '{next={n2=1} log=[{term=1}, …3 more, {term=5}] commit=2 role=…}',
  );
});
