import { recordEarlyPresses } from './replay-early-press.ts';
import { installChunkLoadRecovery } from './chunk-load-recovery.ts';
import { watchForFirstInteraction } from './first-interaction.ts';
import { requiresTrustedTypes } from './trusted-types.ts';
import { suspendTranslationForHydration } from './translation-before-hydration.ts';

/** An inline script at the end of every page's HTML. It runs before any bundle. */
installChunkLoadRecovery();
watchForFirstInteraction();
recordEarlyPresses();
suspendTranslationForHydration();

// The bundles would replace the lesson with an error. A script that has moved to another document doesn't run.
if (requiresTrustedTypes())
  for (const script of document.querySelectorAll('script[defer]')) new Document().adoptNode(script);
