import { workerLoadErrorEvent } from '../../grading/typecheck/worker-load-error.ts';
import { findLocalServer, loadErrorAdvice } from '../progress/local-server-info.ts';
import { hideReloadNotice, offerReload } from './reload-notice.ts';
import { serverRestartEvent } from './server-restart.ts';
import { wasPageReloaded } from './first-interaction.ts';

const typedTextKey = 'lockstep:typed';
const restartPollMs = 1_000;

/**
 * Recovers from a failed load of a lazy chunk or worker, which usually means that a new deployment has
 * removed the file. The page reloads automatically if the reader hasn't typed anything. Otherwise, it offers
 * a reload. If `npm start` has stopped, the offer ends when the same build is served again.
 */
export function installChunkLoadRecovery(): void {
  /** Editable code placeholders. Nothing saves their text until the bundles have started. */
  const placeholders = [...document.querySelectorAll('code[contenteditable]')];
  const typed = new Set<EventTarget | null>();
  addEventListener('input', ({ target }) => typed.add(target), true);
  restore(placeholders).forEach((code) => typed.add(code));

  let isChecking = false;
  async function onLoadError({ type, target }: Event): Promise<void> {
    const isScript = target instanceof HTMLScriptElement && target.src.startsWith(location.origin);
    if (isChecking || !(isScript || type === workerLoadErrorEvent)) return;
    isChecking = true;
    const build = await checkBuild();
    // After one reload, ask first, to rule out a reload loop.
    if (build.isOutdated && build.isOk && typed.size === 0 && !wasPageReloaded()) return location.reload();
    isChecking = false;
    if (build.isOutdated) offerNewVersion();
    // If the host's policy blocks the script, another notice says so, and a reload wouldn't help.
    else if (isScript && !document.querySelector('[data-blocked]')) {
      offerReload(`Part of this page failed to load. ${loadErrorAdvice()}`);
      // Only a reload can fetch the page's main bundles again.
      if (build.isStopped && !target.defer) restart ??= awaitRestart();
    }
  }

  let restart: Promise<void> | undefined;
  async function awaitRestart(): Promise<void> {
    let build;
    do {
      await new Promise((resolve) => setTimeout(resolve, restartPollMs));
      build = await checkBuild();
    } while (build.isStopped);
    restart = undefined;
    if (build.isOutdated) return offerNewVersion();
    hideReloadNotice();
    dispatchEvent(new Event(serverRestartEvent));
  }

  const offerNewVersion = () =>
    offerReload('A new version of the course is available. Reload the page to continue.', () => {
      saveTypedText(placeholders.map((code) => (typed.has(code) && code.isConnected ? code.innerHTML : '')));
      location.reload();
    });
  addEventListener('error', onLoadError, true);
  addEventListener(workerLoadErrorEvent, onLoadError);
}

/** Compares this page with the one that's now at its address. `isStopped`: `npm start` is down, or has no build to serve. */
async function checkBuild() {
  const response = await fetch(location.href, { cache: 'no-store' }).catch(() => undefined);
  const html = await response?.text().catch(() => undefined);
  const isStopped = findLocalServer() !== undefined && (html === undefined || response!.status === 503);
  const isOutdated =
    !isStopped &&
    [...document.querySelectorAll('script[defer][src*="/assets/js/"]')].some(
      (bundle) => html?.includes(bundle.getAttribute('src')!) === false,
    );
  return { isOk: response?.ok, isStopped, isOutdated };
}

function saveTypedText(texts: readonly string[]): void {
  try {
    sessionStorage.setItem(typedTextKey, JSON.stringify(texts));
  } catch {
    // Storage is blocked.
  }
}

/**
 * Restores the text that was typed before the reload.
 *
 * @returns the elements whose text was restored
 */
function restore(codes: readonly Element[]): readonly Element[] {
  try {
    const texts = JSON.parse(sessionStorage.getItem(typedTextKey) ?? '[]') as readonly string[];
    sessionStorage.removeItem(typedTextKey);
    return codes.filter((code, index) => texts[index] && (code.innerHTML = texts[index]));
  } catch {
    return []; // storage is blocked
  }
}
