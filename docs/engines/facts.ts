/**
 * Facts about third-party software that can change between releases: defaults, versions and known failures. Lessons print
 * them with `<Fact>` and `<Facts>` (src/plugins/markdown/engine-facts.ts), so a new release needs only one edit, here.
 */
export interface Fact {
  /** Markdown that fits into a table cell or a sentence. It can contain another `<Fact>`. */
  readonly says: string;
  readonly source: Source;
  readonly known: Known;
}

/** The version on which the fact was tested (`ran`), or whose documentation or source code states it (`read`). */
export type Known = { readonly ran: string } | { readonly read: string };

export interface Source {
  readonly title: string;
  readonly url: string;
  /** The date on which the facts were last checked against this source, as YYYY-MM-DD. */
  readonly checked: string;
}

const etcd: Known = { ran: '3.7.4' };
const kafka: Known = { ran: '4.4.0' };
const librdkafka: Known = { ran: '2.16.0' };
const nats: Known = { ran: '2.15.1' };
const aeron: Known = { ran: '1.51.0' };
const postgres: Known = { ran: '19.0' };

const etcdGuarantees: Source = {
  title: 'API guarantees',
  url: 'https://etcd.io/docs/v3.6/learning/api_guarantees/',
  checked: '2026-12-22',
};
const kafkaDesign: Source = {
  title: 'Design',
  url: 'https://kafka.apache.org/42/design/design/',
  checked: '2026-12-22',
};
const natsSync: Source = {
  title: 'sync_interval',
  url: 'https://docs.nats.io/reference/config/jetstream/sync_interval',
  checked: '2026-12-22',
};
const aeronArchive: Source = {
  title: 'Archive.java',
  url: 'https://github.com/aeron-io/aeron/blob/1.51.0/aeron-archive/src/main/java/io/aeron/archive/Archive.java',
  checked: '2026-12-26',
};
const kafkaEligible: Source = {
  title: 'Eligible Leader Replicas',
  url: 'https://kafka.apache.org/42/operations/eligible-leader-replicas',
  checked: '2026-12-22',
};
const aeronConsensus: Source = {
  title: 'ConsensusModule.java',
  url: 'https://github.com/aeron-io/aeron/blob/1.51.0/aeron-cluster/src/main/java/io/aeron/cluster/ConsensusModule.java',
  checked: '2026-12-26',
};

const librdkafkaSettings: Source = {
  title: 'Configuration properties',
  url: 'https://github.com/confluentinc/librdkafka/blob/master/CONFIGURATION.md',
  checked: '2026-12-26',
};

const kafkaSettings = (of: string): Source => ({
  title: `${of} configs`,
  url: `https://kafka.apache.org/42/configuration/${of.toLowerCase()}-configs/`,
  checked: '2026-12-22',
});

/** Keyed by topic (the `about` attribute, which `<Facts>` prints as a column heading), then by engine. */
export const facts: Readonly<Record<string, Readonly<Record<string, Fact>>>> = {
  'acknowledges a write when': {
    etcd: {
      known: { read: '3.6' },
      says: 'a majority has flushed it to disk',
      source: etcdGuarantees,
    },
    Kafka: {
      known: { read: '4.2' },
      says: 'all in-sync replicas have it in the page cache',
      source: kafkaDesign,
    },
    'NATS JetStream': {
      known: { read: '2.15' },
      says: 'a majority has it in the page cache',
      source: natsSync,
    },
    'Aeron Cluster': {
      known: { read: '1.51.0' },
      says: 'a majority has it in the page cache',
      source: aeronArchive,
    },
  },
  'a cluster-wide power failure loses': {
    etcd: { known: { read: '3.6' }, says: 'nothing', source: etcdGuarantees },
    Kafka: {
      known: { read: '4.2' },
      says: 'writes not yet flushed to disk',
      source: kafkaDesign,
    },
    'NATS JetStream': {
      known: { read: '2.15' },
      says: 'up to two minutes of writes',
      source: natsSync,
    },
    'Aeron Cluster': {
      known: { read: '1.51.0' },
      says: 'writes not yet flushed to disk',
      source: aeronArchive,
    },
  },
  'setting that syncs first': {
    'NATS JetStream': {
      known: nats,
      says: '`sync_interval: always`',
      source: natsSync,
    },
    'Aeron Cluster': {
      known: aeron,
      says: '`aeron.archive.file.sync.level=1` with `aeron.archive.catalog.file.sync.level=1`',
      source: aeronArchive,
    },
  },
  'default of `acks`': {
    Kafka: {
      known: kafka,
      says: 'has used `all` since version 3.0',
      source: kafkaSettings('Producer'),
    },
    Sarama: {
      known: { ran: '1.62.0' },
      says: 'waits only for the leader',
      source: {
        title: 'config.go',
        url: 'https://github.com/IBM/sarama/blob/main/config.go',
        checked: '2026-12-22',
      },
    },
  },
  'default of `min.insync.replicas`': {
    Kafka: { known: kafka, says: '1', source: kafkaSettings('Topic') },
  },
  'default of `default.replication.factor`': {
    Kafka: { known: kafka, says: '1', source: kafkaSettings('Broker') },
  },
  'default of `enable.idempotence`': {
    Kafka: {
      known: kafka,
      says: 'on by default',
      source: kafkaSettings('Producer'),
    },
    librdkafka: {
      known: librdkafka,
      says: 'off by default',
      source: librdkafkaSettings,
    },
  },
  'default of `isolation.level`': {
    Kafka: {
      known: kafka,
      says: 'the Java client’s default',
      source: kafkaSettings('Consumer'),
    },
    librdkafka: {
      known: librdkafka,
      says: 'librdkafka’s default',
      source: librdkafkaSettings,
    },
  },
  'setting for Java’s partitioner': {
    librdkafka: {
      known: librdkafka,
      says: '`partitioner=murmur2_random`',
      source: librdkafkaSettings,
    },
  },
  'saves a reader’s place': {
    Kafka: {
      known: kafka,
      says: 'every five seconds',
      source: kafkaSettings('Consumer'),
    },
  },
  'takes a silent broker for dead': {
    Kafka: {
      known: kafka,
      says: 'after nine seconds',
      source: kafkaSettings('Broker'),
    },
  },
  'known failures': {
    PostgreSQL: {
      known: { read: '12.3' },
      says: 'By default, the primary replicates <Fact engine="PostgreSQL" about="streams to a standby" />, so a failover can lose acknowledged writes. In 12.3, serializable isolation allowed some transactions that it should have aborted.',
      source: {
        title: 'Jepsen, 2020',
        url: 'https://jepsen.io/analyses/postgresql-12.3',
        checked: '2026-12-22',
      },
    },
    etcd: {
      known: { read: '3.5.2' },
      says: 'In 3.5.0 to 3.5.2, a crash under load could leave one member’s data inconsistent with the others.',
      source: {
        title: 'postmortem, 2022',
        url: 'https://github.com/etcd-io/etcd/blob/main/Documentation/postmortems/v3.5-data-inconsistency.md',
        checked: '2026-12-22',
      },
    },
    Kafka: {
      known: { read: '4.2' },
      says: 'If the last in-sync replica loses its unflushed data, acknowledged records are lost. A replication factor of 3 with `min.insync.replicas=2` prevents this <Fact engine="Kafka" about="eligible leader replicas" />. By default, the replication factor is <Fact engine="Kafka" about="default of `default.replication.factor`" />, and the minimum is <Fact engine="Kafka" about="default of `min.insync.replicas`" />.',
      source: kafkaEligible,
    },
    'NATS JetStream': {
      known: { read: '2.12.1' },
      says: 'A power failure can lose up to two minutes of writes, unless you set `sync_interval: always`. In 2.12.1, flipped bits in the files of a *minority* of servers also lost acknowledged messages.',
      source: {
        title: 'Jepsen, 2025',
        url: 'https://jepsen.io/analyses/nats-2.12.1',
        checked: '2026-12-22',
      },
    },
    'Aeron Cluster': {
      known: { read: 'all versions' },
      says: 'A power failure can lose writes that aren’t on disk yet, unless you set <Fact engine="Aeron Cluster" about="setting that syncs first" />. We know of no public analysis like Jepsen’s, which isn’t evidence of safety.',
      source: {
        title: 'Jepsen’s list',
        url: 'https://jepsen.io/analyses',
        checked: '2026-12-22',
      },
    },
  },
  'eligible leader replicas': {
    Kafka: {
      known: { read: '4.2' },
      says: 'in new clusters since 4.1',
      source: kafkaEligible,
    },
  },
  'default of `retention.ms`': {
    Kafka: { known: kafka, says: 'seven days', source: kafkaSettings('Topic') },
  },
  'default of `auto.offset.reset`': {
    Kafka: {
      known: kafka,
      says: 'at the end of the log',
      source: kafkaSettings('Consumer'),
    },
  },
  'default of `leaderHeartbeatTimeout`': {
    'Aeron Cluster': {
      known: aeron,
      says: '10 seconds',
      source: aeronConsensus,
    },
  },
  'default of `electionTimeout`': {
    'Aeron Cluster': {
      known: aeron,
      says: 'one second',
      source: aeronConsensus,
    },
  },
  'default of `startupCanvassTimeout`': {
    'Aeron Cluster': {
      known: aeron,
      says: '60 seconds',
      source: aeronConsensus,
    },
  },
  'logs elections': {
    'Aeron Cluster': {
      known: aeron,
      says: 'only through its logging agent',
      source: {
        title: 'Aeron Agent',
        url: 'https://github.com/aeron-io/aeron/blob/1.51.0/aeron-agent/README.md',
        checked: '2026-12-26',
      },
    },
  },
  'default of `sessionTimeout`': {
    'Aeron Cluster': {
      known: aeron,
      says: '10 seconds',
      source: aeronConsensus,
    },
  },
  'default of `maxConcurrentSessions`': {
    'Aeron Cluster': { known: aeron, says: '10', source: aeronConsensus },
  },
  'default of `fileSyncLevel`': {
    'Aeron Cluster': { known: aeron, says: '0', source: aeronConsensus },
  },
  'default of `--election-timeout`': {
    etcd: {
      known: etcd,
      says: 'one second',
      source: {
        title: 'Tuning',
        url: 'https://etcd.io/docs/v3.6/tuning/',
        checked: '2026-12-22',
      },
    },
  },
  'election timeout': {
    'NATS JetStream': {
      known: { read: '2.15.1' },
      says: 'four to nine seconds',
      source: {
        title: 'raft.go',
        url: 'https://github.com/nats-io/nats-server/blob/v2.15.1/server/raft.go',
        checked: '2026-12-26',
      },
    },
  },
  'default of `--pre-vote`': {
    etcd: {
      known: etcd,
      says: 'on since version 3.5',
      source: {
        title: 'Enable --pre-vote by default',
        url: 'https://github.com/etcd-io/etcd/pull/12770',
        checked: '2026-12-22',
      },
    },
  },
  'default of `--max-learners`': {
    etcd: {
      known: { ran: '3.7.5' },
      says: 'only one learner',
      source: {
        title: 'Configuration',
        url: 'https://etcd.io/docs/v3.6/op-guide/configuration/',
        checked: '2026-12-26',
      },
    },
  },
  'default of `--initial-cluster-token`': {
    etcd: {
      known: { ran: '3.7.5' },
      says: '`etcd-cluster`',
      source: {
        title: 'Configuration',
        url: 'https://etcd.io/docs/v3.6/op-guide/configuration/',
        checked: '2026-12-26',
      },
    },
  },
  'default of the corruption checks': {
    etcd: {
      known: { ran: '3.7.5' },
      says: 'off by default',
      source: {
        title: 'etcd_features.go',
        url: 'https://github.com/etcd-io/etcd/blob/v3.7.5/server/features/etcd_features.go',
        checked: '2026-12-26',
      },
    },
  },
  'throws away its history': {
    etcd: {
      known: etcd,
      says: 'only on request',
      source: {
        title: 'Configuration',
        url: 'https://etcd.io/docs/v3.6/op-guide/configuration/',
        checked: '2026-12-22',
      },
    },
  },
  'default of `wal_level`': {
    PostgreSQL: {
      known: { ran: '18.6' },
      says: '`replica`',
      source: {
        title: 'wal_level',
        url: 'https://www.postgresql.org/docs/18/runtime-config-wal.html#GUC-WAL-LEVEL',
        checked: '2026-12-26',
      },
    },
  },
  'a replication slot exists': {
    PostgreSQL: {
      known: { ran: '18.6' },
      says: 'only on the primary',
      source: {
        title: 'Replication Slot Synchronization',
        url: 'https://www.postgresql.org/docs/18/logicaldecoding-explanation.html#LOGICALDECODING-REPLICATION-SLOTS-SYNCHRONIZATION',
        checked: '2026-12-26',
      },
    },
  },
  'streams to a standby': {
    PostgreSQL: {
      known: { ran: '18.6' },
      says: 'asynchronously',
      source: {
        title: 'Streaming Replication',
        url: 'https://www.postgresql.org/docs/18/warm-standby.html#STREAMING-REPLICATION',
        checked: '2026-12-26',
      },
    },
  },
  'what a replication slot keeps': {
    PostgreSQL: {
      known: postgres,
      says: 'has no limit',
      source: {
        title: 'max_slot_wal_keep_size',
        url: 'https://www.postgresql.org/docs/current/runtime-config-replication.html#GUC-MAX-SLOT-WAL-KEEP-SIZE',
        checked: '2026-12-22',
      },
    },
  },
  'a read is': {
    etcd: { known: etcd, says: 'linearizable', source: etcdGuarantees },
  },
  'default of `appendfsync`': {
    Redis: {
      known: { ran: '7.0.15' },
      says: 'once a second',
      source: {
        title: 'Redis persistence',
        url: 'https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/',
        checked: '2026-12-22',
      },
    },
  },
  'waits for a position with': {
    PostgreSQL: {
      known: postgres,
      says: '`WAIT FOR LSN`, since version 19',
      source: {
        title: 'WAIT FOR',
        url: 'https://www.postgresql.org/docs/19/sql-wait.html',
        checked: '2026-12-22',
      },
    },
  },
  'default of `synchronous_standby_names`': {
    PostgreSQL: {
      known: { ran: '18.6' },
      says: 'waits for no standby',
      source: {
        title: 'synchronous_standby_names',
        url: 'https://www.postgresql.org/docs/18/runtime-config-replication.html#GUC-SYNCHRONOUS-STANDBY-NAMES',
        checked: '2026-12-26',
      },
    },
  },
  'default of `binlog_format`': {
    MySQL: {
      known: { ran: '9.6.0' },
      says: 'replicates the changed rows',
      source: {
        title: 'Replication Formats',
        url: 'https://dev.mysql.com/doc/refman/8.4/en/replication-formats.html',
        checked: '2026-12-26',
      },
    },
  },
  'default of `allow_stale`': {
    Consul: {
      known: { ran: '1.8.7' },
      says: 'any server may',
      source: {
        title: 'DNS parameters',
        url: 'https://developer.hashicorp.com/consul/docs/reference/agent/configuration-file/dns',
        checked: '2026-12-22',
      },
    },
  },
  'default of the visibility timeout': {
    'Amazon SQS': {
      known: { read: '2012-11-05' },
      says: '30 seconds',
      source: {
        title: 'ChangeMessageVisibility',
        url: 'https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_ChangeMessageVisibility.html',
        checked: '2026-12-22',
      },
    },
  },
  'default of `strategy`': {
    Kubernetes: {
      known: { read: 'apps/v1' },
      says: 'the new one starts before the old one stops',
      source: {
        title: 'Deployments',
        url: 'https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#strategy',
        checked: '2026-12-22',
      },
    },
  },
  'default of `preempt`': {
    keepalived: {
      known: { ran: '2.2.7' },
      says: 'takes the shared address back',
      source: {
        title: 'keepalived.conf',
        url: 'https://www.keepalived.org/manpage.html',
        checked: '2026-12-22',
      },
    },
  },
};
