/** Apache Kafka: a topic with one partition, replicated to all three brokers. */
import { execFile } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { promisify } from 'node:util';
import kafkajs, { type Admin, type Kafka, type Producer } from 'kafkajs';
import {
  serverPort,
  serverNumbers,
  type LabLogEntry,
  type OpenEngine,
  type RunEnvironment,
  type SubscribeToLog,
} from '../engine-interface.ts';
import { java, kafkaLibraries, prerequisitePath } from '../prerequisites.ts';
import { serverFolder, createServerGroup } from '../server-group.ts';
import { pollUntil } from '../wait.ts';

const topic = 'commands';

export const open: OpenEngine = (environment, processes) => {
  const running = createServerGroup(environment, processes, () => ({
    command: prerequisitePath(java),
    args: ['-Xmx256m', '-XX:+UseSerialGC', ...classpathOptions(), 'kafka.Kafka', 'server.properties'],
  }));
  const client = clientOf(environment);
  const admin = client.admin();

  return {
    async start(server) {
      if (server === undefined) {
        await Promise.all(serverNumbers.map((each) => format(environment, each)));
        serverNumbers.forEach(running.start);
        await pollUntil('a connection', () => admin.connect().then(() => true));
        await pollUntil('three brokers', async () => (await admin.describeCluster()).brokers.length === 3);
        const topics = [{ topic, numPartitions: 1, replicationFactor: 3 }];
        await admin.createTopics({ waitForLeaders: true, topics });
      } else {
        running.start(server);
        await pollUntil('the server to catch up', async () => (await partition(admin)).isr.includes(server));
      }
    },
    append: batchingProducer(client),
    async leader() {
      const { leader } = await partition(admin);
      return leader > 0 ? leader : null;
    },
    kill: running.kill,
    stop: running.stop,
  };
};

export const subscribe: SubscribeToLog = async (environment, replica, onEntry) => {
  const consumer = clientOf(environment, replica).consumer({
    groupId: `replica-${replica}`,
    sessionTimeout: 6_000,
    heartbeatInterval: 500,
    maxWaitTimeInMs: 100,
  });
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({
    autoCommit: false,
    async eachMessage({ message }) {
      onEntry(Number(message.offset), JSON.parse(String(message.value)) as LabLogEntry);
    },
  });
};

const classpathOptions = () => ['-XX:TieredStopAtLevel=1', '-cp', `${prerequisitePath(kafkaLibraries)}/*`];

/** Writes a broker's configuration and formats its storage, which Kafka requires before the first start. */
async function format(environment: RunEnvironment, server: number): Promise<void> {
  const folder = serverFolder(environment, server);
  const settings = {
    'process.roles': 'broker,controller',
    'node.id': server,
    'controller.quorum.voters': serverNumbers
      .map((each) => `${each}@127.0.0.1:${serverPort(environment, each, 1)}`)
      .join(),
    'controller.listener.names': 'CONTROLLER',
    listeners: `PLAINTEXT://127.0.0.1:${serverPort(environment, server)},CONTROLLER://127.0.0.1:${serverPort(environment, server, 1)}`,
    'log.dirs': 'data',
    // An acknowledged command is on at least two brokers.
    'min.insync.replicas': 2,
    'default.replication.factor': 3,
    'offsets.topic.replication.factor': 3,
    'offsets.topic.num.partitions': 1,
    'transaction.state.log.replication.factor': 3,
    'transaction.state.log.num.partitions': 1,
    'group.initial.rebalance.delay.ms': 0,
    'broker.session.timeout.ms': 3_000,
    'broker.heartbeat.interval.ms': 500,
  };
  mkdirSync(folder, { recursive: true });
  writeFileSync(
    `${folder}/server.properties`,
    Object.entries(settings)
      .map(([key, value]) => `${key}=${value}\n`)
      .join(''),
  );
  const cluster = Buffer.from('lockstep-cluster').toString('base64url');
  const args = ['kafka.tools.StorageTool', 'format', '-t', cluster, '-c', 'server.properties'];
  await promisify(execFile)(prerequisitePath(java), [...classpathOptions(), ...args], { cwd: folder });
}

/**
 * A client that tries broker `first` first. It retries for up to 25 seconds, which is longer than an election
 * takes.
 */
function clientOf(environment: RunEnvironment, first = 1) {
  const others = serverNumbers.filter((server) => server !== first);
  return new kafkajs.Kafka({
    brokers: [first, ...others].map((server) => `127.0.0.1:${serverPort(environment, server)}`),
    logLevel: kafkajs.logLevel.NOTHING,
    connectionTimeout: 1_000,
    requestTimeout: 5_000,
    retry: { initialRetryTime: 50, maxRetryTime: 250, retries: 100 },
  });
}

async function partition(admin: Admin) {
  const { topics } = await admin.fetchTopicMetadata({ topics: [topic] });
  return topics[0]!.partitions[0]!;
}

/**
 * KafkaJS sends one request per call, so this batches the commands that arrive while a request is in flight.
 */
function batchingProducer(client: Kafka): (entry: LabLogEntry) => Promise<void> {
  let waiting: LabLogEntry[] = [];
  let sent = Promise.resolve();
  let next: Promise<void> | undefined;
  let producer: Promise<Producer> | undefined;
  const send = async () => {
    next = undefined;
    const messages = waiting.map((entry) => ({ partition: 0, value: JSON.stringify(entry) }));
    waiting = [];
    try {
      producer ??= connect(client);
      await (await producer).send({ topic, acks: -1, messages });
    } catch (error) {
      // Brokers accept an idempotent producer's batches only in sequence, and after a failure the next
      // sequence number is unknown.
      producer = undefined;
      throw error;
    }
  };
  return (entry) => {
    waiting.push(entry);
    // A failed request must not block the next one.
    if (!next) sent = next = sent.catch(() => {}).then(send);
    return next;
  };
}

async function connect(client: Kafka): Promise<Producer> {
  const producer = client.producer({
    idempotent: true,
    maxInFlightRequests: 1,
    allowAutoTopicCreation: false,
  });
  await producer.connect();
  return producer;
}
