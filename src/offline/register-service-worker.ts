import siteConfig from '@generated/docusaurus.config';
import { offerReload } from '../features/bootstrap/reload-notice.ts';
import { cachePrefix, takeOver } from './cache-version.ts';

const script = `${siteConfig.baseUrl}sw.js`;
const hour = 3_600_000;

/**
 * Registers the service worker, and tells the reader about a new edition. A page reloads only when the reader asks for
 * it.
 */
export async function registerServiceWorker(workers: ServiceWorkerContainer) {
  // The very first worker takes over the page as well, but brings no new edition.
  let isNews = workers.controller !== null;
  let reloads = false;
  workers.addEventListener('controllerchange', () => {
    if (reloads) location.reload();
    else if (isNews) tell();
    isNews = true;
  });

  // A worker that has since removed itself gets no message.
  if (workers.controller && !(await workers.getRegistration())) return;
  const registration = await workers.register(script, { updateViaCache: 'none' });
  const tellIfWaiting = () => {
    const { waiting } = registration;
    if (!waiting || !workers.controller) return;
    tell(() => {
      reloads = true;
      waiting.postMessage(takeOver);
      // The new worker may wait until the old one has finished something. A reader who pressed Reload should not have
      // to wait.
      setTimeout(() => location.reload(), 2_000);
    });
  };
  tellIfWaiting();
  registration.addEventListener('updatefound', () => {
    registration.installing?.addEventListener('statechange', tellIfWaiting);
  });

  let lastLook = 0;
  const look = () => {
    if (!workers.controller || document.hidden || Date.now() - lastLook < hour) return;
    lastLook = Date.now();
    // Without a network, the page cannot tell whether the site still has a worker, so it keeps this one.
    registration.update().catch(() => leaveIfGone(registration).catch(() => {}));
  };
  look();
  document.addEventListener('visibilitychange', look);
}

const tell = (reload?: () => void) => offerReload('A new version of the course is available.', reload);

/**
 * Removes the worker and its caches when the host no longer has a worker, or when another site now has this address.
 */
async function leaveIfGone(registration: ServiceWorkerRegistration) {
  const answer = await fetch(script, { cache: 'no-store' });
  const isScript = answer.ok && /javascript/.test(answer.headers.get('content-type') ?? '');
  if (isScript || answer.status >= 500) return;
  await registration.unregister();
  for (const name of await caches.keys()) {
    if (name.startsWith(cachePrefix) && name.endsWith(registration.scope)) await caches.delete(name);
  }
}
