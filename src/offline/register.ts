/**
 * Starts the part that looks after the service worker, once the page has finished loading. It has a chunk of its own,
 * because no page needs it to begin.
 */
if (process.env.NODE_ENV === 'production' && typeof window !== 'undefined' && 'serviceWorker' in navigator) {
  const whenIdle = () =>
    setTimeout(
      () =>
        void import(/* webpackChunkName: "lockstep-offline" */ './register-service-worker.ts')
          .then(({ registerServiceWorker: keep }) => keep(navigator.serviceWorker))
          .catch(() => {}),
      1_000,
    );
  if (document.readyState === 'complete') whenIdle();
  else addEventListener('load', whenIdle, { once: true });
}
