import siteConfig from '@generated/docusaurus.config';
import { offerReload } from '../features/bootstrap/reload-notice.ts';
import { cacheNamePrefix, skipWaitingMessage } from './cache-manifest.ts';

const scriptUrl = `${siteConfig.baseUrl}sw.js`;
const hourMs = 3_600_000;

/**
 * Registers the service worker, and notifies the reader of a new version. The page reloads only at the
 * reader's request.
 */
export async function registerServiceWorker(workers: ServiceWorkerContainer) {
  // The first installation also fires `controllerchange`, but isn't an update.
  let isUpdate = workers.controller !== null;
  let reloadRequested = false;
  workers.addEventListener('controllerchange', () => {
    if (reloadRequested) location.reload();
    else if (isUpdate) notifyOfUpdate();
    isUpdate = true;
  });

  // The controlling worker has unregistered itself, so don't register it again.
  if (workers.controller && !(await workers.getRegistration())) return;
  const registration = await workers.register(scriptUrl, { updateViaCache: 'none' });
  const notifyIfWaiting = () => {
    const { waiting } = registration;
    if (!waiting || !workers.controller) return;
    notifyOfUpdate(() => {
      reloadRequested = true;
      waiting.postMessage(skipWaitingMessage);
      // Activation can be delayed by the old worker's pending requests. Don't keep the reader waiting.
      setTimeout(() => location.reload(), 2_000);
    });
  };
  notifyIfWaiting();
  registration.addEventListener('updatefound', () => {
    registration.installing?.addEventListener('statechange', notifyIfWaiting);
  });

  let lastCheckAt = 0;
  const checkForUpdate = () => {
    if (!workers.controller || document.hidden || Date.now() - lastCheckAt < hourMs) return;
    lastCheckAt = Date.now();
    // Offline, we can't tell whether the site still has a worker, so we keep this one.
    registration.update().catch(() => unregisterIfRemoved(registration).catch(() => {}));
  };
  checkForUpdate();
  document.addEventListener('visibilitychange', checkForUpdate);
}

const notifyOfUpdate = (reload?: () => void) =>
  offerReload('A new version of the course is available.', reload);

/**
 * Removes the worker and its caches if the host no longer serves the worker's script, such as when another
 * site now uses this URL.
 */
async function unregisterIfRemoved(registration: ServiceWorkerRegistration) {
  const response = await fetch(scriptUrl, { cache: 'no-store' });
  const isScript = response.ok && /javascript/.test(response.headers.get('content-type') ?? '');
  if (isScript || response.status >= 500) return;
  await registration.unregister();
  for (const name of await caches.keys()) {
    if (name.startsWith(cacheNamePrefix) && name.endsWith(registration.scope)) await caches.delete(name);
  }
}
