import type { ModelAction } from '../../../sim/model-check/global-state.ts';

const prefersReducedMotion = () => matchMedia('(prefers-reduced-motion: reduce)').matches;

/** The CSS transform that moves the center of one box to the center of another. */
function translation(from: DOMRect, to: DOMRect): string {
  const x = to.x + to.width / 2 - from.x - from.width / 2;
  const y = to.y + to.height / 2 - from.y - from.height / 2;
  return `translate(${x}px, ${y}px)`;
}

const nodeBox = (board: HTMLElement, position: string | undefined) =>
  board.querySelector<HTMLElement>(`[data-position="${position}"]`)?.getBoundingClientRect();

/** Animates new messages out of their senders. */
export function animateSentMessages(board: HTMLElement, isNew: (index: number) => boolean): void {
  if (prefersReducedMotion()) return;
  for (const card of board.querySelectorAll<HTMLElement>('[data-packet]')) {
    if (!isNew(Number(card.dataset['packet']))) continue;
    const sender = nodeBox(board, card.dataset['from']);
    const start = sender
      ? `${translation(card.getBoundingClientRect(), sender)} scale(.4)`
      : 'translateY(-16px)';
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

/**
 * Animates a message to its receiver, or off the board if it's lost. Resolves when the animation ends, and
 * immediately for other moves.
 */
export async function animateDeliveryOrLoss(
  board: HTMLElement,
  card: HTMLElement | null,
  { kind }: ModelAction,
): Promise<void> {
  if (!card || prefersReducedMotion() || (kind !== 'deliver' && kind !== 'lose')) return;
  const receiver = kind === 'deliver' ? nodeBox(board, card.dataset['to']) : undefined;
  const end = receiver
    ? `${translation(card.getBoundingClientRect(), receiver)} scale(.35)`
    : 'translateY(90px) rotate(9deg)';
  const animation = card.animate(
    [
      { transform: 'none', opacity: 1 },
      { transform: end, opacity: receiver ? 0.5 : 0 },
    ],
    {
      duration: 270,
      easing: 'cubic-bezier(.5,0,.8,.6)',
    },
  );
  await animation.finished.catch(() => {});
}
