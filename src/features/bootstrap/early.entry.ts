import { recordEarlyPresses } from './replay-early-press.ts';
import { storeKeyPrefix } from '../progress/versioned-store.ts';
import { installChunkLoadRecovery } from './chunk-load-recovery.ts';
import { loadHydrationBundles } from './deferred-hydration.ts';
import { watchForFirstInteraction } from './first-interaction.ts';
import { requiresTrustedTypes } from './trusted-types.ts';

/** An inline script at the end of every page's HTML. It runs before any bundle. */
installChunkLoadRecovery();
watchForFirstInteraction();
recordEarlyPresses();
const isLesson = document.documentElement.classList.contains('docs-doc-page');
if (!requiresTrustedTypes()) loadHydrationBundles(isLesson && !hasStoredWork());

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
