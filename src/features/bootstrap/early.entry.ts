import { watchPresses } from './first-press.ts';
import { corePath, coreSetting } from '../course/core-page.ts';
import { journalPrefix } from '../progress/versioned-store.ts';
import { watchForMissingParts } from './chunk-load-recovery.ts';
import { startBundles } from './deferred-hydration.ts';
import { watchForTouch } from './first-interaction.ts';

/** Runs at the end of every page's HTML. */
watchForMissingParts();
watchForTouch();
watchPresses();
const isLesson = document.documentElement.classList.contains('docs-doc-page');
startBundles(isLesson && !hasStoredWork());
if (location.pathname.endsWith(corePath)) followCoreModule();

/** A reader can click a link on the core module's page before React has started there. */
function followCoreModule(): void {
  try {
    localStorage.setItem(`${journalPrefix}setting:${coreSetting}`, 'true');
  } catch {
    // Storage is forbidden or full, so Next follows the whole course.
  }
}

/** It changes what a lesson shows: marks in the list of lessons, drafts in the editors. */
function hasStoredWork(): boolean {
  try {
    return Object.keys(localStorage).some((key) => key.startsWith(journalPrefix));
  } catch {
    return false; // the reader has forbidden storage
  }
}
