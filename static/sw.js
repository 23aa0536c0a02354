// `npm start` and `npm run dev` serve this in place of the service worker. It removes an earlier worker's caches, and
// then itself.
addEventListener('install', () => skipWaiting());
addEventListener('message', () => skipWaiting());
addEventListener('activate', (event) => {
  const leave = async () => {
    for (const name of await caches.keys()) {
      if (name.startsWith('lockstep') && name.endsWith(registration.scope)) await caches.delete(name);
    }
    await registration.unregister();
  };
  event.waitUntil(leave());
});
