import { describe, expect, it } from 'vitest';
import { parseScenario, runScenario } from '../../sim/index.ts';
import { raftSystem } from '../../systems/raft/index.ts';
import { describeLane, timeFormatter, truncateLanes } from './lanes.ts';
import { placeLabels } from './label-placement.ts';
import { lanesFromTrace } from './from-trace.ts';
import { cutLinkLines, layOutLanes, visibleTimeRange } from './layout.ts';
import { raftDescription } from '../../systems/raft/description/index.ts';

const system = raftSystem({ servers: ['n1', 'n2', 'n3'], preVote: false });
const { trace } = runScenario(
  system,
  parseScenario(
    `seed 1
    latency 10ms
    fire election of n1
    at 50ms client ana sends set x 1 to n1
    at 120ms crash n3
    until 200ms`,
    system,
  ),
);
const { lanes, messages } = lanesFromTrace(trace, {
  names: { ana: 'Ana’s phone', n1: 'n1', n3: 'n3' },
  time: [40, 200],
  cellOfReply: () => 'done',
  cellsOfState: (state) =>
    raftDescription
      .state(state)
      .cells!.map(({ label, isCommitted }) => ({ words: label, isPending: !isCommitted })),
  labelMessage: (_, { role, to, changesLane }) =>
    role !== 'message' || (to === 'n3' && changesLane) ? '' : undefined,
});
const [ana, n1, n3] = lanes;

describe('the lanes of a run', () => {
  it('show log entries as layers, and mark when they’re committed', () => {
    const payment = n1!.bands.filter(({ words }) => words === 'x=1');
    expect(
      payment.map(({ from, isPending, isNewlyDurable, layer }) => [from, isPending, isNewlyDurable, layer]),
    ).toEqual([
      [60, true, false, { nth: 1, of: 2 }],
      [80, false, true, { nth: 1, of: 2 }],
    ]);
  });

  it('show a client waiting for its response', () => {
    expect(ana!.bands.map(({ from, to, words }) => [from, to, words])).toEqual([
      [50, 90, 'waits'],
      [90, 200, 'done'],
    ]);
  });

  it('keep showing the log of a node that is down', () => {
    expect(n3!.downtime).toEqual([[120, 200]]);
    expect(n3!.bands.some(({ words, to }) => words === 'x=1' && to === 200)).toBe(true);
  });

  it('show the messages that a demo labels, and which of them are replies', () => {
    expect(messages.map(({ from, to, at, isReply }) => [from, to, ...at, isReply])).toEqual([
      ['Ana’s phone', 'n1', 50, 60, false],
      ['n1', 'n3', 60, 70, false],
      ['n1', 'Ana’s phone', 80, 90, true],
    ]);
  });

  it('can show roles as a row of bands, which ends when the server crashes', () => {
    const options = { names: { n1: 'n1', n3: 'n3' }, cellsOfState: () => '', roles: raftDescription };
    const roles = lanesFromTrace(trace, { ...options, time: [0, 200] }).lanes.map(({ bands }) =>
      bands.map(({ from, to, words, tone }) => [from, to, words, tone]),
    );
    expect(roles).toEqual([[[20, 200, 'leader, term 1', 'leader']], [[0, 120, 'follower', 'follower']]]);
  });

  it('hide what happens after a given time', () => {
    const [client, , server] = truncateLanes({ lanes, messages }, 70).lanes;
    expect(client!.bands.map(({ from, to }) => [from, to])).toEqual([[50, 70]]);
    expect(server!.downtime).toEqual([]);
  });

  it('use the colors of outcomes where a demo asks for them', () => {
    const cellOfReply = () => ({ words: 'rejected', tone: 'wrong' as const });
    const [client] = lanesFromTrace(trace, { names: { ana: 'Ana' }, time: [40, 200], cellOfReply }).lanes;
    expect(client!.bands.at(-1)).toMatchObject({ words: 'rejected', tone: 'wrong' });
  });

  it('have a text alternative', () => {
    expect(describeLane(ana!, timeFormatter([40, 200]))).toBe(
      'Ana’s phone: waits from 50 ms; done from 90 ms.',
    );
  });
});

it('draws one line for a partition, and names a cut link between lanes that are not adjacent', () => {
  const linesOf = (fault: string) => {
    const { trace } = runScenario(system, parseScenario(`seed 1\nat 50ms ${fault}\nuntil 400ms`, system));
    const figure = lanesFromTrace(trace, { names: { n1: 'n1', n2: 'n2', n3: 'n3' }, time: [0, 100] });
    const layout = layOutLanes(figure, [0, 100], 756);
    return cutLinkLines(figure.lanes, layout).map(({ text, from, y }) => [
      text,
      layout.timeAt(from),
      layout.lanes.findIndex((lane) => lane.y > y),
    ]);
  };
  expect(linesOf('partition n1 n2 | n3')).toEqual([['partition', 50, 2]]);
  expect(linesOf('cut n1 <-> n3')).toEqual([['n1–n3 link cut', 50, 1]]);
});

it('zooms so that what has happened fills 80% of the axis', () => {
  expect(visibleTimeRange([100, 1_100], 180)).toEqual([100, 200]);
  expect(visibleTimeRange([100, 1_100], 1_000)).toEqual([100, 1_100]);
});

it('puts a label that is too long for its band beside it, or else in a footnote', () => {
  const bands = Array.from({ length: 30 }, (_, nth) => ({ from: nth, to: nth + 1, words: `payment ${nth}` }));
  const figure = { lanes: [{ name: 'bank', bands }], messages: [] };
  const { labels, footnotes } = placeLabels(figure, layOutLanes(figure, [0, 30], 356), 30);
  const beside = labels.filter(({ pointsTo }) => pointsTo);
  expect(beside).not.toEqual([]);
  expect([...beside, ...footnotes].map(({ text }) => text).toSorted()).toEqual(
    bands.map(({ words }) => words).toSorted(),
  );
});
