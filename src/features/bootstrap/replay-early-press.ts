/**
 * A server-rendered figure looks interactive before its code has loaded. This module records a press on such
 * a figure and replays it on the live one. A slider handle follows the pointer in the meantime, so a drag
 * isn't interrupted.
 */
const staticFigures = '[data-still]';
const controls = 'button, [role="slider"]';

/** The last press on a button or slider. `nth` is the control's index within its figure. */
interface Press {
  readonly nth: number;
  /** The pointer's latest position, in viewport coordinates. */
  readonly x: number;
  readonly y: number;
  readonly pointerId: number;
}

/** Starts recording. Called by the inline script, before any bundle has started. */
export function recordEarlyPresses(): void {
  let pressedControl: { readonly control: HTMLElement; readonly nth: number } | undefined;
  const record = ({ clientX: x, clientY: y, pointerId }: PointerEvent) => {
    const container = pressedControl?.control.closest(staticFigures)?.parentElement;
    if (!pressedControl || !container) return;
    container.dataset['pressed'] = JSON.stringify({
      nth: pressedControl.nth,
      x,
      y,
      pointerId,
    } satisfies Press);
    if (pressedControl.control.role !== 'slider') return;
    const { left, top, width, height } = pressedControl.control.parentElement!.getBoundingClientRect();
    const clamp = (offset: number, size: number) => `${Math.min(size, Math.max(0, offset))}px`;
    if (pressedControl.control.ariaOrientation === 'horizontal')
      pressedControl.control.style.left = clamp(x - left, width);
    else pressedControl.control.style.top = clamp(y - top, height);
  };
  addEventListener('pointerdown', (event) => {
    const control =
      event.target instanceof Element &&
      event.target.closest<HTMLElement>(`${staticFigures} :is(${controls})`);
    const all = control && control.closest('[data-width], [data-still]')!.querySelectorAll(controls);
    pressedControl = control && all ? { control, nth: [...all].indexOf(control) } : undefined;
    record(event);
  });
  // Keyboards and screen readers fire a click without pointer events.
  addEventListener('click', ({ target, detail }) => {
    const button = detail === 0 && target instanceof Element && target.closest(`${staticFigures} button`);
    if (!button) return;
    const nth = [...button.closest('[data-width], [data-still]')!.querySelectorAll(controls)].indexOf(button);
    const press: Press = { nth, x: 0, y: 0, pointerId: -1 };
    button.closest(staticFigures)!.parentElement!.dataset['pressed'] = JSON.stringify(press);
  });
  addEventListener('pointermove', record);
  addEventListener('pointerup', () => (pressedControl = undefined));
  // The touch turned into a scroll.
  addEventListener('pointercancel', () => {
    const container = pressedControl?.control.closest(staticFigures)?.parentElement;
    if (container) delete container.dataset['pressed'];
    pressedControl = undefined;
  });
}

/**
 * Replays the recorded press, if there is one.
 *
 * @param container the element in which the live figure has replaced the static one
 */
export function replayEarlyPress(container: HTMLElement): void {
  const { pressed } = container.dataset;
  if (pressed === undefined) return;
  delete container.dataset['pressed'];
  const { nth, x, y, pointerId } = JSON.parse(pressed) as Press;
  const control = container.querySelectorAll<HTMLElement>(controls)[nth];
  if (control?.role !== 'slider') return control?.click();
  try {
    control.setPointerCapture(pointerId);
  } catch {
    // The pointer has already been released.
  }
  control.dispatchEvent(new PointerEvent('pointermove', { bubbles: true, clientX: x, clientY: y }));
}
