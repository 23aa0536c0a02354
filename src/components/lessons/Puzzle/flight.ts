import type { ModelAction } from '../../../sim/model-check/global-state.ts';

const isStill = () => matchMedia('(prefers-reduced-motion: reduce)').matches;

/** How to move the middle of one box to the middle of another. */
function between(from: DOMRect, to: DOMRect): string {
  const x = to.x + to.width / 2 - from.x - from.width / 2;
  const y = to.y + to.height / 2 - from.y - from.height / 2;
  return `translate(${x}px, ${y}px)`;
}

const seatOf = (table: HTMLElement, seat: string | undefined) =>
  table.querySelector<HTMLElement>(`[data-seat="${seat}"]`)?.getBoundingClientRect();

/** New messages come from the node that has sent them. */
export function arrive(table: HTMLElement, isNew: (place: number) => boolean): void {
  if (isStill()) return;
  for (const card of table.querySelectorAll<HTMLElement>('[data-packet]')) {
    if (!isNew(Number(card.dataset['packet']))) continue;
    const sender = seatOf(table, card.dataset['from']);
    const start = sender ? `${between(card.getBoundingClientRect(), sender)} scale(.4)` : 'translateY(-16px)';
    card.animate(
      [
        { transform: start, opacity: 0 },
        { transform: 'none', opacity: 1 },
      ],
      {
        duration: 320,
        easing: 'cubic-bezier(.2,.7,.3,1)',
      },
    );
  }
}

/** A message flies to its receiver, or falls off the wire. Everything else happens at once. */
export async function leave(
  table: HTMLElement,
  card: HTMLElement | null,
  { kind }: ModelAction,
): Promise<void> {
  if (!card || isStill() || (kind !== 'deliver' && kind !== 'lose')) return;
  const receiver = kind === 'deliver' ? seatOf(table, card.dataset['to']) : undefined;
  const end = receiver
    ? `${between(card.getBoundingClientRect(), receiver)} scale(.35)`
    : 'translateY(90px) rotate(9deg)';
  const flight = card.animate(
    [
      { transform: 'none', opacity: 1 },
      { transform: end, opacity: receiver ? 0.5 : 0 },
    ],
    {
      duration: 270,
      easing: 'cubic-bezier(.5,0,.8,.6)',
    },
  );
  await flight.finished.catch(() => {});
}
