import type { Time } from './time.ts';

/**
 * An entry of the event queue, which sets both fields. Entries with the same time are popped in insertion
 * order.
 */
export interface QueueEntry {
  at: Time;
  sequence: number;
}

/** The simulator's priority queue: a binary min-heap ordered by time. */
export interface EventQueue<Item extends QueueEntry> {
  push(item: Item, at: Time): void;
  /** Inserts items ahead of all others with the same time, keeping their order. */
  pushFirst(items: readonly Item[], at: Time): void;
  peek(): Item | undefined;
  pop(): Item | undefined;
  /** All entries, in no particular order. */
  items(): readonly Item[];
}

export function createEventQueue<Item extends QueueEntry>(): EventQueue<Item> {
  const heap: Item[] = [];
  let [lowest, highest] = [0, 0];

  function put(item: Item, at: Time, sequence: number): void {
    item.at = at;
    item.sequence = sequence;
    siftUp(heap, item, heap.length);
  }

  return {
    push: (item, at) => put(item, at, ++highest),
    pushFirst(items, at) {
      lowest -= items.length;
      items.forEach((item, index) => put(item, at, lowest + index));
    },
    peek: () => heap[0],
    pop() {
      const first = heap[0];
      const last = heap.pop();
      if (last !== undefined && heap.length > 0) siftDown(heap, last);
      return first;
    },
    items: () => heap,
  };
}

const earlier = (one: QueueEntry, other: QueueEntry): boolean =>
  one.at < other.at || (one.at === other.at && one.sequence < other.sequence);

/** Moves the hole at `index` up to where the item belongs, and puts the item there. */
function siftUp<Item extends QueueEntry>(heap: Item[], item: Item, index: number): void {
  while (index > 0) {
    const parent = (index - 1) >> 1;
    if (!earlier(item, heap[parent]!)) break;
    heap[index] = heap[parent]!;
    index = parent;
  }
  heap[index] = item;
}

/** Moves the hole at the top down to the place where the item belongs, and puts the item there. */
function siftDown<Item extends QueueEntry>(heap: Item[], item: Item): void {
  let index = 0;
  for (;;) {
    let child = 2 * index + 1;
    if (child >= heap.length) break;
    if (child + 1 < heap.length && earlier(heap[child + 1]!, heap[child]!)) child += 1;
    if (!earlier(heap[child]!, item)) break;
    heap[index] = heap[child]!;
    index = child;
  }
  heap[index] = item;
}
