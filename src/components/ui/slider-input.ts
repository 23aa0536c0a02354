import type { KeyboardEvent, PointerEvent } from 'react';

/** A replayed pointer event (one that happened before hydration) has no pointer to capture. */
export const isDragging = ({ currentTarget, pointerId, isTrusted }: PointerEvent): boolean =>
  !isTrusted || currentTarget.hasPointerCapture(pointerId);

/** Where a key moves a slider on a time axis, which runs to the right or downward. Undefined for any other key. */
export function timeAfterKey(
  { key }: KeyboardEvent,
  at: number,
  { from, to, step }: { readonly from: number; readonly to: number; readonly step: number },
): number | undefined {
  const by = { ArrowRight: step, ArrowDown: step, ArrowLeft: -step, ArrowUp: -step }[key];
  return by === undefined ? { Home: from, End: to }[key] : at + by;
}
