import { hash32 } from '../../../lib/data/fnv1a.ts';

/** The partition of a key, from 0. Like Kafka, it clears the sign bit of the hash and takes the remainder. */
export const partitionFor = (key: string, partitions: number): number =>
  (hash32(key) & 0x7fffffff) % partitions;
