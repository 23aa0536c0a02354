import { describe, expect, it } from 'vitest';
import { messagesOf, spansOf, stateOf, type Trace } from '../../sim/index.ts';
import { startOfRun, playheadAfterEvents, playheadAt } from '../playhead.ts';
import { faultFreeScript, indexedRaftTrace, runRaftCluster, faultyScript } from '../testing.ts';
import { indexTrace, type IndexedTrace } from '../trace-index.ts';
import { clusterFrameAt, findNode, type ClusterFrame } from './frame.ts';

const frame = (indexedTrace: IndexedTrace, time: number): ClusterFrame =>
  clusterFrameAt(indexedTrace, playheadAt(indexedTrace, time));
const flying = (frame: ClusterFrame, from: string, to: string) =>
  frame.flights.filter(({ flight }) => flight.from === from && flight.to === to);
/** The index of the first event that loses a message between two nodes. */
const lossOf = (trace: Trace, from: string, to: string) =>
  trace.events.findIndex((event) => event.kind === 'lose' && event.node === from && event.to === to);

describe('at any moment of a run', () => {
  const trace = runRaftCluster(3, faultyScript);
  const indexedTrace = indexTrace(trace);
  const events = trace.events.map((_, index) => index + 1);

  it('every node has its last state from the trace', () => {
    for (const event of events)
      for (const { name, status, state } of clusterFrameAt(
        indexedTrace,
        playheadAfterEvents(indexedTrace, event),
      ).nodes)
        if (status !== 'down') expect(state).toBe(stateOf(trace, name, event - 1));
  });

  it('the messages in flight are those that were sent and have not ended', () => {
    const messages = [...messagesOf(trace).values()];
    for (const event of events) {
      const { flights } = clusterFrameAt(indexedTrace, playheadAfterEvents(indexedTrace, event));
      const sent = messages.filter(
        ({ sent, ends }) => sent < event && !ends.some(({ index }) => index < event),
      );
      const drawn = new Set(flights.map(({ flight }) => flight.id));
      // A message that will be lost disappears where it is lost, which may be before the trace reports it.
      for (const { id, ends } of sent) if (ends[0]?.lost == null) expect(drawn).toContain(id);
      for (const { flight, status } of flights)
        if (status !== 'lost') expect(sent.map(({ id }) => id)).toContain(flight.id);
    }
  });

  it('nodes are down or paused, and links are cut, exactly as the trace says', () => {
    const spans = spansOf(trace);
    for (const event of events) {
      const { time, nodes, cuts } = clusterFrameAt(indexedTrace, playheadAfterEvents(indexedTrace, event));
      const isNow = ({ from, until }: { from: number; until: number | null }) =>
        from < time && (until === null || until > time);
      for (const span of spans.filter(isNow)) {
        if (span.kind === 'cut')
          expect(cuts.map(({ from, to }) => `${from} ${to}`)).toContain(`${span.sender} ${span.receiver}`);
        else expect(nodes.find(({ name }) => name === span.node)!.status).toBe(span.kind);
      }
    }
  });

  it('no message has moved backwards, or past its end', () => {
    const [travels] = indexedTrace.index.flights.filter(({ end }) => end?.lost === null && end.at - 8 > 0);
    let last = 0;
    for (let time = travels!.sentAt; time < travels!.end!.at; time += 0.5) {
      const found = frame(indexedTrace, time).flights.find(({ flight }) => flight === travels);
      expect(found!.progress).toBeGreaterThanOrEqual(last);
      last = found!.progress;
    }
    expect(last).toBeGreaterThan(0.9);
    expect(last).toBeLessThanOrEqual(1);
  });

  it('indexing a trace incrementally gives the same frames as indexing it whole', () => {
    let grown: IndexedTrace | undefined;
    for (let count = 0; count <= trace.events.length; count += 97)
      grown = indexTrace({ ...trace, events: trace.events.slice(0, count) }, grown);
    grown = indexTrace(trace, grown);
    expect(grown.steps).toEqual(indexedTrace.steps);
    for (const event of events.filter((event) => event % 50 === 0))
      expect(clusterFrameAt(grown, playheadAfterEvents(grown, event))).toEqual(
        clusterFrameAt(indexedTrace, playheadAfterEvents(indexedTrace, event)),
      );
  });

  it('older frames do not change when the run continues', () => {
    const short = indexTrace({ ...trace, events: trace.events.slice(0, 200) });
    const steps = [...short.steps];
    indexTrace(trace, short);
    expect(short.steps).toEqual(steps);
    expect(clusterFrameAt(short, { event: 9_999, time: short.until }).event).toBe(200);
  });

  it('two branches of one run do not affect each other', () => {
    const past = indexTrace({ ...trace, events: trace.events.slice(0, 200) });
    const one = indexTrace(trace, past);
    const events = [...trace.events.slice(0, 200), { at: 9_000, kind: 'crash', node: 'n1' } as never];
    const other = indexTrace({ ...trace, events }, past);
    expect(findNode(frame(other, 9_000), 'n1')!.status).toBe('down');
    expect(one.steps).toEqual(indexedTrace.steps);
  });
});

describe('a server', () => {
  const indexedTrace = indexedRaftTrace(3, `${faultFreeScript}until 400ms`);

  it('is not started before the first event', () => {
    expect(
      clusterFrameAt(indexedTrace, startOfRun).nodes.map(({ status, server }) => [status, server]),
    ).toEqual([
      ['down', null],
      ['down', null],
      ['down', null],
    ]);
  });

  it('that is a candidate has its votes', () => {
    const { server, role } = findNode(frame(indexedTrace, 105), 'n1')!;
    expect(role).toBe('candidate');
    expect(server).toMatchObject({ currentTerm: 1, votedFor: 'n1', votes: ['n1'] });
  });

  it('that is the leader has matchIndex and nextIndex, and its followers have its name', () => {
    const now = frame(indexedTrace, 399);
    expect(findNode(now, 'n1')!.server).toMatchObject({
      role: 'leader',
      commitIndex: 3,
      lastApplied: 3,
      matchIndex: { n2: 3, n3: 3 },
      nextIndex: { n2: 4, n3: 4 },
    });
    expect(findNode(now, 'n2')!.server).toMatchObject({ leader: 'n1', matchIndex: null, votes: [] });
  });

  it('that is down shows its last state, and has no role and no timer', () => {
    const down = findNode(
      frame(indexedRaftTrace(3, `${faultFreeScript}at 300ms crash n1\nuntil 350ms`), 320),
      'n1',
    )!;
    expect(down).toMatchObject({ status: 'down', role: null, timers: [] });
    expect(down.server!.log.entries).toHaveLength(3);
  });

  it('has its running timers', () => {
    const start = frame(indexedTrace, 50);
    for (const { timers } of start.nodes) {
      expect(timers).toHaveLength(1);
      expect(timers[0]).toMatchObject({ name: 'election', setAt: 0 });
    }
    const [leads, follows] = [
      findNode(frame(indexedTrace, 390), 'n1')!,
      findNode(frame(indexedTrace, 390), 'n2')!,
    ];
    expect(leads.timers.map(({ name }) => name)).toContain('heartbeat');
    expect(follows.timers.map(({ name }) => name)).toEqual(['election']);
  });

  it('written by a learner may store its role as a string and its log as a list', () => {
    const state = {
      role: 'leader',
      currentTerm: 2,
      votedFor: 'n1',
      log: [{ term: 1, command: 'x' }],
      commitIndex: 1,
      lastApplied: 0,
      nextIndex: { n2: 2 },
      matchIndex: { n2: 1 },
    };
    const events = [{ at: 0, kind: 'start', node: 'n1', disk: {}, state }] as const;
    const learners = indexTrace({
      version: 1,
      seed: 1,
      nodes: ['n1', 'n2'],
      clients: [],
      script: [],
      events,
      omitted: 0,
    });
    expect(findNode(frame(learners, 0), 'n1')!.server).toMatchObject({
      role: 'leader',
      nextIndex: { n2: 2 },
      lastApplied: 0,
      log: { base: { index: 0 } },
    });
  });
});

describe('a message', () => {
  it('is half way when half of its time has passed', () => {
    const indexedTrace = indexedRaftTrace(3, `${faultFreeScript}until 400ms`);
    const [vote] = flying(frame(indexedTrace, 105), 'n1', 'n2');
    expect(vote).toMatchObject({ progress: 0.5, status: 'in-flight', opacity: 1 });
  });

  it('that is lost by chance ends on its way, and fades', () => {
    const indexedTrace = indexedRaftTrace(3, `lose message 1 from n1 to n2\n${faultFreeScript}until 400ms`);
    const shown = (time: number) => flying(frame(indexedTrace, time), 'n1', 'n2')[0];
    expect(shown(100)).toMatchObject({ progress: 0, status: 'lost', opacity: 1 });
    expect(shown(107)!.progress).toBeLessThan(0.5);
    expect(shown(107)!.opacity).toBeLessThan(1);
    expect(shown(119)).toBeUndefined();
  });

  it('whose receiver is down is lost when it gets there', () => {
    const indexedTrace = indexedRaftTrace(3, `${faultFreeScript}at 95ms crash n2\nuntil 400ms`);
    expect(flying(frame(indexedTrace, 105), 'n1', 'n2')[0]).toMatchObject({
      progress: 0.5,
      status: 'in-flight',
    });
    expect(flying(frame(indexedTrace, 110), 'n1', 'n2')[0]).toMatchObject({ progress: 1, status: 'lost' });
  });

  it('stops where the link is cut', () => {
    const indexedTrace = indexedRaftTrace(3, `${faultFreeScript}at 90ms cut n1 -> n2\nuntil 400ms`);
    expect(flying(frame(indexedTrace, 104), 'n1', 'n2')[0]!.progress).toBeCloseTo(0.4);
    expect(flying(frame(indexedTrace, 108), 'n1', 'n2')[0]).toMatchObject({ progress: 0.5, status: 'lost' });
  });

  it('that has already passed the cut is lost where it is', () => {
    const trace = runRaftCluster(3, `${faultFreeScript}at 108ms cut n1 -> n2\nuntil 400ms`);
    const indexedTrace = indexTrace(trace);
    expect(lossOf(trace, 'n1', 'n2')).toBeGreaterThan(0);
    expect(flying(frame(indexedTrace, 109), 'n1', 'n2')[0]).toMatchObject({ progress: 0.8, status: 'lost' });
  });

  it('waits at a paused node until it resumes', () => {
    const indexedTrace = indexedRaftTrace(
      3,
      `${faultFreeScript}at 90ms pause n2\nat 180ms resume n2\nuntil 400ms`,
    );
    expect(flying(frame(indexedTrace, 105), 'n1', 'n2')[0]).toMatchObject({
      progress: 0.5,
      status: 'in-flight',
    });
    for (const time of [115, 150, 179])
      expect(flying(frame(indexedTrace, time), 'n1', 'n2')[0]).toMatchObject({
        progress: 1,
        status: 'queued',
      });
    expect(frame(indexedTrace, 181).flights.filter(({ status }) => status === 'queued')).toEqual([]);
  });

  it('is queued while its receiver syncs', () => {
    const slow = 'at 300ms syncs take 100ms on n1\nat 400ms client d sends set z 3 to n1\n';
    const indexedTrace = indexedRaftTrace(
      3,
      `${faultFreeScript}${slow}at 420ms client e sends set z 4 to n1\nuntil 600ms`,
    );
    const asked = ({ flights }: ClusterFrame) => flights.filter(({ flight }) => flight.role === 'request');
    expect(asked(frame(indexedTrace, 435))).toMatchObject([
      { progress: 1, status: 'queued', flight: { from: 'e' } },
    ]);
  });

  it('that the network duplicates is shown twice', () => {
    const indexedTrace = indexedRaftTrace(
      3,
      `duplicate message 1 from n1 to n2 after 15ms\n${faultFreeScript}until 400ms`,
    );
    expect(flying(frame(indexedTrace, 105), 'n1', 'n2').map(({ flight }) => flight.copy)).toEqual([
      false,
      true,
    ]);
    const [copy, ...rest] = flying(frame(indexedTrace, 115), 'n1', 'n2');
    expect(copy!.flight.copy).toBe(true);
    expect(rest).toEqual([]);
  });

  it('never arrives if the run ends first', () => {
    const trace = runRaftCluster(3, `${faultFreeScript}until 104ms`);
    const indexedTrace = indexTrace(trace, undefined, 150);
    const [open] = flying(
      clusterFrameAt(indexedTrace, { event: trace.events.length, time: 149 }),
      'n1',
      'n2',
    );
    expect(open).toMatchObject({ status: 'in-flight' });
    expect(open!.progress).toBeLessThan(1);
  });
});

describe('a client', () => {
  it('has a pending request until it receives the response', () => {
    const indexedTrace = indexedRaftTrace(3, `${faultFreeScript}until 400ms`);
    expect(frame(indexedTrace, 205).pendingRequests).toMatchObject([{ client: 'c' }]);
    expect(frame(indexedTrace, 399).pendingRequests).toEqual([]);
  });
});
