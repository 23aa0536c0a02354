import { expect, it } from 'vitest';
import { buildSequence } from '../figures/sequence/build-sequence.ts';

import type { TraceEvent } from '../sim/trace/trace.ts';
import type { ReplicaHistory } from './replica.ts';
import { measureDowntimeAndThroughput } from './downtime-and-throughput.ts';
import { labRunToTrace } from './lab-run-to-trace.ts';
import type { LabRunHistory } from './run-with-faults.ts';
import { labDescription } from './description.ts';

/**
 * A hundred commands, one every 10 ms. After the 50th, n2 is killed, and nothing is acknowledged for 3
 * seconds. Each replica applies a command 1 ms before its acknowledgment.
 */
const startedAt = 1_000_000;
const killed = startedAt + 495;
const acknowledged = Array.from({ length: 100 }, (_, id) => {
  const sent = startedAt + 10 * id + (id > 50 ? 3_000 : 0);
  return {
    id,
    command: id,
    sent: id === 50 ? startedAt + 500 : sent,
    at: (id === 50 ? startedAt + 3_500 : sent) + 5,
  };
});
const history: ReplicaHistory = {
  loggedTwice: 0,
  steps: acknowledged.map(({ id, at }) => ({ id, position: id + 1, at: at - 1, outcome: 'done', state: '' })),
};
const run: LabRunHistory = {
  acknowledged,
  histories: [history, history, history],
  serverEvents: [
    { kind: 'lead', server: 2, at: startedAt },
    { kind: 'kill', servers: [2], at: killed },
    { kind: 'lead', server: 3, at: killed + 3_100 },
    { kind: 'start', servers: [2], at: startedAt + 3_700 },
    { kind: 'caught-up', servers: [2], at: startedAt + 3_800 },
  ],
};

const trace = labRunToTrace(run);
const { events } = trace;
const pick = <Kind extends TraceEvent['kind']>(kind: Kind) =>
  events.filter((event): event is Extract<TraceEvent, { kind: Kind }> => event.kind === kind);

it('shows the first and the last commands, and those around every event', () => {
  expect(pick('invoke').map(({ request }) => request - 1)).toEqual([
    ...[0, 1, 2, 3],
    ...[48, 49, 50, 51],
    ...[58, 59, 60, 61],
    ...[68, 69, 70, 71],
    ...[78, 79, 80, 81],
    ...[96, 97, 98, 99],
  ]);
});

it('sends each command to the server that led when it was stored', () => {
  const to = Object.fromEntries(pick('invoke').map(({ request, to }) => [request - 1, to]));
  expect(to).toMatchObject({ 49: 'n2', 50: 'n3', 51: 'n3' });
});

it('shows a command that waits for a new leader', () => {
  const invoked = pick('invoke').find(({ request }) => request === 51)!;
  const returned = pick('return').find(({ request }) => request === 51)!;
  expect([invoked.at, returned.at]).toEqual([500, 3_505]);
});

it('keeps events in the order of time, and lets every message arrive once, after it was sent', () => {
  expect(events.map(({ at }) => at)).toEqual(events.map(({ at }) => at).toSorted((a, b) => a - b));
  const sent = pick('send').map(({ id }) => id);
  expect(
    pick('deliver')
      .map(({ id }) => id)
      .toSorted((a, b) => a - b),
  ).toEqual(sent.toSorted((a, b) => a - b));
  for (const { id } of pick('send')) {
    const place = (kind: string) =>
      events.findIndex((event) => event.kind === kind && 'id' in event && event.id === id);
    expect(place('send')).toBeLessThan(place('deliver'));
  }
});

it('shows when a server crashes, becomes leader and restarts', () => {
  expect(pick('crash')).toMatchObject([{ node: 'n2', at: 495 }]);
  expect(pick('start').at(-1)).toMatchObject({ node: 'n2', at: 3_700 });
  // The lab saw the new leader at 3,595 ms, but a command was stored earlier.
  const { rows, initial, columnOf } = buildSequence(trace, labDescription);
  expect(['n1', 'n2', 'n3'].map((node) => initial[columnOf.get(node)!]!.role)).toEqual([
    'follower',
    'leader',
    'follower',
  ]);
  const changes = rows.flatMap(({ at, steps }) =>
    steps.flatMap(({ node, before, after }) =>
      before === after ? [] : `${at} ${node} ${after.status ?? after.role}`,
    ),
  );
  expect(changes).toEqual(['495 n2 down', '3504 n3 leader', '3700 n2 follower']);
});

it('measures the gap after the kill, and the throughput outside it', () => {
  expect(measureDowntimeAndThroughput(run)).toEqual({ downtimeMs: 3_010, perSecond: 102 });
});
