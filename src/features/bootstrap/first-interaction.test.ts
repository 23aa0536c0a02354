import { afterEach, expect, it, vi } from 'vitest';
import { onFirstInteraction, watchForFirstInteraction } from './first-interaction.ts';

afterEach(() => void vi.unstubAllGlobals());

/** Simulates a prerendered lesson. `load` is called on the first interaction. */
function openLesson(hash = '') {
  const page = new EventTarget();
  for (const method of ['addEventListener', 'removeEventListener', 'dispatchEvent'] as const)
    vi.stubGlobal(method, page[method].bind(page));
  vi.stubGlobal('location', { hash });
  vi.stubGlobal('document', {
    documentElement: { dataset: {} },
    getElementById: () => ({ hasChildNodes: () => true }),
  });
  const load = vi.fn<() => void>();
  watchForFirstInteraction();
  onFirstInteraction(load);
  const fire = (type: string, fields = {}) => page.dispatchEvent(Object.assign(new Event(type), fields));
  return { load, fire };
}

it.each(['pointerdown', 'keydown', 'scroll', 'input', 'click'])(
  '%s loads a lesson’s editors, once',
  (type) => {
    const { load, fire } = openLesson();
    expect(load).not.toHaveBeenCalled();
    fire(type);
    fire(type);
    expect(load).toHaveBeenCalledOnce();
  },
);

it('pointermove loads a lesson’s editors only if the pointer has moved', () => {
  const { load, fire } = openLesson();
  fire('pointermove', { movementX: 0, movementY: 0 });
  expect(load).not.toHaveBeenCalled();
  fire('pointermove', { movementX: 0, movementY: 1 });
  expect(load).toHaveBeenCalledOnce();
});

it('a link to an anchor loads a lesson’s editors immediately', () => {
  expect(openLesson('#recap').load).toHaveBeenCalledOnce();
});
