/** The partition of a key, from 0. Like Kafka, it clears the sign bit of the hash and takes the remainder. */
export const partitionFor = (key: string, partitions: number): number =>
  (hash(key) & 0x7fffffff) % partitions;

/** 32-bit FNV-1a. */
function hash(key: string): number {
  let bits = 0x811c9dc5 | 0;
  for (let i = 0; i < key.length; i++) bits = Math.imul(bits ^ key.charCodeAt(i), 0x01000193);
  return bits;
}
