/**
 * A picture that the server has drawn looks as if it could be touched, and it can: what a reader does to it is repeated when the live one has taken its
 * place. A handle follows the finger at once, and stays in its hand.
 */
const pictures = '[data-still]';
const controls = 'button, [role="slider"]';

/** What was pressed last: a button or a handle, by its place among them. */
interface Press {
  readonly nth: number;
  /** Where the finger is now, in the window. */
  readonly x: number;
  readonly y: number;
  readonly pointerId: number;
}

/** Begins at the end of the page’s HTML, before any bundle has started. */
export function watchPresses(): void {
  let held: { readonly control: HTMLElement; readonly nth: number } | undefined;
  const keep = ({ clientX: x, clientY: y, pointerId }: PointerEvent) => {
    const place = held?.control.closest(pictures)?.parentElement;
    if (!held || !place) return;
    place.dataset['pressed'] = JSON.stringify({ nth: held.nth, x, y, pointerId } satisfies Press);
    if (held.control.role !== 'slider') return;
    const { left, top, width, height } = held.control.parentElement!.getBoundingClientRect();
    const within = (place: number, size: number) => `${Math.min(size, Math.max(0, place))}px`;
    if (held.control.ariaOrientation === 'horizontal') held.control.style.left = within(x - left, width);
    else held.control.style.top = within(y - top, height);
  };
  addEventListener('pointerdown', (event) => {
    const control =
      event.target instanceof Element && event.target.closest<HTMLElement>(`${pictures} :is(${controls})`);
    const all = control && control.closest('[data-width], [data-still]')!.querySelectorAll(controls);
    held = control && all ? { control, nth: [...all].indexOf(control) } : undefined;
    keep(event);
  });
  // A key or a screen reader clicks without a pointer.
  addEventListener('click', ({ target, detail }) => {
    const button = detail === 0 && target instanceof Element && target.closest(`${pictures} button`);
    if (!button) return;
    const nth = [...button.closest('[data-width], [data-still]')!.querySelectorAll(controls)].indexOf(button);
    const press: Press = { nth, x: 0, y: 0, pointerId: -1 };
    button.closest(pictures)!.parentElement!.dataset['pressed'] = JSON.stringify(press);
  });
  addEventListener('pointermove', keep);
  addEventListener('pointerup', () => (held = undefined));
  // The finger scrolls the page.
  addEventListener('pointercancel', () => {
    const place = held?.control.closest(pictures)?.parentElement;
    if (place) delete place.dataset['pressed'];
    held = undefined;
  });
}

/** @param place has the live picture in place of the server’s */
export function repeatPress(place: HTMLElement): void {
  const { pressed } = place.dataset;
  if (pressed === undefined) return;
  delete place.dataset['pressed'];
  const { nth, x, y, pointerId } = JSON.parse(pressed) as Press;
  const control = place.querySelectorAll<HTMLElement>(controls)[nth];
  if (control?.role !== 'slider') return control?.click();
  try {
    control.setPointerCapture(pointerId);
  } catch {
    // The finger has left.
  }
  control.dispatchEvent(new PointerEvent('pointermove', { bubbles: true, clientX: x, clientY: y }));
}
