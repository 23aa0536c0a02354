import type { NodeId, System } from '../../../sim/index.ts';
import { totalOrderCheck } from '../request-outcomes.ts';
import { broker } from './broker.ts';
import { consumer } from './consumer.ts';
import { controller } from './controller.ts';
import type { KafkaMessage } from './messages.ts';
import { producer, type KeyedCommand, type ProducerOptions, type RecordMetadata } from './producer.ts';
import { createTopicConfig, type TopicConfig } from './topic-config.ts';

export interface KafkaOptions {
  readonly topic?: Partial<TopicConfig>;
  readonly producer?: ProducerOptions;
  /** Consumers that read all partitions. Each is its own consumer group. */
  readonly replicas?: readonly NodeId[];
}

/**
 * A topic on the brokers `b1`, `b2` and `b3` with their `controller`, a `producer` that accepts requests from clients, and replicas that read the
 * topic. A command has a key and a text: `ana: deposit 5`.
 */
export function kafkaSystem(
  options: KafkaOptions = {},
): System<unknown, KafkaMessage, KeyedCommand, RecordMetadata> {
  const topic = createTopicConfig(options.topic);
  const replicas = options.replicas ?? ['r1', 'r2', 'r3'];
  const programs = {
    producer: producer(topic, options.producer),
    controller: controller(topic),
    broker: broker(topic),
    replica: consumer(topic),
  };
  return {
    nodes: ['producer', ...topic.brokers, topic.controller, ...replicas],
    program(node) {
      if (node === 'producer') return programs.producer;
      if (node === topic.controller) return programs.controller;
      return topic.brokers.includes(node) ? programs.broker : programs.replica;
    },
    // Kafka doesn't sync its writes. The operating system still flushes them if only the broker's process
    // crashes.
    faults: { disk: { unsynced: 'kept' } },
    readCommand(text) {
      const [, key, command] = /^(\w+): (.+)$/.exec(text) ?? [];
      if (key === undefined || command === undefined)
        throw new Error('A record needs a key. Write: ana: deposit 5');
      return { key, command };
    },
    finalCheck: totalOrderCheck(replicas),
  };
}
