/** Caches the build on this device. `tools/build/vite-offline.ts` prepends the manifest. */
import { createOfflineCache, type OfflineManifest } from './offline-cache.ts';
import { entryScriptsOfOpenPages, type WorkerMessage } from './protocol.ts';

declare const self: ServiceWorkerGlobalScope;
declare const OFFLINE_MANIFEST: OfflineManifest;

const { registration } = self;
const offline = createOfflineCache(OFFLINE_MANIFEST, {
  scope: registration.scope,
  caches: self.caches,
  fetch: (...request) => self.fetch(...request),
  running: async () => entryScriptsOfOpenPages((await self.navigator.locks.query()).held ?? []),
  updating: () => registration.installing !== null || registration.waiting !== null,
});

// Do not call `skipWaiting` here: open pages still use the previous build.
self.addEventListener('install', (event) => event.waitUntil(offline.install()));
self.addEventListener('activate', (event) => {
  event.waitUntil(Promise.all([self.clients.claim(), offline.tidy()]));
});
self.addEventListener('message', (event) => {
  const message = event.data as WorkerMessage;
  if (message === 'activate') event.waitUntil(self.skipWaiting());
  if (message === 'tidy') event.waitUntil(offline.tidy());
});
self.addEventListener('fetch', (event) => {
  const answer = offline.answer(event.request);
  if (answer) event.respondWith(answer);
});
