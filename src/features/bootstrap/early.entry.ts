import { recordEarlyPresses } from './replay-early-press.ts';
import { corePath, coreSetting } from '../course/core-page.ts';
import { storeKeyPrefix } from '../progress/versioned-store.ts';
import { installChunkLoadRecovery } from './chunk-load-recovery.ts';
import { startBundles } from './deferred-hydration.ts';
import { watchForFirstInteraction } from './first-interaction.ts';

/** An inline script at the end of every page's HTML. It runs before any bundle. */
installChunkLoadRecovery();
watchForFirstInteraction();
recordEarlyPresses();
const isLesson = document.documentElement.classList.contains('docs-doc-page');
startBundles(isLesson && !hasStoredWork());
if (location.pathname.endsWith(corePath)) followCoreModule();

/** A reader can click a link on the core module's page before React has started there. */
function followCoreModule(): void {
  try {
    localStorage.setItem(`${storeKeyPrefix}setting:${coreSetting}`, 'true');
  } catch {
    // Storage is forbidden or full, so Next follows the whole course.
  }
}

/**
 * Stored progress changes what a lesson shows (sidebar marks, saved code), so the page must hydrate
 * immediately.
 */
function hasStoredWork(): boolean {
  try {
    return Object.keys(localStorage).some((key) => key.startsWith(storeKeyPrefix));
  } catch {
    return false; // storage is blocked
  }
}
