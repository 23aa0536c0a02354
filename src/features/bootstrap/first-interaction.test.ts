import { afterEach, expect, it, vi } from 'vitest';
import { onFirstInteraction, watchForFirstInteraction } from './first-interaction.ts';

afterEach(() => void vi.unstubAllGlobals());

/** Simulates a prerendered lesson. `hydrate` is called on the first interaction. */
function openLesson(hash = '') {
  const page = new EventTarget();
  for (const method of ['addEventListener', 'removeEventListener', 'dispatchEvent'] as const)
    vi.stubGlobal(method, page[method].bind(page));
  vi.stubGlobal('location', { hash });
  vi.stubGlobal('document', {
    documentElement: { dataset: {} },
    getElementById: () => ({ hasChildNodes: () => true }),
    querySelector: () => null,
  });
  const hydrate = vi.fn<() => void>();
  watchForFirstInteraction();
  onFirstInteraction(hydrate);
  const fire = (type: string, fields = {}) => page.dispatchEvent(Object.assign(new Event(type), fields));
  return { hydrate, fire };
}

it.each(['pointerdown', 'keydown', 'scroll', 'input', 'click'])('%s hydrates a lesson, once', (type) => {
  const { hydrate, fire } = openLesson();
  expect(hydrate).not.toHaveBeenCalled();
  fire(type);
  fire(type);
  expect(hydrate).toHaveBeenCalledOnce();
});

it('pointermove hydrates a lesson only if the pointer has moved', () => {
  const { hydrate, fire } = openLesson();
  fire('pointermove', { movementX: 0, movementY: 0 });
  expect(hydrate).not.toHaveBeenCalled();
  fire('pointermove', { movementX: 0, movementY: 1 });
  expect(hydrate).toHaveBeenCalledOnce();
});

it('a link to an anchor hydrates a lesson immediately', () => {
  expect(openLesson('#recap').hydrate).toHaveBeenCalledOnce();
});
