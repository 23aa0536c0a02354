import type { Extension } from '@codemirror/state';
import { tooltips } from '@codemirror/view';
import { liveRegion } from './announce.ts';
import { languageSupportTheme } from './languageSupportTheme.ts';

/** Pixels between a popup and the edge of the window. */
const edgeMarginPx = 12;

/** The shared setup for diagnostics and completions: their theme, their placement and the live region. */
export const popupExtensions: Extension = [
  languageSupportTheme,
  tooltips({ tooltipSpace: belowTheNavbar }),
  liveRegion,
];

/** Where popups may appear: below the bar at the top of the page, and away from the edges of a phone. */
function belowTheNavbar() {
  const { clientWidth, clientHeight } = document.documentElement;
  const top = document.querySelector('.navbar')?.getBoundingClientRect().bottom ?? 0;
  return {
    top: Math.max(0, top),
    bottom: clientHeight,
    left: edgeMarginPx,
    right: clientWidth - edgeMarginPx,
  };
}
