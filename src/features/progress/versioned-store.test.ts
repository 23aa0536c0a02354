import { describe, expect, it } from 'vitest';
import { createVersionedStore, type Accept } from './versioned-store.ts';
import { itemsOf, smallStorage, tabs } from './testing.ts';
import { memoryStorage } from './storage.ts';

const isText: Accept<string> = (value) => typeof value === 'string';

describe('the journal', () => {
  it('returns the latest value of a name, and all its values in order', () => {
    const journal = createVersionedStore(memoryStorage());
    journal.put('exercise:a/b', 2, 'me', 'second');
    journal.put('exercise:a/b', 1, 'me', 'first');
    journal.put('exercise:a/bc', 3, 'me', 'of another');
    expect(journal.newest('exercise:a/b', isText)?.value).toBe('second');
    expect(journal.read('exercise:a/b', isText).map(({ value }) => value)).toEqual(['first', 'second']);
  });

  it('returns the previous value if the last one was cut off, wherever that happened', () => {
    const storage = memoryStorage();
    const journal = createVersionedStore(storage);
    journal.put('x', 1, 'me', 'whole');
    journal.put('x', 2, 'me', 'torn by a tab that died');
    const key = storage.keys().find((key) => storage.getItem(key)!.includes('torn'))!;
    const text = storage.getItem(key)!;
    for (let length = 0; length < text.length; length++) {
      storage.setItem(key, text.slice(0, length));
      expect(createVersionedStore(storage).newest('x', isText)?.value).toBe('whole');
    }
  });

  it('overwrites nothing, not even values of the same millisecond', () => {
    const storage = memoryStorage();
    const [mine, theirs] = [createVersionedStore(storage), createVersionedStore(storage)];
    mine.put('x', 1, 'me', 'a');
    mine.put('x', 1, 'me', 'b');
    theirs.put('x', 1, 'you', 'c');
    expect(
      createVersionedStore(storage)
        .read('x', isText)
        .map(({ value }) => value)
        .sort(),
    ).toEqual(['a', 'b', 'c']);
  });

  it('shows the values of a batch only after the batch is committed', () => {
    const storage = memoryStorage();
    const journal = createVersionedStore(storage);
    const seen = () => createVersionedStore(storage).newest('x', isText)?.value;
    journal.begin('batch', 100);
    journal.put('x', 1, 'batch', 'imported');
    expect(seen()).toBeUndefined();
    journal.commit('batch');
    expect(seen()).toBe('imported');
  });

  it('rolls back an abandoned batch, but not one that may still be running', () => {
    const storage = memoryStorage();
    const journal = createVersionedStore(storage);
    journal.put('x', 1, 'me', 'mine');
    const before = itemsOf(storage);
    for (const at of [100, 200]) {
      journal.begin(`batch${at}`, at);
      journal.put('x', 2, `batch${at}`, 'imported');
    }
    createVersionedStore(storage).rollBackAbandoned(150);
    journal.commit('batch200');
    expect(Object.keys(itemsOf(storage)).length).toBe(Object.keys(before).length + 1);
    expect(createVersionedStore(storage).newest('x', isText)?.value).toBe('imported');
  });

  it('keeps values in memory when storage is full, and stores them once there is space', () => {
    const storage = smallStorage(80, { other: 'x'.repeat(70) });
    const journal = createVersionedStore(storage);
    expect(() => journal.put('x', 1, 'me', 'long enough')).toThrow();
    journal.hold('x', 1, 'me', 'long enough');
    expect([journal.full(), journal.newest('x', isText)?.value]).toEqual([true, 'long enough']);
    storage.removeItem('other');
    journal.release();
    expect([journal.full(), createVersionedStore(storage).newest('x', isText)?.value]).toEqual([
      false,
      'long enough',
    ]);
  });

  it('distinguishes changes by another tab from its own', () => {
    const { storages, deliver } = tabs(2);
    const [mine, theirs] = storages.map((storage) => createVersionedStore(storage));
    const told: boolean[] = [];
    mine!.newest('x', isText);
    mine!.subscribe((elsewhere) => told.push(elsewhere));
    theirs!.put('x', 1, 'you', 'theirs');
    deliver();
    mine!.put('x', 2, 'me', 'mine');
    mine!.tell();
    expect(told).toEqual([true, false]);
    expect(mine!.read('x', isText).map(({ value }) => value)).toEqual(['theirs', 'mine']);
  });
});
