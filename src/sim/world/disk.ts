import type { DiskFaults } from '../faults.ts';
import type { Disk } from '../program.ts';
import type { Random } from '../random.ts';

/** What remains of a write that a crash cut in half. To a program, it is a record with a wrong checksum. */
export const tornWriteMarker = { torn: true } as const;

export const isTorn = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && 'torn' in value && value.torn === true;

/** The records that were appended to a key, up to the first one that a crash has torn. */
export function intactRecords<Item>(disk: Disk, key: string): readonly Item[] {
  const records = (disk[key] ?? []) as readonly Item[];
  const tornIndex = records.findIndex(isTorn);
  return tornIndex < 0 ? records : records.slice(0, tornIndex);
}

interface Write {
  readonly key: string;
  readonly value: unknown;
  readonly append: boolean;
}

export type SimulatedDisk = ReturnType<typeof createDisk>;

export function createDisk(random: Random) {
  const durable = new Map<string, unknown>();
  let cached: Write[] = [];

  const sync = () => {
    for (const write of cached) applyWrite(durable, write);
    cached = [];
  };

  return {
    write(key: string, value: unknown, append: boolean, synced: boolean): void {
      cached.push({ key, value, append });
      if (synced) sync();
    },
    sync,

    /** Drops unsynced writes according to the fault settings, and returns their keys. */
    crash({ unsynced, torn: chance }: DiskFaults): string[] {
      // They stay in the page cache, where a later power failure can still lose them.
      if (unsynced === 'kept') return [];
      const durableCount = unsynced === 'lost' ? 0 : random.integer(cached.length + 1);
      const lost = cached.slice(durableCount);
      cached.length = durableCount;
      sync();
      if (lost.length > 0 && chance > 0 && random.chance(chance))
        applyWrite(durable, { ...lost[0]!, value: tornWriteMarker });
      return lost.map(({ key }) => key);
    },

    /** The contents that a program receives when it starts, including cached writes. */
    read(): Disk {
      const found = new Map([...durable].map(([key, value]) => [key, contentOf(value)]));
      for (const write of cached) applyWrite(found, write);
      return Object.fromEntries([...found].map(([key, value]) => [key, contentOf(value)]));
    },
  };
}

/** The records appended to a key. This list is mutable, so appending does not copy it. */
class Records {
  readonly all: unknown[] = [];
}

const contentOf = (value: unknown): unknown => (value instanceof Records ? [...value.all] : value);

function applyWrite(durable: Map<string, unknown>, { key, value, append }: Write): void {
  if (!append) {
    durable.set(key, value);
    return;
  }
  let records = durable.get(key);
  if (!(records instanceof Records)) {
    const before = records;
    records = new Records();
    // If the key holds a list that was persisted as a whole, new records are appended to that list.
    if (Array.isArray(before)) (records as Records).all.push(...(before as unknown[]));
    durable.set(key, records);
  }
  (records as Records).all.push(value);
}
