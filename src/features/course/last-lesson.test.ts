import { describe, expect, it } from 'vitest';
import { createLastLessonStore } from './last-lesson.ts';
import { memoryStorage, type KeyValueStorage } from '../progress/storage.ts';

const opened = { title: 'Replicas and voting', path: '/state-machines/replicas-and-voting/', openedAt: 7 };

describe('the last lesson', () => {
  it('is the same for another page on the same storage', () => {
    const storage = memoryStorage();
    createLastLessonStore(storage).save(opened);
    expect(createLastLessonStore(storage).read()).toEqual(opened);
  });

  it('is unknown before a lesson was opened, when storage is forbidden, and when the stored value is broken', () => {
    expect(createLastLessonStore(memoryStorage()).read()).toBeUndefined();
    expect(createLastLessonStore(undefined).read()).toBeUndefined();
    for (const text of ['{"title":"a', '5', '{"title":"a","path":"javascript:x","openedAt":1}'])
      expect(
        createLastLessonStore(memoryStorage({ 'lockstep:v1:last-lesson': text })).read(),
      ).toBeUndefined();
  });

  it('is forgotten without an error when storage is full', () => {
    const full: KeyValueStorage = {
      ...memoryStorage(),
      setItem() {
        throw new DOMException('full', 'QuotaExceededError');
      },
    };
    expect(() => createLastLessonStore(full).save(opened)).not.toThrow();
  });
});
