import { describe, expect, it } from 'vitest';
import {
  createWorld,
  type Intervention,
  type Program,
  type Script,
  type PartialFaults,
  type Trace,
} from '../../../sim/index.ts';
import { redirectTarget, type ClientReply, type RedirectReply } from '../request.ts';
import { journal } from '../journal-machine.ts';
import type { SequencerMessage } from './messages.ts';
import { sequencedReplica, type ReplicaState } from './replica.ts';
import { standby } from './standby.ts';
import { sequencer, type SequencerOptions } from './sequencer.ts';

const receivers = ['r1', 'r2', 'r3'];

interface RunOptions {
  readonly seed?: number;
  readonly options?: Partial<SequencerOptions>;
  readonly faults?: PartialFaults;
  readonly script?: Script<string>;
  readonly until?: number;
}

/** Runs a sequencer with ten requests from two clients, one every 20 ms, and a script of faults. */
function run({ seed = 1, options, faults, script = [], until = 3_000 }: RunOptions) {
  const requests: Script<string> = Array.from({ length: 10 }, (_, index) => ({
    at: 10 + 20 * index,
    intervention: {
      kind: 'request',
      client: index % 2 ? 'bo' : 'ana',
      to: 'sequencer',
      command: `c${index}`,
    },
  }));
  const node = sequencer({ receivers, ...options });
  const replica = sequencedReplica(journal);
  const nodes: Record<string, Program<unknown, SequencerMessage, string, ClientReply | RedirectReply>> = {
    sequencer: node,
    ...(options?.standby !== undefined && { [options.standby]: standby(sequencer({ receivers })) }),
    ...Object.fromEntries(receivers.map((name) => [name, replica])),
  };
  const world = createWorld({
    seed,
    nodes,
    faults,
    clients: { retryAfter: 150, maxAttempts: 30, redirect: redirectTarget },
    script: [...requests, ...script],
  });
  world.run({ until });
  const replicas = receivers.map((name) => world.state(name) as ReplicaState<readonly string[], number>);
  return { world, logs: replicas.map(({ machine }) => machine), trace: world.trace() };
}

const at = (time: number, ...what: Intervention<string>[]): Script<string> =>
  what.map((each) => ({ at: time, intervention: each }));
const fire = (node: string, timer: string): Intervention<string> => ({ kind: 'fire', node, timer });
const crash = (node: string): Intervention<string> => ({ kind: 'crash', node });
const restart = (node: string): Intervention<string> => ({ kind: 'restart', node });
/** The standby is promoted while the sequencer is still running, and a client sends it a request. */
const splitBrain = [
  ...at(95, fire('standby', 'promote')),
  ...at(105, { kind: 'request', client: 'cy', to: 'standby', command: 'c10' }),
];
const returns = ({ events }: Trace) => events.filter(({ kind }) => kind === 'return').length;
const notes = ({ events }: Trace) => events.flatMap((event) => (event.kind === 'note' ? [event.text] : []));
const unreliableNetwork: PartialFaults = { network: { loss: 0.2, duplication: 0.2, reordering: 0.3 } };

describe('a sequencer', () => {
  it.each([1, 2, 3, 4, 5, 6, 7, 8])(
    'gives all replicas one order, although the network loses, repeats and reorders messages (seed %i)',
    (seed) => {
      const { logs, trace } = run({ seed, faults: unreliableNetwork });
      expect(logs[0]).toHaveLength(10);
      expect(new Set(logs.map(String)).size).toBe(1);
      expect(returns(trace)).toBe(10);
    },
  );

  it('stops all progress while it is down, and continues from its journal after a restart', () => {
    const down = run({ script: at(95, crash('sequencer')), until: 900 });
    expect(down.logs[0]!.length).toBeLessThan(10);
    const { logs, trace } = run({
      script: [...at(95, crash('sequencer')), ...at(400, restart('sequencer'))],
    });
    expect(logs[0]).toHaveLength(10);
    expect(new Set(logs.map(String)).size).toBe(1);
    expect(returns(trace)).toBe(10);
  });

  it('sends every entry to a replica that restarts without any', () => {
    const { logs } = run({ script: [...at(150, crash('r3')), ...at(1_000, restart('r3'))] });
    expect(logs[2]).toEqual(logs[0]);
    expect(logs[2]).toHaveLength(10);
  });
});

describe('a burst', () => {
  const burst = (commands: number) =>
    Array.from({ length: commands }, (_, index) =>
      at(100, { kind: 'request', client: `c${index % 5}`, to: 'sequencer', command: `b${index}` }),
    ).flat();

  it('of many requests in one millisecond gets the same order on every replica, without gaps', () => {
    const { logs, trace } = run({ script: burst(200), faults: unreliableNetwork });
    expect(logs[0]).toHaveLength(210);
    expect(new Set(logs.map(String)).size).toBe(1);
    expect(returns(trace)).toBe(210);
  });
});

describe('a sequencer without gating', () => {
  const options = { standby: 'standby' } as const;
  /** The sequencer crashes right after it publishes an entry that its standby never receives. */
  const failover = [
    ...at(85, { kind: 'cut', from: 'sequencer', to: 'standby', directions: 'both' }),
    ...at(140, crash('sequencer')),
    ...at(300, fire('standby', 'promote')),
  ];

  it('gives two requests the same number after a failover, because the standby lacks a published entry', () => {
    const { trace, logs } = run({ options, script: failover });
    expect(notes(trace).some((text) => text.includes('a different request with sequence number'))).toBe(true);
    expect(new Set(logs.flat()).size).toBeLessThan(10);
  });

  it('lets replicas diverge if only some of them received the first request with that number', () => {
    const { logs } = run({
      options,
      script: [...at(85, { kind: 'cut', from: 'sequencer', to: 'r3', directions: 'both' }), ...failover],
    });
    expect(logs[2]).not.toEqual(logs[0]);
  });

  it('creates two orders if its standby is promoted while it is still running', () => {
    const { trace } = run({ options, script: splitBrain });
    expect(notes(trace).some((text) => text.includes('a different request with sequence number'))).toBe(true);
  });
});

describe('a gating sequencer', () => {
  const options = { standby: 'standby', gating: true } as const;

  it('loses no published entry in a failover', () => {
    for (let time = 80; time <= 200; time += 7) {
      const { logs, trace } = run({
        options,
        faults: { network: { latency: { kind: 'uniform', from: 1, to: 30 } } },
        script: [...at(time, crash('sequencer')), ...at(time + 100, fire('standby', 'promote'))],
      });
      expect(new Set(logs[0]).size, `crash at ${time}`).toBe(10);
      expect(new Set(logs.map(String)).size, `crash at ${time}`).toBe(1);
      expect(returns(trace)).toBe(10);
    }
  });

  it('publishes nothing while its standby is down, until the operator lets it continue alone', () => {
    const standbyCrash = at(5, crash('standby'));
    expect(run({ options, script: standbyCrash }).logs[0]).toHaveLength(0);
    expect(
      run({ options, script: [...standbyCrash, ...at(500, fire('sequencer', 'ungate'))] }).logs[0],
    ).toHaveLength(10);
  });

  it('creates no second order if its standby is promoted while it is still running', () => {
    const { logs, trace } = run({ options, script: splitBrain });
    expect(new Set(logs.map(String)).size).toBe(1);
    expect(notes(trace).filter((text) => text.includes('another request'))).toEqual([]);
  });
});
