import { workerIsMissing } from '../../grading/typecheck/worker-load-error.ts';
import { offerReload } from './reload-notice.ts';
import { wasReloaded } from './first-interaction.ts';

const typedBefore = 'lockstep:typed';

/**
 * Most scripts of a page load when they are needed. Once the site has been published again, they are gone. Then the
 * page reloads by itself if its reader has typed nothing, and otherwise offers it.
 */
export function watchForMissingParts(): void {
  /** The code in which a reader can type before any bundle has started. Until then, nothing stores it. */
  const early = [...document.querySelectorAll('code[contenteditable]')];
  const typed = new Set<EventTarget | null>();
  addEventListener('input', ({ target }) => typed.add(target), true);
  restore(early).forEach((code) => typed.add(code));

  let isLooking = false;
  async function look({ type, target }: Event): Promise<void> {
    const isScript = target instanceof HTMLScriptElement && target.src.startsWith(location.origin);
    if (isLooking || !(isScript || type === workerIsMissing)) return;
    isLooking = true;
    const answer = await fetch(location.href, { cache: 'no-store' }).catch(() => undefined);
    const html = await answer?.text();
    const isOld = [...document.querySelectorAll('[data-bundle]')].some(
      (bundle) => html?.includes(bundle.getAttribute('href')!) === false,
    );
    // A page that was reloaded asks the next time, so that it can never reload forever.
    if (isOld && answer!.ok && typed.size === 0 && !wasReloaded()) return location.reload();
    isLooking = false;
    if (isOld)
      offerReload('A new version of the course is available. Reload the page to continue.', () => {
        keep(early.map((code) => (typed.has(code) && code.isConnected ? code.innerHTML : '')));
        location.reload();
      });
    else if (isScript) offerReload('Part of this page failed to load. Check your connection, then reload.');
  }
  addEventListener('error', look, true);
  addEventListener(workerIsMissing, look);
}

function keep(texts: readonly string[]): void {
  try {
    sessionStorage.setItem(typedBefore, JSON.stringify(texts));
  } catch {
    // The browser forbids storage.
  }
}

/** @returns the code that has its typed text again */
function restore(codes: readonly Element[]): readonly Element[] {
  try {
    const texts = JSON.parse(sessionStorage.getItem(typedBefore) ?? '[]') as readonly string[];
    sessionStorage.removeItem(typedBefore);
    return codes.filter((code, nth) => texts[nth] && (code.innerHTML = texts[nth]));
  } catch {
    return []; // the browser forbids storage
  }
}
