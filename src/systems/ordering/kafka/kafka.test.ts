import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  createWorld,
  type Intervention,
  type NodeId,
  type Program,
  type Script,
  type PartialFaults,
} from '../../../sim/index.ts';
import { broker, type BrokerState } from './broker.ts';
import { consumer, type ConsumerState } from './consumer.ts';
import { controller, type ControllerState } from './controller.ts';
import type { KafkaMessage } from './messages.ts';
import { producer, type KeyedCommand, type ProducerOptions } from './producer.ts';
import { createTopicConfig, type TopicConfig } from './topic-config.ts';

interface RunOptions {
  readonly seed?: number;
  readonly topic?: Partial<TopicConfig>;
  readonly options?: ProducerOptions;
  readonly faults?: PartialFaults;
  readonly requests?: number;
  readonly keyOf?: (index: number) => string;
  readonly script?: Script<KeyedCommand>;
  readonly until?: number;
}

/** Runs a topic. A client sends a request to a producer every 20 ms, and two replicas read all partitions. */
function run(setting: RunOptions = {}) {
  const { seed = 1, options, faults, requests = 10, keyOf = () => 'k', script = [], until = 4_000 } = setting;
  const topic = createTopicConfig(setting.topic);
  const nodes: Record<NodeId, Program<unknown, KafkaMessage, KeyedCommand, unknown>> = {
    gateway: producer(topic, options),
    ...Object.fromEntries(topic.brokers.map((name) => [name, broker(topic)])),
    controller: controller(topic),
    r1: consumer(topic),
    r2: consumer(topic),
  };
  const requestLines = Array.from({ length: requests }, (_, index) => ({
    at: 100 + 20 * index,
    intervention: {
      kind: 'request' as const,
      client: 'ana',
      to: 'gateway',
      command: { key: keyOf(index), command: `c${index}` },
    },
  }));
  const world = createWorld({
    seed,
    nodes,
    // The operating system still flushes the records of a broker whose process crashes.
    faults: { disk: { unsynced: 'kept' }, ...faults },
    script: [...requestLines, ...script],
  });
  world.run({ until });
  const trace = world.trace();
  return {
    trace,
    acknowledged: trace.events.flatMap((event) => (event.kind === 'return' ? [event.request] : [])),
    seen: (replica: string) => (world.state(replica) as ConsumerState).applied,
    broker: (name: string) => world.state(name) as BrokerState,
    partition: (name: string, partition = 0) => (world.state(name) as BrokerState).partitions[partition]!,
    metadata: (partition = 0) => (world.state('controller') as ControllerState).partitions[partition]!,
  };
}

const at = (time: number, ...what: Intervention<KeyedCommand>[]): Script<KeyedCommand> =>
  what.map((each) => ({ at: time, intervention: each }));
const crash = (node: NodeId): Intervention<KeyedCommand> => ({ kind: 'crash', node });
const restart = (node: NodeId): Intervention<KeyedCommand> => ({ kind: 'restart', node });
const cut = (from: NodeId, to: NodeId, directions: 'one' | 'both' = 'both'): Intervention<KeyedCommand> => ({
  kind: 'cut',
  from,
  to,
  directions,
});
const commands = (count: number) => Array.from({ length: count }, (_, index) => `c${index}`);

describe('a partition', () => {
  it('gives all consumers the same records in the order of the leader’s log', () => {
    const { seen, acknowledged, partition, metadata } = run();
    expect(acknowledged).toHaveLength(10);
    expect(seen('r1')).toEqual(commands(10));
    expect(seen('r2')).toEqual(commands(10));
    for (const name of ['b1', 'b2', 'b3']) expect(partition(name)).toMatchObject({ highWatermark: 10 });
    expect(metadata()).toMatchObject({ leader: 'b1', leaderEpoch: 0, isr: ['b1', 'b2', 'b3'] });
  });

  it('hides records from consumers until every in-sync replica has them, for any acks', () => {
    const { seen, acknowledged, partition } = run({
      options: { acks: 1 },
      script: at(50, cut('b2', 'b1'), cut('b3', 'b1')),
      until: 300,
    });
    expect(acknowledged.length).toBeGreaterThan(5);
    expect(partition('b1').records.length).toBeGreaterThan(5);
    expect(seen('r1')).toEqual([]);
  });

  it('removes a follower that does not catch up from the ISR, and adds it again when it does', () => {
    const pause = at(90, { kind: 'pause', node: 'b3' });
    const heartbeats = { topic: { brokerSessionTimeout: 10_000 } };
    const whilePaused = run({ ...heartbeats, script: pause, until: 1_500 });
    expect(whilePaused.metadata().isr).toEqual(['b1', 'b2']);
    expect(whilePaused.seen('r1')).toEqual(commands(10));
    const after = run({ ...heartbeats, script: [...pause, ...at(1_500, { kind: 'resume', node: 'b3' })] });
    expect([...after.metadata().isr].sort()).toEqual(['b1', 'b2', 'b3']);
    expect(after.partition('b3').records).toHaveLength(10);
  });
});

describe('across partitions', () => {
  const keyOf = (index: number) => (index % 2 ? 'abc' : '21');
  const slow = at(90, { kind: 'network', link: { from: 'r1', to: 'b1', directions: 'both' }, faults: { latency: { kind: 'constant', ms: 120 } } }); // oxfmt-ignore

  it('there is no order: a consumer may see a later record first', () => {
    const { seen } = run({ topic: { partitions: 2 }, keyOf, script: slow });
    expect(seen('r1')).not.toEqual(commands(10));
    expect([...seen('r1')].sort()).toEqual(commands(10));
    expect(seen('r1')).not.toEqual(seen('r2'));
  });

  it('the records of one key keep their order', () => {
    const { seen } = run({ topic: { partitions: 2 }, keyOf, script: slow });
    for (const parity of [0, 1]) {
      const ofOneKey = (all: readonly string[]) => all.filter((each) => Number(each.slice(1)) % 2 === parity);
      expect(ofOneKey(seen('r1'))).toEqual(ofOneKey(commands(10)));
    }
  });
});

describe('when the leader crashes', () => {
  /** The leader is cut off from its followers for a moment, and then crashes. */
  const leaderCrash = [...at(190, cut('b1', 'b2'), cut('b1', 'b3')), ...at(255, crash('b1'))];

  it('acks=1 loses records that were acknowledged', () => {
    const { acknowledged, seen, metadata } = run({ options: { acks: 1 }, script: leaderCrash });
    expect(metadata().leader).toBe('b2');
    expect(acknowledged).toHaveLength(10);
    expect(seen('r1').length).toBeLessThan(10);
    expect(seen('r2')).toEqual(seen('r1'));
  });

  it('acks=all loses none', () => {
    const { acknowledged, seen } = run({ script: leaderCrash });
    expect(acknowledged).toHaveLength(10);
    expect(seen('r1')).toEqual(commands(10));
  });

  it('and restarts, it deletes the records that only it has', () => {
    const { partition, trace } = run({
      options: { acks: 1 },
      script: [...leaderCrash, ...at(1_500, { kind: 'heal-all' }, restart('b1'))],
    });
    const notes = trace.events.flatMap((event) => (event.kind === 'note' ? [event.text] : []));
    expect(notes.some((text) => text.startsWith('truncates its log'))).toBe(true);
    expect(partition('b1').records).toEqual(partition('b2').records);
  });
});

describe('with too few in-sync replicas', () => {
  const followersCrash = at(50, crash('b2'), crash('b3'));

  it('acks=all is rejected under min.insync.replicas', () => {
    const { acknowledged, trace, partition } = run({
      topic: { minInsyncReplicas: 2 },
      script: followersCrash,
      requests: 0,
    });
    expect(acknowledged).toEqual([]);
    expect(partition('b1').leadership.isr).toEqual(['b1']);
    const later = run({
      topic: { minInsyncReplicas: 2 },
      script: [
        ...followersCrash,
        ...at(900, { kind: 'request', client: 'bo', to: 'gateway', command: { key: 'k', command: 'x' } }),
      ],
      requests: 0,
    });
    const errors = later.trace.events.flatMap((event) =>
      event.kind === 'send' && event.role === 'message' ? [event.message as KafkaMessage] : [],
    );
    expect(errors).toContainEqual(
      expect.objectContaining({ kind: 'produced', error: 'NOT_ENOUGH_REPLICAS' }),
    );
    expect(later.acknowledged).toEqual([]);
    expect(later.partition('b1').records).toEqual([]);
    expect(trace.omitted).toBe(0);
  });

  it('acks=1 is not rejected, and its records stay invisible', () => {
    const { acknowledged, seen, partition } = run({
      topic: { minInsyncReplicas: 2 },
      options: { acks: 1 },
      script: followersCrash,
    });
    expect(acknowledged).toHaveLength(10);
    expect(partition('b1').records).toHaveLength(10);
    expect(seen('r1')).toEqual([]);
  });

  it('acks=all waits for the current ISR, which is the leader alone when min.insync.replicas is 1', () => {
    const { acknowledged, partition } = run({ script: followersCrash });
    expect(acknowledged).toHaveLength(10);
    expect(partition('b1')).toMatchObject({ highWatermark: 10, leadership: { isr: ['b1'] } });
  });

  /** Two brokers crash, and the third stores records alone. Then it crashes too, and one of the first two restarts. */
  const rollingCrashes = [...followersCrash, ...at(1_000, crash('b1')), ...at(1_500, restart('b2'))];

  it('there is no leader while the last in-sync broker is down', () => {
    const { metadata, acknowledged, seen } = run({ script: rollingCrashes });
    expect(metadata()).toMatchObject({ leader: null, isr: ['b1'] });
    expect(acknowledged).toHaveLength(10);
    expect(seen('r1')).toEqual(commands(10));
  });

  it('an unclean election restores the partition without the acknowledged records', () => {
    const { metadata, acknowledged, partition } = run({
      topic: { uncleanLeaderElection: true },
      script: rollingCrashes,
    });
    expect(metadata()).toMatchObject({ leader: 'b2', isr: ['b2'] });
    expect(acknowledged).toHaveLength(10);
    expect(partition('b2').records).toEqual([]);
  });
});

describe('a producer whose acknowledgment is lost', () => {
  const lostAck = at(95, { kind: 'lose', from: 'b1', to: 'gateway', nth: 1 });

  it('stores its record once if it is idempotent', () => {
    expect(run({ script: lostAck }).seen('r1')).toEqual(commands(10));
  });

  it('stores it twice if it is not', () => {
    const { seen } = run({ options: { acks: 'all', idempotent: false }, script: lostAck });
    expect(seen('r1').filter((each) => each === 'c0')).toHaveLength(2);
  });

  it('is not recognized after a restart, so the application’s retry is stored as a new record', () => {
    const retry = {
      kind: 'request',
      client: 'bo',
      to: 'gateway',
      command: { key: 'k', command: 'pay' },
    } as const;
    const { seen } = run({
      requests: 0,
      script: [
        ...at(100, retry),
        ...at(300, crash('gateway')),
        ...at(350, restart('gateway')),
        ...at(400, retry),
      ],
    });
    expect(seen('r1')).toEqual(['pay', 'pay']);
  });
});

describe('a producer that loses a record', () => {
  const lostOne = at(95, { kind: 'lose', from: 'gateway', to: 'b1', nth: 3 });

  it('keeps the order of its records if it is idempotent', () => {
    expect(run({ script: lostOne, requests: 6 }).seen('r1')).toEqual(commands(6));
  });

  it('reorders its records if it is not idempotent and has several in flight', () => {
    const { seen } = run({ options: { acks: 'all', idempotent: false }, script: lostOne, requests: 6 });
    expect(seen('r1').indexOf('c2')).toBeGreaterThan(seen('r1').indexOf('c3'));
  });

  it('may not use acks=1 if it is idempotent', () => {
    expect(() => producer(createTopicConfig(), { acks: 1, idempotent: true })).toThrow(RangeError);
  });
});

describe('acks=all with two in-sync replicas and clean elections', () => {
  it('loses, repeats and reorders nothing despite crashes, cuts and message loss', () => {
    const node = fc.constantFrom('b1', 'b2', 'b3');
    const other = fc.constantFrom('b1', 'b2', 'b3', 'controller', 'gateway', 'r1');
    const fault = fc.oneof(
      fc.record({
        kind: fc.constantFrom('crash' as const, 'restart' as const, 'pause' as const, 'resume' as const),
        node,
      }),
      fc
        .tuple(node, other)
        .filter(([from, to]) => from !== to)
        .map(([from, to]) => cut(from, to, 'one')),
      fc.constant({ kind: 'heal-all' as const }),
    );
    const scripts: fc.Arbitrary<Script<KeyedCommand>> = fc.array(
      fc.record({ at: fc.integer({ min: 0, max: 2_000 }), intervention: fault }),
      {
        minLength: 5,
        maxLength: 25,
      },
    );
    const recovery = at(
      2_200,
      { kind: 'heal-all' },
      ...['b1', 'b2', 'b3'].flatMap((name): Intervention<KeyedCommand>[] => [
        restart(name),
        { kind: 'resume', node: name },
      ]),
    );
    // The application’s requests arrive in order, so that the test covers only the producer and the brokers.
    const reliableClientLink = at(0, {
      kind: 'network',
      link: { from: 'ana', to: 'gateway', directions: 'both' },
      faults: { loss: 0, duplication: 0, reordering: 0 },
    });
    const safety = fc.property(fc.nat(10_000), scripts, (seed, script) => {
      const { seen, acknowledged, partition } = run({
        seed,
        topic: { minInsyncReplicas: 2 },
        faults: { disk: { unsynced: 'kept' }, network: { loss: 0.05, duplication: 0.05, reordering: 0.1 } },
        requests: 60,
        script: [...reliableClientLink, ...script, ...recovery],
        until: 9_000,
      });
      expect(acknowledged).toHaveLength(60);
      expect(seen('r1')).toEqual(commands(60));
      expect(seen('r2')).toEqual(seen('r1'));
      for (const name of ['b1', 'b2', 'b3']) expect(partition(name).highWatermark).toBe(60);
    });
    // A follower joins the ISR while a record is committed without it, and then becomes the leader.
    const joinsTooEarly = [
      ...at(907, cut('b1', 'b2', 'one')),
      ...at(940, crash('b1')),
      ...at(0, cut('b3', 'gateway', 'one')),
    ];
    fc.assert(safety, { numRuns: 60, seed: 20261124, examples: [[6836, joinsTooEarly]] });
  });
});
