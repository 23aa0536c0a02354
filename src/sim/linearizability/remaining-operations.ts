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
  take(index: number): void;
  putBack(index: number): void;
  isTaken(index: number): boolean;
  /** The number of completed operations that haven't been taken yet. */
  unanswered(): number;
  /** Bit sets of the taken operations: completed ones (`answered`) and pending ones (`others`). */
  readonly taken: Readonly<Record<'answered' | 'others', Int32Array>>;
}

interface ListNode {
  readonly index: number;
  readonly isResponse: boolean;
  readonly order: number;
  before: ListNode | null;
  next: ListNode | null;
}

export function createRemainingOperations(history: History): RemainingOperations {
  const head: ListNode = { index: -1, isResponse: false, order: -1, before: null, next: null };
  const invocations = history.map(({ asked }, index) => mark(index, false, asked.order));
  const responses = history.map(({ answered }, index) =>
    answered ? mark(index, true, answered.order) : null,
  );
  const listNodes = [...invocations, ...responses]
    .filter((each) => each !== null)
    .sort((a, b) => a.order - b.order);
  [head, ...listNodes].forEach((each, place, all) => {
    each.before = all[place - 1] ?? null;
    each.next = all[place + 1] ?? null;
  });
  const words = Math.ceil(history.length / 32);
  const taken = { answered: new Int32Array(words), others: new Int32Array(words) };
  const bitsOf = (index: number) => (responses[index] ? taken.answered : taken.others);
  let open = responses.filter((response) => response !== null).length;

  /** A response ends the list of candidates, because its operation must precede all later invocations. */
  const candidateAt = (at: ListNode | null): number | null =>
    at === null || at.isResponse ? null : at.index;
  const flip = (index: number) => (bitsOf(index)[index >> 5]! ^= 1 << (index & 31));

  return {
    first: () => candidateAt(head.next),
    after: (index) => candidateAt(invocations[index]!.next),
    take(index) {
      flip(index);
      unlink(invocations[index]!);
      const response = responses[index];
      if (!response) return;
      unlink(response);
      open -= 1;
    },
    putBack(index) {
      flip(index);
      const response = responses[index];
      if (response) {
        link(response);
        open += 1;
      }
      link(invocations[index]!);
    },
    isTaken: (index) => (bitsOf(index)[index >> 5]! & (1 << (index & 31))) !== 0,
    unanswered: () => open,
    taken,
  };
}

const mark = (index: number, isResponse: boolean, order: number): ListNode => ({
  index,
  isResponse,
  order,
  before: null,
  next: null,
});

/** An unlinked node keeps its pointers, so `link` can restore it. */
function unlink(mark: ListNode): void {
  mark.before!.next = mark.next;
  if (mark.next) mark.next.before = mark.before;
}

function link(mark: ListNode): void {
  mark.before!.next = mark;
  if (mark.next) mark.next.before = mark;
}
