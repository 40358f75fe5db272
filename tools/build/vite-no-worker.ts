import type { Connect, Plugin } from 'vite';

/**
 * Replaces the service worker during development. It unregisters itself and deletes its caches, so
 * that the page does not show an earlier build from the same address, for example localhost.
 */
export const leavingWorker = `addEventListener('install', () => skipWaiting());
addEventListener('activate', (event) => {
  const leave = async () => {
    const kept = await caches.keys();
    const own = kept.filter((name) => name.startsWith('quorate ' + registration.scope + ' '));
    await Promise.all(own.map((name) => caches.delete(name)));
    // Twice: a page that asks for its worker just before it is loaded anew brings this one back.
    for (const _ of [1, 2]) {
      await registration.unregister();
      // Only the pages that an earlier worker answers for. One that has brought this one back waits
      // for it to be active, and so would this one for that page.
      for (const page of await clients.matchAll({ type: 'window' })) {
        await Promise.race([page.navigate(page.url), new Promise((end) => setTimeout(end, 1000))]);
      }
    }
  };
  event.waitUntil(leave());
});
`;

function answerIn(middlewares: Connect.Server) {
  middlewares.use((request, response, next) => {
    const { pathname } = new URL(request.url ?? '/', 'http://localhost');
    // Tells the page not to ask for a worker. A browser that has one asks by itself.
    response.setHeader('server-timing', 'no-service-worker');
    if (!pathname.endsWith('/service-worker.js')) return next();
    response.setHeader('content-type', 'text/javascript');
    response.setHeader('cache-control', 'no-store');
    response.end(leavingWorker);
  });
}

/** For `vite dev` and `npm start`. Not for `vite preview`, which shows the real build. */
export function removeServiceWorker(): Plugin {
  return {
    name: 'no-worker',
    configureServer: ({ middlewares }) => answerIn(middlewares),
    configurePreviewServer: ({ middlewares }) => answerIn(middlewares),
  };
}
