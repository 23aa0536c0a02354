import { describe, expect, it } from 'vitest';
import { ExpandableArrayBuffer } from '../buffer.ts';
import type { Application } from '../cluster.ts';
import type { Cluster, ClusteredService } from '../service.ts';
import { echoProtocol, EchoService } from '../services/echo.ts';
import { runCluster } from '../testing.ts';

/** Schedules and cancels timers on request: `schedule 7 900`, `cancel 7`. It records which timers fired, and at which cluster time. */
const timers: Application = {
  service: () => {
    let cluster: Cluster;
    const service: Partial<ClusteredService> & { readonly fired: [number, number][] } = {
      fired: [],
      onStart: (given, image) => {
        cluster = given;
        image?.poll((buffer, offset) => {
          service.fired.push(...(JSON.parse(buffer.getStringAscii(offset)) as [number, number][]));
        }, 1);
      },
      onSessionMessage: (_session, _timestamp, buffer, offset) => {
        const [verb, id, deadline] = buffer.getStringAscii(offset + 8).split(' ');
        if (verb === 'schedule') cluster.scheduleTimer(Number(id), Number(deadline));
        else cluster.cancelTimer(Number(id));
      },
      onTimerEvent: (correlationId, timestamp) => void service.fired.push([correlationId, timestamp]),
      onTakeSnapshot: (publication) => {
        const { buffer, length } = textOf(JSON.stringify(service.fired));
        publication.offer(buffer, 0, length);
      },
    };
    return Object.assign(new EchoService(), service);
  },
  protocol: echoProtocol,
};

function textOf(text: string) {
  const buffer = new ExpandableArrayBuffer();
  return { buffer, length: buffer.putStringAscii(0, text) };
}

const requestLine = (at: number, command: string) => `at ${at}ms client ana sends "${command}" to client`;
const entries = ({ members }: ReturnType<typeof runCluster>) =>
  members[0]!.log.filter(({ kind }) => kind === 'TimerEvent');
const fired = ({ members }: ReturnType<typeof runCluster>) =>
  members.map(({ service }) => (service as { readonly fired: readonly [number, number][] }).fired);

describe('a timer of the cluster', () => {
  it('fires once on every member, at the same log entry, and not before its deadline', () => {
    const run = runCluster(timers, [requestLine(500, 'schedule 7 900'), 'until 1500ms']);
    expect(entries(run)).toMatchObject([{ correlationId: 7, timestamp: 900 }]);
    expect(fired(run)).toEqual(Array(3).fill([[7, 900]]));
    expect(run.members.map((member) => member.timers)).toEqual([[], [], []]);
  });

  it('fires as soon as possible if its deadline has already passed', () => {
    const run = runCluster(timers, [requestLine(500, 'schedule 7 100'), 'until 1s']);
    const [[, timestamp]] = fired(run)[0]! as [[number, number]];
    expect(timestamp).toBeGreaterThanOrEqual(500);
    expect(timestamp).toBeLessThan(600);
  });

  it('is moved when it is scheduled again', () => {
    const run = runCluster(timers, [
      requestLine(500, 'schedule 7 700'),
      requestLine(600, 'schedule 7 1000'),
      'until 1500ms',
    ]);
    expect(fired(run)).toEqual(Array(3).fill([[7, 1_000]]));
  });

  it('does not fire when it is canceled', () => {
    const run = runCluster(timers, [
      requestLine(500, 'schedule 7 700'),
      requestLine(600, 'cancel 7'),
      'until 1500ms',
    ]);
    expect(entries(run)).toEqual([]);
  });

  it('still fires if it is canceled too late: its event is already in the log', () => {
    const run = runCluster(timers, [
      requestLine(500, 'schedule 7 700'),
      requestLine(685, 'cancel 7'),
      'until 1500ms',
    ]);
    expect(fired(run)).toEqual(Array(3).fill([[7, 700]]));
  });

  it('that is moved too late remains only on the leader, unless the service schedules it again', () => {
    const moved = [requestLine(500, 'schedule 7 720'), requestLine(690, 'schedule 7 1000')];
    expect(() => runCluster(timers, [...moved, 'until 900ms'])).toThrow(
      /member 1 has no timer, and member 0 has timer 7 due at 1000/,
    );
  });

  it('is lost on the followers if it has the id of a timer that was canceled too late', () => {
    const again = [
      requestLine(500, 'schedule 7 720'),
      requestLine(690, 'cancel 7'),
      requestLine(800, 'schedule 7 1000'),
    ];
    expect(() => runCluster(timers, [...again, 'until 900ms'])).toThrow(
      /member 1 has no timer, and member 0 has timer 7 due at 1000/,
    );
    const another = [...again.slice(0, 2), requestLine(800, 'schedule 8 1000')];
    expect(fired(runCluster(timers, [...another, 'until 1500ms'])).map((each) => each.at(-1))).toEqual(
      Array(3).fill([8, 1_000]),
    );
  });

  it('survives the leader: the next one appends its event to the log', () => {
    const run = runCluster(timers, [
      requestLine(500, 'schedule 7 900'),
      'at 600ms stop m0',
      'at 1500ms restart m0',
      'until 2s',
    ]);
    expect(entries(run)).toMatchObject([{ correlationId: 7, leadershipTermId: 1 }]);
    expect(new Set(fired(run).map((each) => JSON.stringify(each))).size).toBe(1);
  });

  it('is in the snapshot, and fires after all members have restarted from it', () => {
    const all = ['m0', 'm1', 'm2'];
    const run = runCluster(timers, [
      requestLine(500, 'schedule 7 1500'),
      'at 600ms fire snapshot of m0',
      ...all.map((member) => `at 700ms stop ${member}`),
      ...all.map((member) => `at 800ms restart ${member}`),
      'until 2s',
    ]);
    expect(run.notes.filter((text) => text.includes('snapshot at position'))).toHaveLength(3);
    expect(fired(run)).toEqual(Array(3).fill([[7, 1_500]]));
  });
});
