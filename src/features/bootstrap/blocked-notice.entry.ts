import { requiresTrustedTypes } from './trusted-types.ts';

/**
 * An inline script that directly follows the notice that the host blocks the page (src/plugins/editor/sandbox-bundles.ts). If
 * a Content Security Policy blocks inline scripts, no code can show a notice. So the notice is in the HTML, and this
 * script removes it unless something else is blocked.
 */
const notice = document.querySelector('[data-blocked]')!;
if (!requiresTrustedTypes() && allowsInlineStyles()) notice.remove();

// Browser extensions and a host's own additions cause violations too, so only the site's own files count.
addEventListener('securitypolicyviolation', ({ disposition, effectiveDirective, blockedURI }) => {
  const isNeeded = /^(script|style|connect)-src/.test(effectiveDirective);
  if (disposition === 'enforce' && isNeeded && blockedURI.startsWith(`${location.origin}/`))
    document.body.prepend(notice);
});

// The bundles are in the head, so their violations came before that listener. Requesting one again repeats it.
function requestAgain({ target }: Event): void {
  if (!(target instanceof HTMLScriptElement && target.defer)) return;
  const preload = { rel: 'preload', as: 'script', href: target.src };
  document.head.append(Object.assign(document.createElement('link'), preload));
}
addEventListener('error', requestAgain, true);

/** The editor adds its styles in an element, and the figures have theirs in attributes. */
function allowsInlineStyles(): boolean {
  const probe = document.createElement('style');
  probe.textContent = ':root{}';
  probe.setAttribute('style', 'top:0');
  document.head.append(probe);
  const isAllowed = probe.sheet !== null && probe.style.top !== '';
  probe.remove();
  return isAllowed;
}
