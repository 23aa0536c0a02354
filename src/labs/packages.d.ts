/**
 * The parts of the engines' client libraries that the labs use. The libraries are installed on demand, so
 * type checking can't rely on them.
 */

declare module '@nats-io/transport-node' {
  export interface NatsConnection {
    close(): Promise<void>;
  }
  export function connect(options: {
    servers: readonly string[];
    noRandomize?: boolean;
    maxReconnectAttempts?: number;
    reconnectTimeWait?: number;
    reconnectJitter?: number;
    waitOnFirstConnect?: boolean;
  }): Promise<NatsConnection>;
}

declare module '@nats-io/jetstream' {
  import type { NatsConnection } from '@nats-io/transport-node';

  interface StreamInfo {
    readonly cluster?: {
      readonly leader?: string;
      readonly replicas?: readonly {
        readonly current: boolean;
        readonly offline?: boolean;
        readonly lag?: number;
      }[];
    };
  }
  interface Message {
    readonly seq: number;
    json<Value>(): Value;
  }
  export function jetstreamManager(
    connection: NatsConnection,
    options: { checkAPI?: boolean; timeout: number },
  ): Promise<{
    readonly streams: {
      add(stream: {
        name: string;
        subjects: readonly string[];
        num_replicas: number;
        storage: 'file';
        duplicate_window: number;
      }): Promise<StreamInfo>;
      info(name: string): Promise<StreamInfo>;
    };
  }>;
  export function jetstream(
    connection: NatsConnection,
    options?: { timeout: number },
  ): {
    publish(subject: string, content: string, options: { msgID: string }): Promise<{ readonly seq: number }>;
    readonly consumers: {
      get(stream: string): Promise<{
        consume(options: { expires: number; idle_heartbeat: number }): Promise<AsyncIterable<Message>>;
      }>;
    };
  };
}

declare module 'kafkajs' {
  export interface Admin {
    connect(): Promise<void>;
    describeCluster(): Promise<{ readonly brokers: readonly unknown[] }>;
    createTopics(options: {
      waitForLeaders: boolean;
      topics: readonly { topic: string; numPartitions: number; replicationFactor: number }[];
    }): Promise<boolean>;
    fetchTopicMetadata(options: { topics: readonly string[] }): Promise<{
      readonly topics: readonly {
        readonly partitions: readonly { readonly leader: number; readonly isr: readonly number[] }[];
      }[];
    }>;
  }
  export interface Producer {
    connect(): Promise<void>;
    send(batch: {
      topic: string;
      acks: number;
      messages: readonly { partition: number; value: string }[];
    }): Promise<unknown>;
  }
  interface Consumer {
    connect(): Promise<void>;
    subscribe(options: { topic: string; fromBeginning: boolean }): Promise<void>;
    run(options: {
      autoCommit: boolean;
      eachMessage(given: {
        message: { readonly offset: string; readonly value: Uint8Array | null };
      }): Promise<void>;
    }): Promise<void>;
  }
  export interface Kafka {
    admin(): Admin;
    producer(options: {
      idempotent: boolean;
      maxInFlightRequests: number;
      allowAutoTopicCreation: boolean;
    }): Producer;
    consumer(options: {
      groupId: string;
      sessionTimeout: number;
      heartbeatInterval: number;
      maxWaitTimeInMs: number;
    }): Consumer;
  }
  const kafkajs: {
    readonly Kafka: new (options: {
      brokers: readonly string[];
      logLevel: number;
      connectionTimeout: number;
      requestTimeout: number;
      retry: { initialRetryTime: number; maxRetryTime: number; retries: number };
    }) => Kafka;
    readonly logLevel: { readonly NOTHING: number };
  };
  export default kafkajs;
}
