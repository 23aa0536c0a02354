import type { History } from './history.ts';

/**
 * A history's invocations and responses in time order, as a doubly linked list. Operations can be removed,
 * and restored in reverse order, in constant time. Those invoked before the first remaining response can be
 * linearized next.
 */
export interface RemainingOperations {
  /** `first` is the first operation that may come next, and `after` the next one after it. Null if there is none. */
  first(): number | null;
  after(index: number): number | null;
  remove(index: number): void;
  restore(index: number): void;
  isRemoved(index: number): boolean;
  /** The number of completed operations that haven't been removed yet. */
  completedCount(): number;
  /** Bit sets of the removed operations. */
  readonly removed: Readonly<Record<'completed' | 'pending', Int32Array>>;
}

interface ListNode {
  readonly index: number;
  readonly isResponse: boolean;
  readonly order: number;
  previous: ListNode | null;
  next: ListNode | null;
}

export function createRemainingOperations(history: History): RemainingOperations {
  const head: ListNode = { index: -1, isResponse: false, order: -1, previous: null, next: null };
  const invocations = history.map(({ invocation }, index) => createNode(index, false, invocation.order));
  const responses = history.map(({ response }, index) =>
    response ? createNode(index, true, response.order) : null,
  );
  const listNodes = [...invocations, ...responses]
    .filter((each) => each !== null)
    .sort((a, b) => a.order - b.order);
  [head, ...listNodes].forEach((each, position, all) => {
    each.previous = all[position - 1] ?? null;
    each.next = all[position + 1] ?? null;
  });
  const words = Math.ceil(history.length / 32);
  const removed = { completed: new Int32Array(words), pending: new Int32Array(words) };
  const bitsOf = (index: number) => (responses[index] ? removed.completed : removed.pending);
  let completedCount = responses.filter((response) => response !== null).length;

  /** A response ends the list of candidates, because its operation must precede all later invocations. */
  const candidateAt = (at: ListNode | null): number | null =>
    at === null || at.isResponse ? null : at.index;
  const toggleBit = (index: number) => (bitsOf(index)[index >> 5]! ^= 1 << (index & 31));

  return {
    first: () => candidateAt(head.next),
    after: (index) => candidateAt(invocations[index]!.next),
    remove(index) {
      toggleBit(index);
      unlink(invocations[index]!);
      const response = responses[index];
      if (!response) return;
      unlink(response);
      completedCount -= 1;
    },
    restore(index) {
      toggleBit(index);
      const response = responses[index];
      if (response) {
        link(response);
        completedCount += 1;
      }
      link(invocations[index]!);
    },
    isRemoved: (index) => (bitsOf(index)[index >> 5]! & (1 << (index & 31))) !== 0,
    completedCount: () => completedCount,
    removed,
  };
}

const createNode = (index: number, isResponse: boolean, order: number): ListNode => ({
  index,
  isResponse,
  order,
  previous: null,
  next: null,
});

/** An unlinked node keeps its pointers, so `link` can restore it. */
function unlink(node: ListNode): void {
  node.previous!.next = node.next;
  if (node.next) node.next.previous = node.previous;
}

function link(node: ListNode): void {
  node.previous!.next = node;
  if (node.next) node.next.previous = node;
}
