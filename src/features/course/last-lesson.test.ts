import { describe, expect, it } from 'vitest';
import { createLastLesson } from './last-lesson.ts';
import { memoryStorage, type Storage } from '../progress/storage.ts';

const opened = { title: 'Replicas and voting', path: '/state-machines/replicas-and-voting/', openedAt: 7 };

describe('the last lesson', () => {
  it('is the same for another page on the same storage', () => {
    const storage = memoryStorage();
    createLastLesson(storage).save(opened);
    expect(createLastLesson(storage).read()).toEqual(opened);
  });

  it('is unknown before a lesson was opened, when storage is forbidden, and when the stored value is broken', () => {
    expect(createLastLesson(memoryStorage()).read()).toBeUndefined();
    expect(createLastLesson(undefined).read()).toBeUndefined();
    for (const text of ['{"title":"a', '5', '{"title":"a","path":"javascript:x","openedAt":1}'])
      expect(createLastLesson(memoryStorage({ 'lockstep:v1:last-lesson': text })).read()).toBeUndefined();
  });

  it('is forgotten without an error when storage is full', () => {
    const full: Storage = {
      ...memoryStorage(),
      setItem() {
        throw new DOMException('full', 'QuotaExceededError');
      },
    };
    expect(() => createLastLesson(full).save(opened)).not.toThrow();
  });
});
