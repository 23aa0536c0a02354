import siteConfig from '@generated/docusaurus.config';
import { offerReload } from '../features/bootstrap/reload-notice.ts';
import { cacheNamePrefix, skipWaitingMessage } from './cache-manifest.ts';
import { workerLoadErrorEvent } from '../grading/typecheck/worker-load-error.ts';
import { asksToSignIn, signInParameter } from './sign-in.ts';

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

  // Offline, both requests fail, and the cached site stays as it is.
  const update = () =>
    void registration.update().catch(() => handleFailedUpdate(registration).catch(() => {}));
  let lastCheckAt = 0;
  const checkForUpdate = () => {
    if (!workers.controller || document.hidden || Date.now() - lastCheckAt < hourMs) return;
    lastCheckAt = Date.now();
    update();
  };
  checkForUpdate();
  document.addEventListener('visibilitychange', checkForUpdate);
  // The largest scripts aren't precached, so they fail to load after a new release or once a login has expired.
  addEventListener(workerLoadErrorEvent, update);
}

const notifyOfUpdate = (reload?: () => void) =>
  offerReload('A new version of the course is available.', reload);

/** A reload would come from the cache. The editors save their code when the page unloads. */
function signIn() {
  const url = new URL(location.href);
  // A new value bypasses the HTTP cache too.
  url.searchParams.set(signInParameter, String(Date.now()));
  location.assign(url);
}

/**
 * Offers to sign in if the host's login has expired. Removes the worker and its caches if the host no longer serves
 * the worker's script, such as when another site now uses this URL.
 *
 * @throws TypeError if the host can't be reached
 */
async function handleFailedUpdate(registration: ServiceWorkerRegistration) {
  const options = { cache: 'no-store', redirect: 'manual' } as const;
  const response = await fetch(scriptUrl, options);
  // Some hosts respond like this to a missing file, but they still serve the home page. HEAD bypasses the worker's cache.
  if (asksToSignIn(response) && !(await fetch(siteConfig.baseUrl, { ...options, method: 'HEAD' })).ok)
    return offerReload('Sign in again to get updates.', signIn, 'Sign in');
  const isScript = response.ok && /javascript/.test(response.headers.get('content-type') ?? '');
  if (isScript || response.status >= 500) return;
  await registration.unregister();
  for (const name of await caches.keys()) {
    if (name.startsWith(cacheNamePrefix) && name.endsWith(registration.scope)) await caches.delete(name);
  }
}
