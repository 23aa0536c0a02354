import { recordEarlyPresses } from './replay-early-press.ts';
import { installChunkLoadRecovery } from './chunk-load-recovery.ts';
import { watchForFirstInteraction } from './first-interaction.ts';
import { suspendTranslationForHydration } from './translation-before-hydration.ts';

/** An inline script at the end of every page's HTML. It runs before any bundle. */
installChunkLoadRecovery();
watchForFirstInteraction();
recordEarlyPresses();
suspendTranslationForHydration();
