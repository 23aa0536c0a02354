import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createEventQueue, type QueueEntry } from './event-queue.ts';

const entry = (name: string): QueueEntry & { readonly name: string } => ({ at: 0, sequence: 0, name });

describe('createEventQueue', () => {
  it('returns the earliest entry first, and entries with the same time in the order in which they were pushed', () => {
    const queue = createEventQueue<ReturnType<typeof entry>>();
    queue.push(entry('late'), 9);
    queue.push(entry('first'), 5);
    queue.push(entry('second'), 5);
    queue.push(entry('early'), 1);
    expect(queue.peek()?.name).toBe('early');
    expect(['', '', '', ''].map(() => queue.pop()?.name)).toEqual(['early', 'first', 'second', 'late']);
    expect(queue.pop()).toBeUndefined();
    expect(queue.peek()).toBeUndefined();
  });

  it('returns entries that were put first before all others with the same time', () => {
    const queue = createEventQueue<ReturnType<typeof entry>>();
    queue.push(entry('early'), 4);
    queue.push(entry('last'), 5);
    queue.pushFirst([entry('first'), entry('second')], 5);
    expect(['', '', '', ''].map(() => queue.pop()?.name)).toEqual(['early', 'first', 'second', 'last']);
  });

  it('agrees with a sorted list for any sequence of pushes and pops', () => {
    const actions = fc.array(fc.oneof(fc.nat({ max: 20 }), fc.constant('pop' as const)), { maxLength: 200 });
    fc.assert(
      fc.property(actions, (operations) => {
        const queue = createEventQueue();
        const sorted: QueueEntry[] = [];
        for (const operation of operations) {
          if (operation === 'pop') {
            sorted.sort((one, other) => one.at - other.at || one.sequence - other.sequence);
            expect(queue.pop()).toBe(sorted.shift());
          } else {
            const item = entry('');
            queue.push(item, operation);
            sorted.push(item);
          }
          expect(queue.items()).toHaveLength(sorted.length);
        }
      }),
    );
  });
});
